# The real binary, spoken to over HTTP: starts, kills, restarts. `ctest -R integration`.
add_library(usher_integration_support STATIC support/client.cpp support/crowd.cpp
            support/server_process.cpp)
target_link_libraries(usher_integration_support PUBLIC usher_linearizability usher_test_paths dep_httplib
                      dep_json dep_crypto Threads::Threads)
usher_one_unit(usher_integration_support)

# Separate, because usher-histories has no doctest, which the other support code needs.
add_library(usher_linearizability STATIC linearizability.cpp)
target_link_libraries(usher_linearizability PUBLIC usher_flags dep_json)

# Faults below the real binary: preloaded into it, so without the flags of what it is loaded into.
add_library(usher_faulty_io SHARED support/faulty_io.cpp)
add_library(usher_other_clock SHARED support/other_clock.cpp)
foreach(library IN ITEMS usher_faulty_io usher_other_clock)
  target_compile_options(${library} PRIVATE -Wall -Wextra -Wshadow -Wconversion)
endforeach()
usher_optimise(-O1 usher_integration_support usher_linearizability usher_faulty_io usher_other_clock)

file(GLOB sources CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} *_test.cpp)
if(NOT TARGET usher_raft)
  list(FILTER sources EXCLUDE REGEX ^cluster)
endif()
if(NOT TARGET usher-nats)
  list(REMOVE_ITEM sources nats_test.cpp)
endif()
usher_test_program(integration_tests SOURCES ${sources} LINK usher_integration_support)
add_dependencies(integration_tests usher usher_faulty_io usher_other_clock)

# integration(NAME [options of usher_add_test])
function(integration name)
  usher_add_test(integration_${name} integration_tests ${ARGN})
endfunction()

integration(contract TIMEOUT 180 FILES contract_*)
integration(course TIMEOUT 360 FILES course course_profile)
integration(operator TIMEOUT 600 COST 60 SPLIT_AT 40
            FILES operator operator_backup operator_command operator_log operator_shards operator_stop)
integration(faults TIMEOUT 600 COST 60 SPLIT_AT 9
            FILES failing_disk hanging_disk lying_disk bit_flip killed_command)
# Cases that may be skipped have their own entry, so that the others are still reported as passed.
foreach(name crash disk_full linearizability listener operator_folders own_writes scarce security stripe)
  integration(${name} TIMEOUT 480 FILES ${name})
endforeach()

if(TARGET usher_raft)
  set(last_release "nodes of the last release*")
  set(next_release "nodes are upgraded to the next*")
  set(cluster_files cluster cluster_away cluster_upgrade)
  integration(cluster TIMEOUT 900 COST 90 SPLIT_AT 13 22 FILES ${cluster_files}
              ARGS --test-case-exclude=${last_release},${next_release})
  integration(cluster_next_release TIMEOUT 600 LABEL long FILES cluster_upgrade
              ARGS --test-case=${next_release})
  integration(cluster_last_release TIMEOUT 300 FILES cluster_upgrade ARGS --test-case=${last_release})
  integration(cluster_balancer TIMEOUT 300 COST 60 FILES cluster_balancer)
  integration(cluster_placement TIMEOUT 600 COST 60 LABEL long FILES cluster_placement)
  integration(cluster_damage TIMEOUT 300 LABEL long FILES cluster_damage)

  # The next release, for upgrades. Beside the core of consensus.
  add_executable(usher_next support/next_release.cpp ${PROJECT_SOURCE_DIR}/main.cpp)
  target_link_libraries(usher_next PRIVATE usher_commands)
  set_target_properties(usher_next PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR})
  add_dependencies(integration_tests usher_next)

  # A suite again, of nodes that have each founded a cluster of one: their log is raft's.
  foreach(name linearizability crash)
    integration(${name}_in_cluster_of_one TIMEOUT 300 LABEL long FILES ${name}
                ENV USHER_TEST_CLUSTER_OF_ONE=1)
  endforeach()

  # Cluster tests again, on three nodes that grew from one. Tests of the bootstrap do not apply.
  function(on_grown_cluster name files label)
    string(JOIN "," cases ${ARGN})
    integration(grown_${name} TIMEOUT 900 LABEL ${label} FILES ${files} ENV USHER_TEST_GROWN=1
                ARGS --test-case=${cases})
  endfunction()
  on_grown_cluster(quick "${cluster_files}" "" "what one node acknowledges*" "one node leads all*")
  on_grown_cluster(failures "${cluster_files}" long "an old copy*" "each node killed*"
                   "a node that stood*" "a node without a majority*" "a node that was away*"
                   "what members waited*")
  on_grown_cluster(operations "${cluster_files}" long "while all sell*"
                   "${next_release}" "a cursor of one node*" "any node of three*")
  on_grown_cluster(placement cluster_placement long "a service token*" "the figures say*")
endif()

if(TARGET usher-nats)
  target_link_libraries(integration_tests PRIVATE dep_nats)
  target_compile_definitions(integration_tests PRIVATE USHER_NATS)
  add_dependencies(integration_tests usher-nats)
  integration(nats TIMEOUT 600 COST 100 FILES nats)
  # Where ./dev test has unpacked nats-server.
  set_tests_properties(integration_nats integration_listener PROPERTIES ENVIRONMENT_MODIFICATION
    "PATH=path_list_append:${CMAKE_SOURCE_DIR}/build/nats/usr/sbin")
else()
  usher_skipped_test(integration_nats "the NATS client library is missing")
endif()

usher_add_remaining_tests(integration_others integration_tests TIMEOUT 300)

# ./dev runs what is in build/release.
if(CMAKE_BINARY_DIR STREQUAL "${CMAKE_SOURCE_DIR}/build/release")
  usher_add_test(integration_dev ${CMAKE_CURRENT_SOURCE_DIR}/dev_test.sh TIMEOUT 300 COST 60
                 ARGS ${CMAKE_SOURCE_DIR})
endif()

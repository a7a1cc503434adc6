# The real binary, spoken to over HTTP: starts, kills, restarts. `ctest -R integration`.
add_library(usher_integration_support STATIC support/client.cpp support/crowd.cpp
            support/server_process.cpp)
target_link_libraries(usher_integration_support PUBLIC usher_flags dep_httplib dep_json dep_crypto
                      Threads::Threads)
usher_unity(usher_integration_support)
target_compile_definitions(usher_integration_support PRIVATE USHER_BIN="$<TARGET_FILE:usher>")

# Faults below the real binary: preloaded into it, so without the flags of what it is loaded into.
add_library(usher_faulty_io SHARED support/faulty_io.cpp)
add_library(usher_other_clock SHARED support/other_clock.cpp)
foreach(library IN ITEMS usher_faulty_io usher_other_clock)
  target_compile_options(${library} PRIVATE -Wall -Wextra -Wshadow -Wconversion)
endforeach()

# integration(NAME TIMEOUT seconds SOURCES files... [ARGS for doctest...] [COST s] [SPLIT_AT n...])
function(integration name)
  cmake_parse_arguments(arg "" "TIMEOUT;COST" "SOURCES;ARGS;SPLIT_AT" ${ARGN})
  add_executable(integration_${name} ${arg_SOURCES} $<TARGET_OBJECTS:usher_test_main>)
  target_link_libraries(integration_${name} PRIVATE usher_integration_support dep_doctest)
  target_compile_options(integration_${name} PRIVATE ${compiled_quickly})
  usher_unity(integration_${name})
  add_dependencies(integration_${name} usher)
  usher_add_test(integration_${name} integration_${name} TIMEOUT ${arg_TIMEOUT} COST ${arg_COST}
                 SPLIT_AT ${arg_SPLIT_AT} ARGS ${arg_ARGS})
endfunction()

integration(contract TIMEOUT 180 SOURCES contract_users_test.cpp contract_tickets_test.cpp
            contract_orders_test.cpp contract_feed_test.cpp contract_http_test.cpp)
integration(course TIMEOUT 360 SOURCES course_test.cpp course_profile_test.cpp)
integration(crash TIMEOUT 300 SOURCES crash_test.cpp)
integration(operator TIMEOUT 300 SOURCES operator_test.cpp operator_backup_test.cpp
            operator_command_test.cpp operator_folders_test.cpp operator_log_test.cpp
            operator_shards_test.cpp operator_stop_test.cpp
            COST 60 SPLIT_AT 40 ARGS "--source-file-exclude=*operator_folders*")
# Cases that may be skipped have their own entry, so that the others are still reported as passed.
usher_add_test(integration_operator_folders integration_operator TIMEOUT 300
               ARGS "--source-file=*operator_folders*")
integration(linearizability TIMEOUT 180 SOURCES linearizability.cpp linearizability_test.cpp)
integration(scarce TIMEOUT 360 SOURCES scarce_test.cpp)
target_compile_definitions(integration_scarce PRIVATE
                           USHER_FAULTY_IO="$<TARGET_FILE:usher_faulty_io>")
add_dependencies(integration_scarce usher_faulty_io)
integration(disk_full TIMEOUT 180 SOURCES disk_full_test.cpp)
if(TARGET usher_raft)
  integration(cluster TIMEOUT 900 SOURCES cluster_test.cpp cluster_away_test.cpp
              cluster_balancer_test.cpp cluster_upgrade_test.cpp
              COST 90 SPLIT_AT 13 22
              ARGS "--source-file-exclude=*cluster_balancer*"
                   "--test-case-exclude=nodes of the last release*")
  usher_add_test(integration_cluster_balancer integration_cluster TIMEOUT 300 COST 60
                 ARGS "--source-file=*cluster_balancer*")
  usher_add_test(integration_cluster_last_release integration_cluster TIMEOUT 300
                 ARGS "--test-case=nodes of the last release*")
  set_tests_properties(integration_cluster_balancer integration_cluster_last_release PROPERTIES
                       FAIL_REGULAR_EXPRESSION "test cases: +0 ")
  integration(cluster_placement TIMEOUT 600 COST 60 SOURCES cluster_placement_test.cpp)
  integration(cluster_damage TIMEOUT 300 SOURCES cluster_damage_test.cpp)
  set_tests_properties(integration_cluster_placement integration_cluster_damage PROPERTIES
                       LABELS long)
  foreach(tests IN ITEMS integration_cluster_placement integration_cluster_damage)
    target_compile_definitions(${tests} PRIVATE USHER_FAULTY_IO="$<TARGET_FILE:usher_faulty_io>")
    add_dependencies(${tests} usher_faulty_io)
  endforeach()
  # The next release, for upgrades. Beside the core of consensus.
  add_executable(usher_next support/next_release.cpp $<TARGET_OBJECTS:usher>)
  target_link_libraries(usher_next PRIVATE $<TARGET_PROPERTY:usher,LINK_LIBRARIES>)
  set_target_properties(usher_next PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR})
  target_compile_definitions(integration_cluster PRIVATE
                             USHER_CONTRACT_TESTS="$<TARGET_FILE:integration_contract>"
                             USHER_NEXT="$<TARGET_FILE:usher_next>"
                             USHER_OTHER_CLOCK="$<TARGET_FILE:usher_other_clock>")
  add_dependencies(integration_cluster integration_contract usher_next usher_other_clock)

  # A suite again, of nodes that have each founded a cluster of one: their log is raft's.
  function(in_cluster_of_one name)
    add_test(NAME integration_${name}_in_cluster_of_one COMMAND integration_${name} ${ARGN})
    set_tests_properties(integration_${name}_in_cluster_of_one PROPERTIES
                         TIMEOUT 300 LABELS long ENVIRONMENT USHER_TEST_CLUSTER_OF_ONE=1)
  endfunction()
  in_cluster_of_one(linearizability)
  in_cluster_of_one(crash)

  # Cluster tests again, on three nodes that grew from one. Tests of the bootstrap do not apply.
  function(on_grown_cluster name program label)
    string(JOIN "," cases ${ARGN})
    add_test(NAME integration_grown_${name} COMMAND integration_${program} "--test-case=${cases}")
    set_tests_properties(integration_grown_${name} PROPERTIES TIMEOUT 900 LABELS "${label}"
                         ENVIRONMENT USHER_TEST_GROWN=1 FAIL_REGULAR_EXPRESSION "test cases: +0 ")
  endfunction()
  on_grown_cluster(quick cluster "" "what one node acknowledges*" "one node leads all*")
  on_grown_cluster(failures cluster long "an old copy*" "each node killed*" "a node that stood*"
                   "a node without a majority*" "a node that was away*" "what members waited*")
  on_grown_cluster(operations cluster long "while all sell*" "nodes are upgraded to the next*"
                   "a cursor of one node*" "any node of three*")
  on_grown_cluster(placement cluster_placement long "a service token*" "the figures say*")
endif()
integration(stripe TIMEOUT 300 SOURCES stripe_test.cpp)
integration(security TIMEOUT 300 SOURCES security_test.cpp)
integration(text TIMEOUT 300 SOURCES text_test.cpp)
integration(own_writes TIMEOUT 480 SOURCES own_writes_test.cpp)
integration(listener TIMEOUT 180 SOURCES listener_test.cpp)
if(TARGET usher-nats)
  integration(nats TIMEOUT 600 SOURCES nats_test.cpp)
  target_link_libraries(integration_nats PRIVATE dep_nats)
  target_compile_definitions(integration_nats PRIVATE USHER_NATS="$<TARGET_FILE:usher-nats>")
  add_dependencies(integration_nats usher-nats)
  target_compile_definitions(integration_listener PRIVATE USHER_NATS="$<TARGET_FILE:usher-nats>")
  add_dependencies(integration_listener usher-nats)
  set_tests_properties(integration_nats PROPERTIES COST 100)
  # Where ./dev test has unpacked nats-server.
  set_tests_properties(integration_nats integration_listener PROPERTIES ENVIRONMENT_MODIFICATION
    "PATH=path_list_append:${CMAKE_SOURCE_DIR}/build/nats/usr/sbin")
else()
  usher_skipped_test(integration_nats "the NATS client library is missing")
endif()
integration(faults TIMEOUT 600 COST 60 SPLIT_AT 9
            SOURCES failing_disk_test.cpp hanging_disk_test.cpp
            lying_disk_test.cpp bit_flip_test.cpp killed_command_test.cpp)
target_compile_definitions(integration_faults PRIVATE
                           USHER_FAULTY_IO="$<TARGET_FILE:usher_faulty_io>")
add_dependencies(integration_faults usher_faulty_io)

# ./dev runs what is in build/release.
if(CMAKE_BINARY_DIR STREQUAL "${CMAKE_SOURCE_DIR}/build/release")
  add_test(NAME integration_dev
           COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/dev_test.sh ${CMAKE_SOURCE_DIR})
  set_tests_properties(integration_dev PROPERTIES TIMEOUT 180 SKIP_RETURN_CODE 77)
endif()

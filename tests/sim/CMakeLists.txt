# The deterministic simulation: docs/internals/testing.md. The machine that it runs on knows no
# application.
add_library(usher_sim_world STATIC names.cpp world.cpp)
target_link_libraries(usher_sim_world PUBLIC usher_runtime usher_explore usher_memory_store)
usher_one_unit(usher_sim_world)
if(USHER_ASAN)
  # It looks into mailboxes; the end of CAF's queues is no element, but is cast to one. On the
  # file, as a target's options stand before those that it inherits.
  set_source_files_properties(world.cpp PROPERTIES COMPILE_OPTIONS -fno-sanitize=vptr)
endif()

add_library(usher_simulation STATIC campaign.cpp clients.cpp cluster_mutations.cpp
            cluster_simulation.cpp cluster_truth.cpp describe.cpp
            disk_checks.cpp ending.cpp feed_readers.cpp gateway.cpp leftovers.cpp mutations.cpp
            operators.cpp oracle.cpp simulation.cpp standings.cpp weather.cpp
            payments/model_gateway.cpp placement/move_clients.cpp placement/move_mutants.cpp
            placement/move_oracle.cpp placement/moving_cluster.cpp
            ${CMAKE_SOURCE_DIR}/cli/cluster/wholeness.cpp)
target_link_libraries(usher_simulation PUBLIC usher_sim_world usher_actors usher_service
                      usher_test_paths)
usher_one_unit(usher_simulation)
usher_optimise(-O1 usher_sim_world usher_simulation)

# seeded_copy(NAME BUGS sources...): sets NAME to one file that has the sources with seeded bugs. They
# must be whole units of their library, so that the linker takes this file instead.
function(seeded_copy name bugs)
  set(output ${CMAKE_CURRENT_BINARY_DIR}/${name}.cpp)
  set(script ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/seed_bugs.cmake)
  add_custom_command(
    OUTPUT ${output}
    COMMAND ${CMAKE_COMMAND} "-DSOURCES=${ARGN}" -DBUGS=${CMAKE_CURRENT_SOURCE_DIR}/${bugs}
            -DOUTPUT=${output} -P ${script}
    DEPENDS ${ARGN} ${bugs} ${script}
    VERBATIM)
  set_source_files_properties(${output} PROPERTIES COMPILE_OPTIONS -w SKIP_UNITY_BUILD_INCLUSION ON)
  set(${name} ${output} PARENT_SCOPE)
endfunction()

add_executable(usher-sim main.cpp)
target_link_libraries(usher-sim PRIVATE usher_simulation dep_cli)

# The same world with the front's routes over memory connections.
usher_test_program(http_sim_tests LINK usher_simulation usher_http SOURCES http/http_clients.cpp
                   http/http_simulation.cpp http/wire.cpp http/http_sim_test.cpp)
usher_optimise(-Og http_sim_tests)
usher_add_test(http_sim http_sim_tests TIMEOUT 600 BUSY COST 60)

usher_test_program(sim_tests SOURCES sim_test.cpp LINK usher_simulation)
# A cluster can only be simulated where its core can be built.
if(TARGET usher_raft)
  add_dependencies(usher_simulation usher_raft_simulation)
  seeded_copy(seeded_calls calls/seeded_bugs.cmake
              ${PROJECT_SOURCE_DIR}/actors/market/sales/buyer_calls.cpp)
  target_sources(sim_tests PRIVATE cluster_sim_test.cpp payments/scenarios_test.cpp
                 payments/shop_cluster.cpp placement/moves_test.cpp queries/planning_test.cpp
                 queries/remote_lists_test.cpp calls/leader_calls_test.cpp
                 calls/home_limits_test.cpp calls/production_edits_test.cpp ${seeded_calls})
  usher_add_test(calls_sim sim_tests TIMEOUT 1800 BUSY FILES calls/*)
  usher_add_test(cluster_sim sim_tests TIMEOUT 1800 BUSY COST 80 FILES cluster_sim)
  usher_add_test(payment_sim sim_tests TIMEOUT 1800 BUSY COST 60 FILES payments/* queries/*)
  usher_add_test(placement_sim sim_tests TIMEOUT 1800 BUSY COST 90 FILES placement/*)
  add_subdirectory(shop)
endif()
usher_add_remaining_tests(sim sim_tests TIMEOUT 1800 BUSY COST 60)

# The deterministic simulation: docs/internals/testing.md. The machine that it runs on knows no application.
add_library(usher_sim_world STATIC names.cpp world.cpp)
target_link_libraries(usher_sim_world PUBLIC usher_runtime usher_explore)
add_library(usher_simulation STATIC campaign.cpp clients.cpp cluster_mutations.cpp
            cluster_simulation.cpp cluster_truth.cpp describe.cpp
            disk_checks.cpp ending.cpp feed_readers.cpp gateway.cpp leftovers.cpp mutations.cpp
            operators.cpp oracle.cpp simulation.cpp standings.cpp taps.cpp weather.cpp
            ${CMAKE_SOURCE_DIR}/cli/cluster/wholeness.cpp)
target_link_libraries(usher_simulation PUBLIC usher_sim_world usher_actors usher_service)
usher_unity(usher_simulation AT_A_TIME 20)
# A cluster can only be simulated where its core can be built.
set(raft_library "")
if(TARGET usher_raft)
  get_target_property(raft_library usher_raft_simulation USHER_LIBRARY)
  add_dependencies(usher_simulation usher_raft_simulation)
endif()
set_source_files_properties(cluster_simulation.cpp PROPERTIES COMPILE_DEFINITIONS
                            USHER_RAFT_LIBRARY="${raft_library}")
if(USHER_ASAN)
  # It looks into mailboxes; the end of CAF's queues is no element, but is cast to one. On the
  # file, as a target's options stand before those that it inherits.
  set_source_files_properties(world.cpp PROPERTIES COMPILE_OPTIONS -fno-sanitize=vptr)
endif()

add_executable(usher-sim main.cpp)
target_link_libraries(usher-sim PRIVATE usher_simulation dep_cli)

# Simulations go by no real clock. So one at a time runs from the start, on what the others leave idle.
function(in_the_background name)
  usher_add_test(${name} nice TIMEOUT 1800 COST 1000 ARGS -n 19 $<TARGET_FILE:${name}_tests>)
  set_tests_properties(${name} PROPERTIES RESOURCE_LOCK background)
endfunction()

add_executable(sim_tests sim_test.cpp $<TARGET_OBJECTS:usher_test_main>)
target_link_libraries(sim_tests PRIVATE usher_simulation dep_doctest)
in_the_background(sim)

if(TARGET usher_raft)
  add_executable(cluster_sim_tests cluster_sim_test.cpp $<TARGET_OBJECTS:usher_test_main>)
  target_link_libraries(cluster_sim_tests PRIVATE usher_simulation dep_doctest)
  in_the_background(cluster_sim)

  add_library(usher_moving_cluster STATIC payments/model_gateway.cpp placement/move_clients.cpp
              placement/move_mutants.cpp placement/move_oracle.cpp placement/moving_cluster.cpp)
  target_link_libraries(usher_moving_cluster PUBLIC usher_simulation)
  target_compile_definitions(usher_moving_cluster PUBLIC USHER_RAFT_LIBRARY="${raft_library}")
  usher_unity(usher_moving_cluster)

  add_executable(payment_sim_tests payments/scenarios_test.cpp payments/shop_cluster.cpp
                 queries/planning_test.cpp queries/remote_lists_test.cpp
                 $<TARGET_OBJECTS:usher_test_main>)
  target_link_libraries(payment_sim_tests PRIVATE usher_moving_cluster dep_doctest)
  usher_unity(payment_sim_tests)
  target_compile_options(payment_sim_tests PRIVATE ${compiled_quickly})
  in_the_background(payment_sim)

  add_executable(placement_sim_tests placement/moves_test.cpp $<TARGET_OBJECTS:usher_test_main>)
  target_link_libraries(placement_sim_tests PRIVATE usher_moving_cluster dep_doctest)
  in_the_background(placement_sim)

  add_subdirectory(shop)
endif()

# The same world with the front's routes over memory connections.
add_library(usher_http_simulation STATIC http/http_clients.cpp http/http_simulation.cpp http/wire.cpp)
target_link_libraries(usher_http_simulation PUBLIC usher_simulation usher_http)
usher_unity(usher_http_simulation)
add_executable(http_sim_tests http/http_sim_test.cpp $<TARGET_OBJECTS:usher_test_main>)
target_link_libraries(http_sim_tests PRIVATE usher_http_simulation dep_doctest)
add_test(NAME http_sim COMMAND http_sim_tests)
set_tests_properties(http_sim PROPERTIES TIMEOUT 600 COST 90)

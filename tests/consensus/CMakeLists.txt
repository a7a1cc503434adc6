# The core of consensus: unit tests, and a simulated cluster of cores (docs/internals/testing.md). What needs
# raft's library is left out where it can't be built.
add_library(usher_consensus_simulation STATIC campaign.cpp cluster.cpp node.cpp scenes.cpp
            weather.cpp)
usher_unity(usher_consensus_simulation)
target_link_libraries(usher_consensus_simulation PUBLIC usher_consensus)

add_executable(consensus_tests bytes_test.cpp factory_test.cpp message_test.cpp solo_test.cpp
               types_test.cpp $<TARGET_OBJECTS:usher_test_main>)
target_link_libraries(consensus_tests PRIVATE usher_consensus_simulation dep_doctest)
target_compile_options(consensus_tests PRIVATE ${compiled_quickly})
add_test(NAME consensus COMMAND consensus_tests)
set_tests_properties(consensus PROPERTIES TIMEOUT 120)

if(TARGET usher_raft)
  get_target_property(library usher_raft_simulation USHER_LIBRARY)

  # The study of docs/lab/scale.md. Of the runtime it takes one file, for next_change: the whole of it
  # takes minutes to compile.
  add_library(usher_consensus_scale STATIC fleet.cpp placement.cpp repair.cpp scale.cpp
              scale_table.cpp ${CMAKE_SOURCE_DIR}/actors/runtime/placement/members.cpp)
  target_link_libraries(usher_consensus_scale PUBLIC usher_consensus_simulation
                        PRIVATE usher_persistence)

  add_executable(usher-consensus-sim main.cpp)
  target_link_libraries(usher-consensus-sim PRIVATE usher_consensus_scale dep_cli)
  target_compile_definitions(usher-consensus-sim PRIVATE USHER_RAFT_LIBRARY="${library}")
  add_dependencies(usher-consensus-sim usher_raft_simulation)

  add_executable(consensus_raft_tests raft_test.cpp $<TARGET_OBJECTS:usher_test_main>)
  target_link_libraries(consensus_raft_tests PRIVATE usher_consensus_simulation dep_doctest)
  get_target_property(product_library usher_raft USHER_LIBRARY)
  target_compile_definitions(consensus_raft_tests PRIVATE USHER_RAFT_LIBRARY="${product_library}")
  add_dependencies(consensus_raft_tests usher_raft)
  add_test(NAME consensus_raft COMMAND consensus_raft_tests)
  set_tests_properties(consensus_raft PROPERTIES TIMEOUT 120)

  add_executable(consensus_sim_tests sim_test.cpp $<TARGET_OBJECTS:usher_test_main>)
  target_link_libraries(consensus_sim_tests PRIVATE usher_consensus_simulation dep_doctest)
  target_compile_definitions(consensus_sim_tests PRIVATE USHER_RAFT_LIBRARY="${library}")
  add_dependencies(consensus_sim_tests usher_raft_simulation)
  add_test(NAME consensus_sim COMMAND consensus_sim_tests)
  set_tests_properties(consensus_sim PROPERTIES TIMEOUT 600 PROCESSORS 4)

  add_executable(consensus_scale_tests placement_test.cpp scale_test.cpp
                 $<TARGET_OBJECTS:usher_test_main>)
  target_link_libraries(consensus_scale_tests PRIVATE usher_consensus_scale dep_doctest)
  target_compile_definitions(consensus_scale_tests PRIVATE USHER_RAFT_LIBRARY="${library}")
  add_dependencies(consensus_scale_tests usher_raft_simulation)
  add_test(NAME consensus_scale COMMAND consensus_scale_tests)
  set_tests_properties(consensus_scale PROPERTIES TIMEOUT 120)

  # A build of its own of the library, in which defects can be switched on; a process has one.
  usher_raft_library(usher_raft_mutants libusher_raft_mutants -tags=mutants,simulation)
  get_target_property(library usher_raft_mutants USHER_LIBRARY)
  add_executable(consensus_mutants_tests mutants_test.cpp $<TARGET_OBJECTS:usher_test_main>)
  target_link_libraries(consensus_mutants_tests PRIVATE usher_consensus_simulation dep_doctest)
  target_compile_definitions(consensus_mutants_tests PRIVATE USHER_RAFT_LIBRARY="${library}")
  if(EXISTS ${USHER_GO_PATH}/src/go.etcd.io/etcd/raft/go.mod)  # a module of its own since 3.5
    target_compile_definitions(consensus_mutants_tests PRIVATE USHER_ETCD_3_5)
  endif()
  add_dependencies(consensus_mutants_tests usher_raft_mutants)
  add_test(NAME consensus_mutants COMMAND consensus_mutants_tests)
  set_tests_properties(consensus_mutants PROPERTIES TIMEOUT 600)
endif()

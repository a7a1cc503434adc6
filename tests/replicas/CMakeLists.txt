# Replicators among others, with the real core of consensus: left out where that can't be built.
if(TARGET usher_raft)
  get_target_property(library usher_raft_simulation USHER_LIBRARY)
  add_executable(replicas_tests replicas.cpp replicas_test.cpp scenes_test.cpp
                 journal_among_others_test.cpp $<TARGET_OBJECTS:usher_test_main>)
  target_link_libraries(replicas_tests PRIVATE usher_runtime dep_doctest)
  target_compile_definitions(replicas_tests PRIVATE USHER_RAFT_LIBRARY="${library}")
  add_dependencies(replicas_tests usher_raft_simulation)
  usher_unity(replicas_tests)
  add_test(NAME replicas COMMAND replicas_tests)
  set_tests_properties(replicas PROPERTIES TIMEOUT 300)
endif()

# Replicators among others, with the real core of consensus: left out where that can't be built.
if(TARGET usher_raft)
  usher_test_program(replicas_tests LINK usher_runtime usher_memory_store
                     SOURCES replicas.cpp replicas_test.cpp
                     scenes_test.cpp journal_among_others_test.cpp)
  add_dependencies(replicas_tests usher_raft_simulation)
  usher_optimise(-Og replicas_tests)
  usher_add_test(replicas replicas_tests TIMEOUT 300 BUSY)
endif()

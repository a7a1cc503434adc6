# The core of consensus: unit tests, and a simulated cluster of cores (docs/internals/testing.md). What
# needs raft's library is left out where it can't be built.
add_library(usher_consensus_simulation STATIC campaign.cpp cluster.cpp node.cpp scenes.cpp
            weather.cpp)
target_link_libraries(usher_consensus_simulation PUBLIC usher_consensus usher_test_paths)
usher_one_unit(usher_consensus_simulation)
usher_optimise(-O1 usher_consensus_simulation)

usher_test_program(consensus_tests LINK usher_consensus_simulation
                   SOURCES bytes_test.cpp factory_test.cpp message_test.cpp types_test.cpp solo_test.cpp)
usher_add_test(consensus consensus_tests TIMEOUT 120)

if(NOT TARGET usher_raft)
  return()
endif()
add_dependencies(usher_consensus_simulation usher_raft usher_raft_simulation)

# The study of docs/lab/scale.md. Of the runtime it takes one file, for next_change: the whole of it
# takes minutes to compile.
add_library(usher_consensus_scale STATIC fleet.cpp placement.cpp repair.cpp scale.cpp
            scale_table.cpp ${CMAKE_SOURCE_DIR}/actors/runtime/placement/members.cpp)
target_link_libraries(usher_consensus_scale PUBLIC usher_consensus_simulation
                      PRIVATE usher_persistence)
usher_one_unit(usher_consensus_scale)
usher_optimise(-O1 usher_consensus_scale)

add_executable(usher-consensus-sim main.cpp)
target_link_libraries(usher-consensus-sim PRIVATE usher_consensus_scale dep_cli)

# These are separate programs, because a process can load only one build of the library, and cannot
# fork once it has.
foreach(name raft sim scale mutants)
  usher_test_program(consensus_${name}_tests SOURCES ${name}_test.cpp LINK usher_consensus_simulation)
  usher_add_test(consensus_${name} consensus_${name}_tests TIMEOUT 600 BUSY)
endforeach()
target_sources(consensus_scale_tests PRIVATE placement_test.cpp)
target_link_libraries(consensus_scale_tests PRIVATE usher_consensus_scale)

# A build of its own of the library, in which defects can be switched on.
usher_raft_library(usher_raft_mutants libusher_raft_mutants -tags=mutants,simulation)
add_dependencies(consensus_mutants_tests usher_raft_mutants)
if(EXISTS ${USHER_GO_PATH}/src/go.etcd.io/etcd/raft/go.mod)  # a module of its own since 3.5
  target_compile_definitions(consensus_mutants_tests PRIVATE USHER_ETCD_3_5)
endif()

# The unit tests of the Go peer. These packages need only Go's standard library.
usher_add_test(bench_go_peer ${CMAKE_COMMAND} TIMEOUT 300 LABEL long
  ARGS ${run_go} test -trimpath -vet=off ./concurrent ./seating)
set_tests_properties(bench_go_peer PROPERTIES WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR}/go)

# The unit tests of the Go peer. These packages need only Go's standard library.
if(USHER_GO_ROOT)
  usher_add_test(bench_go_peer ${CMAKE_COMMAND} TIMEOUT 300
    ARGS -E env --unset=GOTOOLDIR GOENV=off GO111MODULE=off GOFLAGS= CGO_ENABLED=0
         GOROOT=${USHER_GO_ROOT} GOCACHE=${USHER_GO_CACHE}
         ${USHER_GO_ROOT}/bin/go test -trimpath -vet=off ./concurrent ./seating)
  set_tests_properties(bench_go_peer PROPERTIES WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR}/go)
endif()

# Benchmarks: the load generator, the bare limits, and what runs without HTTP. bench/README.md says
# how to run them. Everything here is real code in every build, but nothing of it is installed.
add_executable(usher-load
  load/crowd.cpp load/engine.cpp load/flash_sale.cpp load/main.cpp load/process_cost.cpp
  load/report.cpp load/scenario.cpp load/self_test.cpp load/session.cpp load/wire.cpp
  load/on_sale.cpp load/shop_visit.cpp load/world.cpp)
target_link_libraries(usher-load PRIVATE usher_base dep_json dep_cli dep_crypto Threads::Threads)
usher_unity(usher-load)
add_test(NAME load_self_test COMMAND usher-load self-test)
set_tests_properties(load_self_test PROPERTIES TIMEOUT 60 LABELS long)

add_library(usher_paced_clock MODULE paced_clock.cpp)
target_link_libraries(usher_paced_clock PRIVATE usher_flags ${CMAKE_DL_LIBS})

# The limit of cpp-httplib: a constant.
add_executable(bare-httplib peers/bare/constant_httplib.cpp)
target_link_libraries(bare-httplib PRIVATE usher_flags dep_httplib)

# The journal against a bare file and bare RocksDB.
add_executable(journal_bench journal_bench.cpp)
target_link_libraries(journal_bench PRIVATE usher_flags usher_persistence dep_rocksdb dep_json dep_cli)

# Usher's door for commands, without HTTP.
add_executable(market_bench market_bench.cpp load/report.cpp
  ${CMAKE_SOURCE_DIR}/server/settings.cpp)
target_link_libraries(market_bench PRIVATE usher_flags usher_http usher_actors usher_config dep_json
                      dep_cli)
# The node's allocator, as in the node itself.
target_link_options(market_bench PRIVATE -Wl,--no-as-needed)
target_link_libraries(market_bench PRIVATE dep_malloc)

# A large data directory, without a node.
add_executable(usher-fill offline_fill.cpp)
target_link_libraries(usher-fill PRIVATE usher_flags usher_actors usher_persistence)

# Members of subscriptions, and of a broker's consumers: bench/events.
if(TARGET usher-nats)
  add_executable(usher-events events_load.cpp)
  target_link_libraries(usher-events PRIVATE usher_flags dep_httplib dep_nats Threads::Threads)
endif()

# Does everything that measures still work? In seconds, with the peers that are installed; the
# figures of these runs mean nothing.
find_program(PYTHON3 python3)
if(PYTHON3)
  foreach(bench IN ITEMS run front_bench flat_cost cold_start before_after search)
    add_test(NAME bench_smoke_${bench}
      COMMAND ${PYTHON3} ${CMAKE_CURRENT_SOURCE_DIR}/${bench} --smoke --build ${CMAKE_BINARY_DIR}
              --results ${CMAKE_CURRENT_BINARY_DIR}/smoke)
    set_tests_properties(bench_smoke_${bench} PROPERTIES TIMEOUT 300 PROCESSORS 4 LABELS long)
  endforeach()
  if(TARGET usher_raft)
    foreach(bench IN ITEMS on_sale show_orders headline expiry footprint scale_out cost)
      usher_add_test(bench_smoke_${bench} ${PYTHON3} TIMEOUT 900 LABEL long
        ARGS ${CMAKE_CURRENT_SOURCE_DIR}/${bench} --smoke --build ${CMAKE_BINARY_DIR}
             --results ${CMAKE_CURRENT_BINARY_DIR}/smoke)
    endforeach()
  endif()
  if(TARGET usher-events)
    add_test(NAME bench_smoke_events
      COMMAND ${PYTHON3} ${CMAKE_CURRENT_SOURCE_DIR}/events --smoke --build ${CMAKE_BINARY_DIR}
              --results ${CMAKE_CURRENT_BINARY_DIR}/smoke)
    set_tests_properties(bench_smoke_events PROPERTIES TIMEOUT 300 PROCESSORS 4 LABELS long
      ENVIRONMENT_MODIFICATION "PATH=path_list_append:${CMAKE_SOURCE_DIR}/build/nats/usr/sbin")
  endif()
  add_test(NAME bench_report
    COMMAND ${PYTHON3} ${CMAKE_CURRENT_SOURCE_DIR}/report_test.py)
  set_tests_properties(bench_report PROPERTIES TIMEOUT 60)
else()
  message(STATUS "no python3: the tests of the benches and of the lab are left out")
endif()

if(USHER_GO_ROOT)
  # The arguments of cmake for Go code that needs only the standard library.
  set(run_go -E env --unset=GOTOOLDIR GOENV=off GO111MODULE=off GOFLAGS= CGO_ENABLED=0
             GOROOT=${USHER_GO_ROOT} GOCACHE=${USHER_GO_CACHE} ${USHER_GO_ROOT}/bin/go)
  add_subdirectory(visitors)
  add_subdirectory(peers)
endif()

# Concurrency strategies side by side.
add_subdirectory(lab)

# Only the long tests run these, so the default test run does not spend minutes on building them.
add_custom_target(benchmarks)
foreach(program IN ITEMS bare-httplib journal_bench market_bench usher-fill usher-events usher_lab
                         usher-lab usher-lab-glibc usher-lab-on-sale usher-load usher_visitors)
  if(NOT TARGET ${program})
    continue()
  endif()
  add_dependencies(benchmarks ${program})
  usher_for_long_tests(${program})
endforeach()

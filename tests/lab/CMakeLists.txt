# bench/lab adds this folder. The whole lab takes minutes to build, so only these parts are compiled.
set(parts checker.cpp client.cpp machine_time.cpp metrics.cpp one_order.cpp record.cpp run.cpp
          seating.cpp strategy.cpp ticket_work.cpp workload.cpp workloads/seated.cpp)
list(TRANSFORM parts PREPEND ${PROJECT_SOURCE_DIR}/bench/lab/)
add_executable(lab_tests seated_test.cpp ${parts})
target_link_libraries(lab_tests PRIVATE usher_test_main usher_domain Threads::Threads)
target_compile_options(lab_tests PRIVATE -O0)
usher_unity(lab_tests AT_A_TIME 20)
add_test(NAME lab COMMAND lab_tests)
set_tests_properties(lab PROPERTIES TIMEOUT 240)
if(TARGET usher_lab_erlang)
  target_link_libraries(lab_tests PRIVATE usher_lab_erlang)
  target_sources(lab_tests PRIVATE erlang_test.cpp)
endif()

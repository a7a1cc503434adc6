# bench/lab adds this folder. The whole lab takes minutes to build, so only these parts are compiled.
set(parts checker.cpp client.cpp machine_time.cpp metrics.cpp one_order.cpp record.cpp run.cpp
          seating.cpp strategy.cpp ticket_work.cpp workload.cpp workloads/seated.cpp
          on_sale/commit_log.cpp on_sale/history.cpp on_sale/plan.cpp on_sale/sale.cpp
          on_sale/threads.cpp)
list(TRANSFORM parts PREPEND ${PROJECT_SOURCE_DIR}/bench/lab/)
add_executable(lab_tests on_sale_test.cpp seated_test.cpp ${parts})
target_link_libraries(lab_tests PRIVATE usher_test_main usher_domain Threads::Threads)
target_compile_options(lab_tests PRIVATE -O0)
usher_unity(lab_tests AT_A_TIME 30)
add_test(NAME lab COMMAND lab_tests)
set_tests_properties(lab PROPERTIES TIMEOUT 240)
set(strategies control,show_lock,row_locks,optimistic,actor,shop)
if(TARGET usher_lab_erlang)
  target_link_libraries(lab_tests PRIVATE usher_lab_erlang)
  target_sources(lab_tests PRIVATE erlang_test.cpp ${PROJECT_SOURCE_DIR}/bench/lab/on_sale/erlang.cpp)
  string(APPEND strategies ,erlang)
endif()
if(TARGET usher-lab-on-sale)
  usher_python_test(lab_on_sale on_sale_command_test.py TIMEOUT 600 BUSY LABEL long
                    ENV USHER_LAB_ON_SALE=$<TARGET_FILE:usher-lab-on-sale>
                        USHER_LAB_STRATEGIES=${strategies})
endif()

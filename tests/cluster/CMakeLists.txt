# Chaos on real nodes in small: does it run, and does it find nothing? `./dev chaos` is the long one.
add_executable(usher-histories check_histories.cpp ../integration/linearizability.cpp)
target_link_libraries(usher-histories PRIVATE usher_flags dep_json)

find_package(Python3 COMPONENTS Interpreter)
if(Python3_FOUND)
  add_test(NAME cluster_judge COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/judge_test.py)
  set_tests_properties(cluster_judge PROPERTIES TIMEOUT 60)
endif()
if(Python3_FOUND AND TARGET usher)
  add_test(NAME show_orders
           COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/show_orders_test.py --buffer)
  set_tests_properties(show_orders PROPERTIES TIMEOUT 400 ENVIRONMENT USHER_BUILD=${CMAKE_BINARY_DIR})
endif()
if(Python3_FOUND AND TARGET usher AND TARGET usher_raft)
  add_test(NAME cluster_search COMMAND ${Python3_EXECUTABLE}
           ${CMAKE_SOURCE_DIR}/tests/search/cluster_search_test.py ${CMAKE_BINARY_DIR})
  set_tests_properties(cluster_search PROPERTIES TIMEOUT 180)
  add_test(NAME cluster_chaos
           COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/run --seconds 20 --seed 1
                   --build ${CMAKE_BINARY_DIR} --out ${CMAKE_CURRENT_BINARY_DIR}/out)
  # 77: not root, or no namespaces. Slower than a minute only where others take the processors.
  set_tests_properties(cluster_chaos PROPERTIES TIMEOUT 300 SKIP_RETURN_CODE 77
                       PROCESSORS 4)
  add_test(NAME cluster_chaos_grown
           COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/run --seconds 40 --seed 1 --grown
                   --build ${CMAKE_BINARY_DIR} --out ${CMAKE_CURRENT_BINARY_DIR}/out-grown)
  set_tests_properties(cluster_chaos_grown PROPERTIES TIMEOUT 300 SKIP_RETURN_CODE 77
                       PROCESSORS 4 LABELS long)

  foreach(suite IN ITEMS Restore Links Commands Clock Transfer LargeTransfer SlowTransfer)
    string(TOLOWER cluster_grown_${suite} name)
    add_test(NAME ${name} COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/grown_test.py
                                  --buffer ${suite})
    set_tests_properties(${name} PROPERTIES TIMEOUT 400 ENVIRONMENT USHER_BUILD=${CMAKE_BINARY_DIR})
  endforeach()
  set_tests_properties(cluster_grown_restore cluster_grown_commands cluster_grown_largetransfer
                       cluster_grown_slowtransfer PROPERTIES LABELS long)

  function(loopback_suites subject)
    foreach(suite IN LISTS ARGN)
      string(TOLOWER cluster_${subject}_${suite} name)
      add_test(NAME ${name} COMMAND ${Python3_EXECUTABLE} -B
               ${CMAKE_CURRENT_SOURCE_DIR}/${subject}_test.py --buffer ${suite})
      set_tests_properties(${name} PROPERTIES TIMEOUT 400 ENVIRONMENT USHER_BUILD=${CMAKE_BINARY_DIR})
    endforeach()
  endfunction()
  loopback_suites(placement Upgrade Removals Moves Repairs)
  loopback_suites(recovery Backup Force ForceFromBackup)
  loopback_suites(outage Outage Cut)
  loopback_suites(orphans Orphans)
  loopback_suites(partial_reads Shop Blog)

  function(resize_test name)
    add_test(NAME cluster_resize_${name}
             COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/run --seed 1 --resize ${ARGN}
                     --build ${CMAKE_BINARY_DIR} --out ${CMAKE_CURRENT_BINARY_DIR}/out-${name})
    set_tests_properties(cluster_resize_${name} PROPERTIES TIMEOUT 900 SKIP_RETURN_CODE 77
                         PROCESSORS 4)
  endfunction()
  resize_test(short calm --shards 12 --rate 30)
  resize_test(calm calm)
  resize_test(faults faults)
  set_tests_properties(cluster_resize_short cluster_resize_calm cluster_resize_faults
                       cluster_recovery_force cluster_recovery_forcefrombackup PROPERTIES LABELS long)
endif()

# Chaos on real nodes in small: does it run, and does it find nothing? `./dev chaos` is the long one.
add_executable(usher-histories check_histories.cpp)
target_link_libraries(usher-histories PRIVATE usher_linearizability)

usher_python_test(cluster_judge judge_test.py TIMEOUT 60)
usher_python_test(show_orders show_orders_test.py TIMEOUT 400 COST 60 ARGS --buffer)
if(USHER_BENCH)
  usher_python_test(purchase_cost purchase_cost_test.py TIMEOUT 600 COST 60)
endif()
if(NOT TARGET usher_raft)
  return()
endif()
# For ./dev test cluster, which also selects cluster_sim.
add_custom_target(cluster_tests DEPENDS usher usher-blog usher_next usher_faulty_io usher_other_clock
                                        usher-histories sim_tests)
usher_python_test(cluster_search ../search/cluster_search_test.py TIMEOUT 180 ARGS ${CMAKE_BINARY_DIR})
usher_python_test(cluster_peer_requests peer_requests_test.py TIMEOUT 1200 COST 60 LABEL long)

# These need root and network namespaces, and are skipped without them.
function(chaos_test name)
  usher_python_test(cluster_${name} run TIMEOUT 900 ARGS --seed 1 --build ${CMAKE_BINARY_DIR}
                    --out ${CMAKE_CURRENT_BINARY_DIR}/out-${name} ${ARGN})
  set_tests_properties(cluster_${name} PROPERTIES PROCESSORS 4)
endfunction()
chaos_test(chaos --seconds 20 COST 500)
chaos_test(chaos_grown --seconds 40 --grown LABEL long)
chaos_test(resize_short --resize calm --shards 12 --rate 30 LABEL long)
chaos_test(resize_calm --resize calm LABEL long)
chaos_test(resize_faults --resize faults LABEL long)

# loopback_suites(SUBJECT classes... [LONG classes...]): one test for each class of SUBJECT_test.py.
function(loopback_suites subject)
  set(label "")
  foreach(suite IN LISTS ARGN)
    if(suite STREQUAL "LONG")
      set(label long)
      continue()
    endif()
    string(TOLOWER cluster_${subject}_${suite} name)
    usher_python_test(${name} ${subject}_test.py TIMEOUT 400 COST 60 LABEL ${label}
                      ARGS --buffer ${suite})
  endforeach()
endfunction()
loopback_suites(grown Links Clock Transfer LONG Restore Commands LargeTransfer SlowTransfer)
loopback_suites(placement Upgrade Removals Moves Repairs)
loopback_suites(recovery Backup LONG Force ForceFromBackup)
loopback_suites(outage Outage Cut)
loopback_suites(sale_upgrade Sale)
loopback_suites(orphans Orphans)
loopback_suites(partial_reads Shop Blog)

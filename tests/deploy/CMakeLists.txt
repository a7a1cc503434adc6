# deploy/ with the real programs: those that are missing here are skipped, in one line.
if(USHER_ASAN)
  return()
endif()
foreach(name metrics prometheus nginx package image_source containers kubernetes api_server)
  usher_python_test(deploy_${name} deploy_test.py TIMEOUT 300
                    ARGS ${name} --binary ${tested_usher} --build ${CMAKE_BINARY_DIR})
endforeach()
usher_python_test(deploy_proxy proxy_test.py TIMEOUT 300 ARGS ${tested_usher})
usher_add_test(deploy_go_live ${CMAKE_CURRENT_SOURCE_DIR}/go_live/run TIMEOUT 900 BUSY COST 100
               ARGS ${CMAKE_BINARY_DIR})
if(TARGET usher-nats)
  usher_python_test(deploy_nats_replicas nats_replicas_test.py TIMEOUT 300
                    ARGS ${tested_usher} $<TARGET_FILE:usher-nats>)
endif()
# COST: it begins early, as it is long.
set_tests_properties(deploy_containers PROPERTIES TIMEOUT 900 COST 110 LABELS long)

# deploy/ with the real programs: those that are missing here are skipped, in one line.
find_package(Python3 COMPONENTS Interpreter)
if(Python3_FOUND AND TARGET usher AND NOT USHER_ASAN)
  foreach(name metrics prometheus nginx package image_source containers kubernetes api_server)
    add_test(NAME deploy_${name}
             COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/deploy_test.py ${name}
                     --binary $<TARGET_FILE:usher> --build ${CMAKE_BINARY_DIR})
    set_tests_properties(deploy_${name} PROPERTIES TIMEOUT 300 SKIP_RETURN_CODE 77)
  endforeach()
  add_test(NAME deploy_proxy COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/proxy_test.py
                                     $<TARGET_FILE:usher>)
  set_tests_properties(deploy_proxy PROPERTIES TIMEOUT 300 SKIP_RETURN_CODE 77)
  if(TARGET usher-nats)
    add_test(NAME deploy_nats_replicas
             COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/nats_replicas_test.py
                     $<TARGET_FILE:usher> $<TARGET_FILE:usher-nats>)
    set_tests_properties(deploy_nats_replicas PROPERTIES TIMEOUT 300 SKIP_RETURN_CODE 77)
  endif()
  # COST: it begins early, as it is long.
  set_tests_properties(deploy_containers PROPERTIES TIMEOUT 900 COST 110 LABELS long)
endif()

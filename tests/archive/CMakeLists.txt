# The continuous archive, against the real program.
if(TARGET usher)
  add_custom_target(archive_tests DEPENDS usher)
  set(helpers ${CMAKE_SOURCE_DIR}/tests/compat:${CMAKE_SOURCE_DIR}/tests/customers)
  set(names folder bucket)
  if(TARGET usher_raft)
    list(APPEND names cluster)
  endif()
  foreach(name IN LISTS names)
    add_test(NAME archive_${name}
             COMMAND /usr/bin/python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/${name}_test.py -v)
    set_tests_properties(archive_${name} PROPERTIES TIMEOUT 300 SKIP_RETURN_CODE 77
                         ENVIRONMENT "USHER_BIN=$<TARGET_FILE:usher>;PYTHONPATH=${helpers}")
  endforeach()
endif()

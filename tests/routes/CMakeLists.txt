# Every operation of docs/openapi.yaml, against the real program. Debian's Python has aiosmtpd.
if(TARGET usher)
  add_custom_target(routes_tests DEPENDS usher)
  foreach(name largest_input exhaustion conventions)
    add_test(NAME routes_${name}
             COMMAND /usr/bin/python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/${name}_test.py -v)
    set_tests_properties(routes_${name} PROPERTIES TIMEOUT 900 COST 80
                         ENVIRONMENT "USHER_BIN=$<TARGET_FILE:usher>")
  endforeach()
endif()

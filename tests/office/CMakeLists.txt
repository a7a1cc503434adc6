# Tax, codes, the box office, invoices and the audience, through the real program.
# Debian's Python has aiosmtpd, which ../customers/shared_shop.py needs.
if(TARGET usher)
  add_custom_target(office_tests DEPENDS usher)
  set(helpers ${CMAKE_SOURCE_DIR}/tests/compat:${CMAKE_SOURCE_DIR}/tests/customers)
  foreach(name audience box_office codes invoices)
    add_test(NAME office_${name}
             COMMAND /usr/bin/python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/${name}_test.py -v)
    set_tests_properties(office_${name} PROPERTIES TIMEOUT 300
                         ENVIRONMENT "USHER_BIN=$<TARGET_FILE:usher>;PYTHONPATH=${helpers}")
  endforeach()
endif()

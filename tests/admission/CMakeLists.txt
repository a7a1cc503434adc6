# Codes, check-in, transfer, resale and takedown, against the real program.
# Debian's Python has aiosmtpd, which ../customers/shared_shop.py needs.
if(TARGET usher)
  add_custom_target(admission_tests DEPENDS usher)
  set(helpers ${CMAKE_SOURCE_DIR}/tests/compat:${CMAKE_SOURCE_DIR}/tests/customers)
  foreach(name admission data_key give_back reference resale unconfirmed_transfer)
    set(test admission_${name})
    if(name STREQUAL admission)
      set(test admission)
    endif()
    add_test(NAME ${test}
             COMMAND /usr/bin/python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/${name}_test.py -v)
    set_tests_properties(${test} PROPERTIES TIMEOUT 300
                         ENVIRONMENT "USHER_BIN=$<TARGET_FILE:usher>;PYTHONPATH=${helpers}")
  endforeach()
endif()

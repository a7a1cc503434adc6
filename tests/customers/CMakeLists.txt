# Mail, PDFs, accounts, holds and waiting rooms of the real program. Debian's Python has aiosmtpd.
if(TARGET usher)
  add_dependencies(customers_tests usher)
  foreach(name accounts blocking ending_holds erasure failed_mail guard_warnings hold_limits
               mail organisations roles waiting_room)
    add_test(NAME customers_${name}
             COMMAND /usr/bin/python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/${name}_test.py -v)
    set_tests_properties(customers_${name} PROPERTIES TIMEOUT 300 ENVIRONMENT
      "USHER_BIN=$<TARGET_FILE:usher>;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/compat")
  endforeach()
endif()

# Who gets what, payouts, statements and exports of the real program, with the sandbox gateway.
# Debian's Python has aiosmtpd, which ../customers/shared_shop.py needs.
if(TARGET usher)
  add_custom_target(ledger_tests DEPENDS usher usher_other_clock)
  set(helpers ${CMAKE_SOURCE_DIR}/tests/compat:${CMAKE_SOURCE_DIR}/tests/customers)
  set(clock $<TARGET_FILE:usher_other_clock>)
  foreach(name entitlements forfeited_resales late_notices payouts refunds reports)
    add_test(NAME ledger_${name}
             COMMAND /usr/bin/python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/${name}_test.py -v)
    set_tests_properties(ledger_${name} PROPERTIES TIMEOUT 300 ENVIRONMENT
      "USHER_BIN=$<TARGET_FILE:usher>;PYTHONPATH=${helpers};USHER_OTHER_CLOCK=${clock}")
  endforeach()
endif()

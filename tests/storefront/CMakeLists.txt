# Guests, gifts, addresses, languages and the shop's identity, through the real program.
# Debian's Python has aiosmtpd, which ../customers/shared_shop.py needs.
if(TARGET usher)
  add_custom_target(storefront_tests DEPENDS usher)
  set(helpers ${CMAKE_SOURCE_DIR}/tests/compat:${CMAKE_SOURCE_DIR}/tests/customers)
  string(APPEND helpers :${CMAKE_SOURCE_DIR}/tests/office)
  foreach(name addresses catalogues gifts guests identity)
    add_test(NAME storefront_${name}
             COMMAND /usr/bin/python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/${name}_test.py -v)
    set_tests_properties(storefront_${name} PROPERTIES TIMEOUT 300
                         ENVIRONMENT "USHER_BIN=$<TARGET_FILE:usher>;PYTHONPATH=${helpers}")
  endforeach()
endif()

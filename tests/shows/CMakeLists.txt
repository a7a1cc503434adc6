# Shows through the real program. The C++ tests of this folder are listed in ../CMakeLists.txt.
# Debian's Python has aiosmtpd, which ../customers/shared_shop.py needs.
if(TARGET usher)
  set(helpers ${CMAKE_SOURCE_DIR}/tests/compat:${CMAKE_SOURCE_DIR}/tests/customers)
  foreach(name changes date_and_venue held_seats imports pictures pinned_version productions selling
               storefront takedown)
    add_test(NAME shows_${name}
             COMMAND /usr/bin/python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/${name}_test.py -v)
    set_tests_properties(shows_${name} PROPERTIES TIMEOUT 300
                         ENVIRONMENT "USHER_BIN=$<TARGET_FILE:usher>;PYTHONPATH=${helpers}")
  endforeach()
  add_dependencies(shows_tests usher)
endif()

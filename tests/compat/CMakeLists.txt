# This program against what the released ones stored and offered. record.py adds a release.
find_package(Python3 COMPONENTS Interpreter)
if(Python3_FOUND AND TARGET usher AND NOT USHER_ASAN)
  add_custom_target(compat_tests DEPENDS usher usher_other_clock)
  foreach(name upgrade market inputs)
    add_test(NAME compat_${name}
             COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/${name}_test.py -v)
    set_tests_properties(compat_${name} PROPERTIES TIMEOUT 300 SKIP_RETURN_CODE 77 ENVIRONMENT
      "USHER_BIN=$<TARGET_FILE:usher>;USHER_OTHER_CLOCK=$<TARGET_FILE:usher_other_clock>")
  endforeach()
endif()

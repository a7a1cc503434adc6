# This program against what the released ones stored and offered. record.py adds a release.
find_package(Python3 COMPONENTS Interpreter)
if(Python3_FOUND AND TARGET usher AND NOT USHER_ASAN)
  add_custom_target(compat_tests DEPENDS usher usher_other_clock)
  foreach(name upgrade market opening inputs)
    add_test(NAME compat_${name}
             COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/${name}_test.py -v)
    set_tests_properties(compat_${name} PROPERTIES TIMEOUT 300 SKIP_RETURN_CODE 77 ENVIRONMENT
      "USHER_BIN=$<TARGET_FILE:usher>;USHER_OTHER_CLOCK=$<TARGET_FILE:usher_other_clock>")
  endforeach()
  add_test(NAME compat_last_release
           COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/market_test.py -v Mixed)
  set_tests_properties(compat_last_release PROPERTIES TIMEOUT 300 SKIP_RETURN_CODE 77 ENVIRONMENT
    "USHER_BIN=$<TARGET_FILE:usher>;USHER_OTHER_CLOCK=$<TARGET_FILE:usher_other_clock>")
  if(NOT USHER_TSAN)
    foreach(class Files Blog)
      string(TOLOWER compat_${class} name)
      add_test(NAME ${name} COMMAND ${Python3_EXECUTABLE} -B
                                    ${CMAKE_CURRENT_SOURCE_DIR}/library_test.py ${class})
      set_tests_properties(${name} PROPERTIES TIMEOUT 900 ENVIRONMENT
        "USHER_BUILD=${CMAKE_BINARY_DIR};CXX=${CMAKE_CXX_COMPILER}")
    endforeach()
    set_tests_properties(compat_blog PROPERTIES LABELS long COST 130)
  endif()
endif()

# Codes, check-in, resale and takedown, against the real program.
find_package(Python3 COMPONENTS Interpreter)
if(Python3_FOUND AND TARGET usher)
  add_custom_target(admission_tests DEPENDS usher)
  add_test(NAME admission
           COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/admission_test.py -v)
  set_tests_properties(admission PROPERTIES TIMEOUT 300 ENVIRONMENT
    "USHER_BIN=$<TARGET_FILE:usher>;PYTHONPATH=${CMAKE_SOURCE_DIR}/tests/compat")
endif()

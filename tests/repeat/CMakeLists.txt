# The runner behind `./dev test --repeat`, on tests that are made up.
find_package(Python3 COMPONENTS Interpreter)
if(Python3_FOUND)
  add_test(NAME repeat COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/run_test.py
                               $<TARGET_FILE:cli_tests>)
  set_tests_properties(repeat PROPERTIES TIMEOUT 120)
endif()

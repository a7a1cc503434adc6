# The manual: page sizes and links, and the commands in its examples.
find_package(Python3 COMPONENTS Interpreter)
if(NOT Python3_FOUND)
  return()
endif()

add_test(NAME docs_pages COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/pages_test.py)
set_tests_properties(docs_pages PROPERTIES TIMEOUT 60)

if(TARGET usher)
  add_custom_target(docs_tests DEPENDS usher)  # for ./dev test docs
  add_test(NAME docs_commands
           COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_SOURCE_DIR}/commands_test.py $<TARGET_FILE:usher>)
  set_tests_properties(docs_commands PROPERTIES TIMEOUT 900 SKIP_RETURN_CODE 77)
endif()

# Shows through the real program. The C++ tests of this folder are listed in ../CMakeLists.txt.
find_package(Python3 COMPONENTS Interpreter)
if(Python3_FOUND AND TARGET usher)
  foreach(name imports selling)
    add_test(NAME shows_${name}
             COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/${name}_test.py -v)
    set_tests_properties(shows_${name} PROPERTIES TIMEOUT 300
                         ENVIRONMENT "USHER_BIN=$<TARGET_FILE:usher>")
  endforeach()
  add_dependencies(shows_tests usher)
endif()

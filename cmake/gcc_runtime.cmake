# Usher is built with a newer C++ library than Debian's. So Clang must be told where that library is,
# and the installed program takes it along.

# usher_gcc_folder(VARIABLE FILE): the real folder of a file of the GCC in use, or else on the PATH.
function(usher_gcc_folder variable name)
  set(gcc g++)
  if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    set(gcc ${CMAKE_CXX_COMPILER})
  endif()
  execute_process(COMMAND ${gcc} -print-file-name=${name} OUTPUT_VARIABLE path
                  OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
  file(REAL_PATH ${path} path)
  cmake_path(GET path PARENT_PATH ${variable})
  return(PROPAGATE ${variable})
endfunction()

usher_gcc_folder(gcc_libraries libstdc++.so)
list(APPEND CMAKE_BUILD_RPATH ${gcc_libraries})
if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
  usher_gcc_folder(gcc_installation libgcc.a)
  add_compile_options(--gcc-install-dir=${gcc_installation})
  add_link_options(--gcc-install-dir=${gcc_installation})
endif()

# usher_install_with_gcc_runtime(PROGRAM): installs PROGRAM, and GCC's shared libraries to lib/usher,
# where PROGRAM and the Debian libraries that it loads then find them.
function(usher_install_with_gcc_runtime program)
  # If CMake rewrote the search path itself, it would pad the built program's path with empty entries,
  # which stand for the working directory.
  set(installed $ORIGIN/../lib/usher)
  set_target_properties(${program} PROPERTIES BUILD_WITH_INSTALL_RPATH ON
                                              INSTALL_RPATH "${installed};${gcc_libraries}")
  install(TARGETS ${program} RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR})
  install(CODE "
    cmake_path(APPEND CMAKE_INSTALL_PREFIX \"${CMAKE_INSTALL_BINDIR}\" ${program} OUTPUT_VARIABLE file)
    file(RPATH_SET FILE \"\$ENV{DESTDIR}\${file}\" NEW_RPATH [[${installed}]])")

  foreach(name IN ITEMS libstdc++.so.6 libgcc_s.so.1)
    file(REAL_PATH ${gcc_libraries}/${name} library)
    install(FILES ${library} DESTINATION lib/usher RENAME ${name})
    install(CODE "
      execute_process(COMMAND \"${CMAKE_STRIP}\" --strip-unneeded
                              \"\$ENV{DESTDIR}\${CMAKE_INSTALL_PREFIX}/lib/usher/${name}\"
                      COMMAND_ERROR_IS_FATAL ANY)")
  endforeach()
endfunction()

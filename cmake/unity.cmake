# usher_unity(TARGET [AT_A_TIME n] [APART files...]): in a release, its files are compiled ten (n) at
# a time, so that the headers and templates which they share are compiled once (docs/decisions/0041).
# What one of them keeps to itself must have a name that the others don't use; a test's file has a
# namespace of its own for that. APART: files that are compiled alone all the same.
function(usher_unity target)
  cmake_parse_arguments(arg "" "AT_A_TIME" "APART" ${ARGN})
  if(NOT USHER_UNITY OR NOT CMAKE_BUILD_TYPE STREQUAL "Release")
    return()
  endif()
  if(NOT arg_AT_A_TIME)
    set(arg_AT_A_TIME 10)
  endif()
  set_target_properties(${target} PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE ${arg_AT_A_TIME})
  if(arg_APART)
    set_source_files_properties(${arg_APART} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
  endif()
  if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    # It takes every file that is included for a header.
    target_compile_options(${target} PRIVATE -Wno-subobject-linkage)
  endif()
endfunction()

# usher_optimise(LEVEL TARGET...): a release compiles these with -O1 or -Og, which is quicker than -O2.
function(usher_optimise level)
  if(USHER_ASAN)
    set(level -Og)
  endif()
  foreach(target IN LISTS ARGN)
    target_compile_options(${target} PRIVATE $<$<CONFIG:Release>:${level}>)
  endforeach()
endfunction()

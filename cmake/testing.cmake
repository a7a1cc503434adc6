# Building test programs, and registering tests with ctest. Exit status 77 means skipped
# (tests/support/main.cpp). Tests with the label `check` need no product code and run in `./dev check`.
# Those with the label `long` run only in `./dev test --long`.

set(tested_usher ${PROJECT_BINARY_DIR}/tested/usher)  # see copy_servers.cmake

set(python_helpers support compat customers office)
list(TRANSFORM python_helpers PREPEND ${PROJECT_SOURCE_DIR}/tests/)
list(JOIN python_helpers : python_helpers)
set(test_environment
    USHER_BIN=${tested_usher} USHER_BUILD=${PROJECT_BINARY_DIR} USHER_GO=${USHER_GO}
    USHER_OTHER_CLOCK=${PROJECT_BINARY_DIR}/tests/integration/libusher_other_clock.so
    CXX=${CMAKE_CXX_COMPILER} PYTHONPATH=${python_helpers})
if(USHER_ASAN)
  list(APPEND test_environment USHER_TEST_SANITIZED=1)
endif()

# usher_add_test(NAME EXECUTABLE TIMEOUT seconds [BUSY] [COST seconds] [LABEL label] [SPLIT_AT n...]
#                [FILES patterns...] [ENV NAME=value...] [ARGS args...])
# TIMEOUT only detects a hang. Several tests share a processor, so make it at least ten times the
# test's CPU time.
# BUSY: the test keeps a processor busy, so fewer others run beside it.
# COST: ctest starts the costliest tests first, so that none is left running alone at the end.
# FILES: runs the doctest cases of each PATTERN_test.cpp, and fails if there are none.
# SPLIT_AT: a suite that mostly waits runs as NAME_1, NAME_2, ... in parallel. Each n is the number
# of the test case that starts a new part; the last part takes all remaining cases.
function(usher_add_test name executable)
  cmake_parse_arguments(arg "BUSY" "TIMEOUT;COST;LABEL" "SPLIT_AT;FILES;ENV;ARGS" ${ARGN})
  if(USHER_ASAN)
    math(EXPR arg_TIMEOUT "5 * ${arg_TIMEOUT}")  # under the sanitizers all takes several times as long
  endif()
  set(properties TIMEOUT ${arg_TIMEOUT} SKIP_RETURN_CODE 77)
  if(arg_BUSY)
    list(APPEND properties PROCESSORS 2)
  endif()
  if(arg_COST)
    list(APPEND properties COST ${arg_COST})
  endif()
  if(NOT arg_LABEL STREQUAL "check")
    list(APPEND properties FIXTURES_REQUIRED servers)
  endif()
  if(arg_FILES)
    list(TRANSFORM arg_FILES REPLACE ".+" "*/\\0_test.cpp")
    set_property(TARGET ${executable} APPEND PROPERTY USHER_SELECTED_FILES ${arg_FILES})
    list(JOIN arg_FILES , files)
    list(APPEND arg_ARGS --source-file=${files})
    list(APPEND properties FAIL_REGULAR_EXPRESSION "test cases: +0 ")
  endif()
  list(APPEND test_environment ${arg_ENV})

  set(first 1)
  set(part 0)
  foreach(next IN LISTS arg_SPLIT_AT ITEMS end)
    set(test ${name})
    set(range "")
    if(arg_SPLIT_AT)
      math(EXPR part "${part} + 1")
      set(test ${name}_${part})
      set(range --first=${first})
    endif()
    if(NOT next STREQUAL "end")
      math(EXPR last "${next} - 1")
      list(APPEND range --last=${last})
    endif()
    add_test(NAME ${test} COMMAND ${executable} ${arg_ARGS} ${range})
    set_tests_properties(${test} PROPERTIES ${properties} LABELS "${arg_LABEL}"
                         ENVIRONMENT "${test_environment}")
    set(first ${next})
  endforeach()
endfunction()

# usher_add_remaining_tests(NAME EXECUTABLE ...): the cases in the files that no earlier FILES has
# selected. This makes sure that a new file runs.
function(usher_add_remaining_tests name executable)
  get_property(selected TARGET ${executable} PROPERTY USHER_SELECTED_FILES)
  list(JOIN selected , selected)
  usher_add_test(${name} ${executable} ARGS --source-file-exclude=${selected} ${ARGN})
endfunction()

# usher_python_test(NAME SCRIPT TIMEOUT seconds ...): a script of the current folder.
function(usher_python_test name script)
  if(PYTHON3)
    usher_add_test(${name} ${PYTHON3} ARGS -B ${CMAKE_CURRENT_SOURCE_DIR}/${script} ${ARGN})
  else()
    usher_skipped_test(${name} "python3 is missing")
  endif()
endfunction()

# usher_skipped_test(NAME REASON): stands in for tests that cannot be built here.
function(usher_skipped_test name reason)
  add_test(NAME ${name} COMMAND sh -c "echo \"skipped: $0\" && exit 77" "${reason}")
  set_tests_properties(${name} PROPERTIES SKIP_RETURN_CODE 77)
endfunction()

# usher_one_unit(TARGET [APART files...]): each unit pays for the same headers and templates again.
function(usher_one_unit target)
  usher_unity(${target} AT_A_TIME 100 ${ARGN})
endfunction()

# usher_test_program(NAME SOURCES files... LINK libraries... [APART files...]): a doctest program.
# APART: the files that define something outside their own namespace.
function(usher_test_program name)
  cmake_parse_arguments(arg "" "" "SOURCES;LINK;APART" ${ARGN})
  add_executable(${name} ${arg_SOURCES})
  target_link_libraries(${name} PRIVATE usher_test_main ${arg_LINK})
  usher_one_unit(${name} APART ${arg_APART})
endfunction()

# usher_for_long_tests(TARGET...): a release builds these only for `./dev test --long`, or by name.
add_custom_target(long_tests)
function(usher_for_long_tests)
  add_dependencies(long_tests ${ARGN})
  if(CMAKE_BUILD_TYPE STREQUAL "Release")
    set_target_properties(${ARGN} PROPERTIES EXCLUDE_FROM_ALL ON)
  endif()
endfunction()

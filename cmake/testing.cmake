# Registering tests with ctest. Exit status 77 means skipped (tests/support/main.cpp). Tests with
# the label `long` run only in `./dev test --long`.

# usher_add_test(NAME EXECUTABLE TIMEOUT seconds [COST seconds] [SPLIT_AT n...] [ARGS args...])
# SPLIT_AT: a suite that mostly waits runs as NAME_1, NAME_2, ... in parallel. Each n is the number
# of the test case that starts a new part; the last part takes all remaining cases.
# COST: ctest starts the costliest tests first, so that none is left running alone at the end.
function(usher_add_test name executable)
  cmake_parse_arguments(arg "" "TIMEOUT;COST" "SPLIT_AT;ARGS" ${ARGN})
  if(USHER_ASAN)
    math(EXPR arg_TIMEOUT "5 * ${arg_TIMEOUT}")  # under the sanitizers all takes several times as long
  endif()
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
    set_tests_properties(${test} PROPERTIES TIMEOUT ${arg_TIMEOUT} SKIP_RETURN_CODE 77)
    if(arg_COST)
      set_tests_properties(${test} PROPERTIES COST ${arg_COST})
    endif()
    set(first ${next})
  endforeach()
endfunction()

# usher_skipped_test(NAME REASON): stands in for tests that cannot be built here.
function(usher_skipped_test name reason)
  add_test(NAME ${name} COMMAND sh -c "echo \"skipped: $0\" && exit 77" "${reason}")
  set_tests_properties(${name} PROPERTIES SKIP_RETURN_CODE 77)
endfunction()

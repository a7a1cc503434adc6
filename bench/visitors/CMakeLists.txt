# The visitors of bench/on_sale.
file(GLOB sources CONFIGURE_DEPENDS *.go)
set(program ${PROJECT_BINARY_DIR}/bench/usher-visitors)
add_custom_command(OUTPUT ${program} COMMAND ${CMAKE_COMMAND} ${run_go} build -trimpath -o ${program} .
  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR} DEPENDS ${sources} JOB_POOL usher_go VERBATIM)
add_custom_target(usher_visitors ALL DEPENDS ${program})
usher_add_test(bench_visitors ${CMAKE_COMMAND} TIMEOUT 300 LABEL long ARGS ${run_go} test -trimpath -vet=off .)
set_tests_properties(bench_visitors PROPERTIES WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})

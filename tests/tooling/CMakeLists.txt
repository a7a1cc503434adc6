# Installing, use from another CMake project, the linters and the reporting of skipped tests.
if(USHER_ASAN)
  add_executable(tooling_sanitizer_fixture sanitizer_fixture.cpp)
  target_link_libraries(tooling_sanitizer_fixture PRIVATE usher_flags Threads::Threads)
  usher_optimise(-Og tooling_sanitizer_fixture)
  usher_add_test(tooling_sanitizers ${CMAKE_CURRENT_SOURCE_DIR}/sanitizer_test.sh TIMEOUT 30
                 ARGS $<TARGET_FILE:tooling_sanitizer_fixture>)
endif()

if(USHER_ASAN OR USHER_TSAN)
  return()
endif()

usher_test_program(tooling_skip_fixture SOURCES skip_fixture.cpp)

# tooling_test(NAME SCRIPT CLASS TIMEOUT): one unittest class.
function(tooling_test name script class timeout)
  usher_python_test(tooling_${name} ${script} TIMEOUT ${timeout} ARGS ${class})
endfunction()

add_custom_target(tooling DEPENDS usher)  # for ./dev test tooling
tooling_test(installed install_test.py Installed 120)
tooling_test(manual install_test.py Manual 60)
tooling_test(fetch_content_configure install_test.py FetchContentConfigure 300)
tooling_test(fetch_content install_test.py FetchContent 3600)
tooling_test(lint lint_test.py Lint 300)
tooling_test(scripts scripts_test.py Scripts 60)
tooling_test(toolchain toolchain_test.py Toolchain 60)
tooling_test(resume resume_test.py Resume 120)
tooling_test(run run_test.py Run 180)
set_tests_properties(tooling_fetch_content PROPERTIES LABELS long COST 300)

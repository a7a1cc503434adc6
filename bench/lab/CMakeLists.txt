# The lab: concurrency strategies side by side on the unchanged domain (docs/lab/README.md). A file in
# strategies/, actors/ or workloads/ is found and registers itself; nothing here has to know it.
set(here ${CMAKE_CURRENT_SOURCE_DIR})
file(GLOB lab_sources CONFIGURE_DEPENDS ${here}/*.cpp ${here}/strategies/*.cpp ${here}/workloads/*.cpp)
file(GLOB actor_sources CONFIGURE_DEPENDS ${here}/actors/*.cpp)
# What a trace says of its program.
set(commit ${CMAKE_CURRENT_BINARY_DIR}/commit.cpp)
add_custom_target(usher_lab_commit BYPRODUCTS ${commit}
                  COMMAND ${CMAKE_COMMAND} -D SOURCE=${CMAKE_SOURCE_DIR} -D OUT=${commit} -P
                          ${here}/commit.cmake)
# Of histories that say no versions the tests' checker judges.
add_library(usher_lab OBJECT ${lab_sources} ${commit}
            ${CMAKE_SOURCE_DIR}/tests/integration/linearizability.cpp)
add_dependencies(usher_lab usher_lab_commit)
target_link_libraries(usher_lab PUBLIC usher_flags usher_domain dep_caf dep_json dep_cli
                                       Threads::Threads)
if(NOT USHER_TSAN)  # Debian's CAF is not instrumented: each of its messages would look like a race
  target_sources(usher_lab PRIVATE ${actor_sources})
  target_link_libraries(usher_lab PUBLIC usher_actors)
endif()
add_executable(usher-lab)
target_link_libraries(usher-lab PRIVATE usher_lab)
if(NOT USHER_ASAN AND NOT USHER_TSAN)
  # The server's allocator, as the server links it; --allocator glibc runs the other program.
  target_link_options(usher-lab PRIVATE -Wl,--no-as-needed)
  target_link_libraries(usher-lab PRIVATE dep_malloc)
  add_executable(usher-lab-glibc)
  target_link_libraries(usher-lab-glibc PRIVATE usher_lab)
  add_dependencies(usher-lab usher-lab-glibc)
endif()
add_test(NAME lab_self_test COMMAND usher-lab self-test)
set_tests_properties(lab_self_test PROPERTIES TIMEOUT 240 LABELS long ENVIRONMENT
                     TSAN_OPTIONS=halt_on_error=1)

find_program(ERL erl)
find_program(ERLC erlc)
if(ERL AND ERLC)
  add_subdirectory(erlang)
  target_link_libraries(usher_lab PRIVATE usher_lab_erlang)
else()
  message(STATUS "no Erlang: the lab is built without it (deploy/packages.txt, [lab])")
endif()

if(NOT USHER_TSAN)
  add_subdirectory(on_sale)
endif()

if(USHER_TESTS)
  add_subdirectory(${PROJECT_SOURCE_DIR}/tests/lab ${PROJECT_BINARY_DIR}/tests/lab)
endif()

if(PYTHON3)
  add_test(NAME lab_smoke COMMAND ${PYTHON3} ${here}/smoke
           $<TARGET_FILE:usher-lab> $<TARGET_FILE:usher>)
  set_tests_properties(lab_smoke PROPERTIES TIMEOUT 240 PROCESSORS 4 LABELS long)
endif()

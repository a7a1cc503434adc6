# The strategy `erlang` (docs/lab/erlang.md). A program gets it by linking usher_lab_erlang.
set(erlc ${ERLC} -Wall -Werror +warn_export_vars +warn_unused_import)
set(modules lab_frame lab_on_sale lab_router lab_rules lab_spin lab_ticket)
list(TRANSFORM modules REPLACE "(.+)" "${CMAKE_CURRENT_SOURCE_DIR}/\\1.erl" OUTPUT_VARIABLE sources)
list(TRANSFORM modules APPEND .beam OUTPUT_VARIABLE compiled)
add_custom_command(OUTPUT ${compiled} COMMAND ${erlc} ${sources} DEPENDS ${sources} VERBATIM)

# For a test of the checker: a copy of the rules that reserves a ticket even if it is not free.
add_custom_command(
  OUTPUT seeded/lab_rules.beam
  COMMAND ${CMAKE_COMMAND} -E make_directory seeded
  COMMAND sed "s/free}, {reserve\\(.*\\) ->/Hold}, {reserve\\1 when Hold =\\/= none ->/"
          ${CMAKE_CURRENT_SOURCE_DIR}/lab_rules.erl > seeded/lab_rules.erl
  COMMAND ${erlc} -o seeded seeded/lab_rules.erl
  DEPENDS lab_rules.erl
  VERBATIM)
add_custom_target(usher_lab_erlang_modules DEPENDS ${compiled} seeded/lab_rules.beam)

# Tells a program where Erlang and the modules are.
add_library(usher_lab_erlang_vm INTERFACE)
target_compile_definitions(usher_lab_erlang_vm INTERFACE USHER_ERL="${ERL}"
                           USHER_ERLANG_MODULES="${CMAKE_CURRENT_BINARY_DIR}")
add_dependencies(usher_lab_erlang_vm usher_lab_erlang_modules)

add_library(usher_lab_erlang INTERFACE)
target_sources(usher_lab_erlang INTERFACE erlang_tickets.cpp frame.cpp virtual_machine.cpp)
target_link_libraries(usher_lab_erlang INTERFACE usher_lab_erlang_vm)

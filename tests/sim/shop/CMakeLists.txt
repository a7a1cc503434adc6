# The simulation of the whole shop: docs/internals/testing.md.

# The rules of sales and tickets with the seeded bugs in them. This unit defines all that their
# objects in usher_domain do, so the linker leaves those out.
file(GLOB rules CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/actors/market/domain/sales/*.cpp
     ${PROJECT_SOURCE_DIR}/actors/market/domain/tickets/*.cpp)
set(seeded_rules ${CMAKE_CURRENT_BINARY_DIR}/seeded_rules.cpp)
add_custom_command(
  OUTPUT ${seeded_rules}
  COMMAND ${CMAKE_COMMAND} "-DSOURCES=${rules}" -DOUTPUT=${seeded_rules} -P
          ${CMAKE_CURRENT_SOURCE_DIR}/seeded_bugs.cmake
  DEPENDS ${rules} seeded_bugs.cmake
  VERBATIM)
set_source_files_properties(${seeded_rules} PROPERTIES COMPILE_OPTIONS -w)

file(GLOB sources CONFIGURE_DEPENDS *.cpp)
add_executable(shop_sim_tests ${sources} ${seeded_rules} $<TARGET_OBJECTS:usher_test_main>)
target_link_libraries(shop_sim_tests PRIVATE usher_moving_cluster dep_doctest)
if(NOT USHER_ASAN)
  target_compile_options(shop_sim_tests PRIVATE $<$<CONFIG:Release>:-Og>)
endif()
usher_unity(shop_sim_tests AT_A_TIME 40 APART ${seeded_rules} shop_sim_test.cpp)
in_the_background(shop_sim)

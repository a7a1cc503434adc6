# The simulation of the whole shop: docs/internals/testing.md.

# The rules of sales and tickets with the seeded bugs in them. This unit defines all that their
# objects in usher_domain do, so the linker leaves those out.
set(folders invoices ledger sales admission tickets)
list(TRANSFORM folders REPLACE ".+" "${PROJECT_SOURCE_DIR}/actors/market/domain/\\0/*.cpp")
file(GLOB rules CONFIGURE_DEPENDS ${folders})
seeded_copy(seeded_rules seeded_bugs.cmake ${rules})
# Likewise the use cases of baskets, which are one unit of usher_actors.
file(GLOB use_cases CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/actors/market/baskets/*.cpp)
seeded_copy(seeded_baskets seeded_basket_bugs.cmake ${use_cases}
            ${PROJECT_SOURCE_DIR}/actors/market/sales/parts.cpp)

file(GLOB sources CONFIGURE_DEPENDS *.cpp)
usher_test_program(shop_sim_tests SOURCES ${sources} ${seeded_rules} ${seeded_baskets}
                   LINK usher_simulation
                   APART shop_sim_test.cpp)
add_subdirectory(theatre)
usher_optimise(-Og shop_sim_tests)
set(bugs "each bug*")
usher_add_test(shop_sim shop_sim_tests TIMEOUT 3600 BUSY COST 1000 ARGS --test-case-exclude=${bugs})
usher_add_test(shop_sim_seeded_bugs shop_sim_tests TIMEOUT 3600 BUSY COST 1000 LABEL long
               ARGS --test-case=${bugs})

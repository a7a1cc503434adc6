# The theatre's patrons and their judge, which are a part of the simulation of the whole shop.
file(GLOB sources CONFIGURE_DEPENDS *.cpp)
target_sources(shop_sim_tests PRIVATE ${sources})

# Schedules of the simulated node, and of races (docs/lab/explore.md, docs/lab/workbook.md).
add_library(usher_explore STATIC diagram.cpp schedule.cpp script_file.cpp shrink.cpp subject.cpp)
target_link_libraries(usher_explore PUBLIC usher_flags dep_expected)
usher_unity(usher_explore)

# Each in races/, and without its defect in races/right/. They register themselves.
set(races)
foreach(race aba.cpp deadlock.cpp double_expiry.cpp double_refund.cpp lost_update.cpp lost_wakeup.cpp
             priority_inversion.cpp read_skew.cpp refund_resale.cpp skipped_lock.cpp stale_lease.cpp
             torn_read.cpp write_skew.cpp)
  list(APPEND races races/${race} races/right/${race})
endforeach()
add_library(usher_races OBJECT stage.cpp ${races})
target_link_libraries(usher_races PUBLIC usher_explore)
# They are small, so most of their compile time goes to this header.
target_precompile_headers(usher_races PRIVATE stage.hpp)
target_compile_options(usher_races PRIVATE ${compiled_quickly})

add_library(usher_explore_slot STATIC slot/crowd.cpp slot/hall.cpp slot/mutations.cpp slot/sale.cpp)
target_link_libraries(usher_explore_slot PUBLIC usher_simulation)
target_compile_options(usher_explore_slot PRIVATE ${compiled_quickly})
usher_unity(usher_explore_slot)

add_executable(usher-explore main.cpp node.cpp $<TARGET_OBJECTS:usher_races>)
target_link_libraries(usher-explore PRIVATE usher_explore usher_explore_slot dep_cli)
if(PYTHON3)
  add_test(NAME explore_command
           COMMAND ${PYTHON3} ${CMAKE_CURRENT_SOURCE_DIR}/command_test.py $<TARGET_FILE:usher-explore>)
  set_tests_properties(explore_command PROPERTIES TIMEOUT 360)
  # `./dev test explore` builds the targets whose names begin with the folder's.
  add_custom_target(explore_command DEPENDS usher-explore)
endif()

# No actor is linked: it is built in seconds.
add_executable(explore_tests explore_test.cpp $<TARGET_OBJECTS:usher_races>
               $<TARGET_OBJECTS:usher_test_main>)
target_link_libraries(explore_tests PRIVATE usher_explore dep_doctest)
add_test(NAME explore COMMAND explore_tests)
set_tests_properties(explore PROPERTIES TIMEOUT 360 LABELS long)

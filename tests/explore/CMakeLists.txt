# Schedules of the simulated node, and of races (docs/lab/explore.md, docs/lab/workbook.md).
add_library(usher_explore STATIC diagram.cpp schedule.cpp script_file.cpp shrink.cpp subject.cpp)
target_link_libraries(usher_explore PUBLIC usher_flags dep_expected)
usher_one_unit(usher_explore)
usher_optimise(-O1 usher_explore)

# Each in races/, and without its defect in races/right/. They register themselves.
set(races)
foreach(race aba.cpp deadlock.cpp double_expiry.cpp double_refund.cpp lost_update.cpp lost_wakeup.cpp
             priority_inversion.cpp read_skew.cpp refund_resale.cpp skipped_lock.cpp stale_lease.cpp
             torn_read.cpp write_skew.cpp)
  list(APPEND races races/${race} races/right/${race})
endforeach()
add_library(usher_races OBJECT stage.cpp ${races})
target_link_libraries(usher_races PUBLIC usher_explore)
usher_one_unit(usher_races)

add_executable(usher-explore slot/crowd.cpp slot/hall.cpp slot/mutations.cpp slot/sale.cpp node.cpp
               main.cpp)
target_link_libraries(usher-explore PRIVATE usher_races usher_simulation dep_cli)
usher_one_unit(usher-explore APART main.cpp)
usher_python_test(explore_command command_test.py TIMEOUT 360 BUSY ARGS $<TARGET_FILE:usher-explore>)
# `./dev test explore` builds the targets whose names begin with the folder's.
add_custom_target(explore_command DEPENDS usher-explore)

# No actor is linked: it is built in seconds.
usher_test_program(explore_tests SOURCES explore_test.cpp LINK usher_races)
usher_for_long_tests(explore_tests)
usher_add_test(explore explore_tests TIMEOUT 360 BUSY LABEL long)

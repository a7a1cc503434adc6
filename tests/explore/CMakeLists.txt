# Schedules of the simulated node, and of races (docs/lab/explore.md, docs/lab/workbook.md).
add_library(usher_explore STATIC diagram.cpp network.cpp schedule.cpp script_file.cpp shrink.cpp
            stage.cpp subject.cpp)
target_link_libraries(usher_explore PUBLIC usher_flags)
usher_one_unit(usher_explore)
usher_optimise(-O1 usher_explore)

# Each in races/, and without its defect in races/right/. They register themselves.
set(races)
foreach(race aba.cpp deadlock.cpp double_expiry.cpp double_refund.cpp exchange.cpp lost_update.cpp
             lost_wakeup.cpp priority_inversion.cpp read_skew.cpp refund_resale.cpp skipped_lock.cpp
             stale_lease.cpp torn_read.cpp write_skew.cpp)
  list(APPEND races races/${race} races/right/${race})
endforeach()
add_library(usher_races OBJECT ${races})
target_link_libraries(usher_races PUBLIC usher_explore)
usher_one_unit(usher_races)

# The command line of both programs. CLI11 is a header in /usr/include.
add_library(usher_explore_main OBJECT main.cpp)
target_link_libraries(usher_explore_main PUBLIC usher_flags)

add_executable(usher-workbook without_node.cpp)
target_link_libraries(usher-workbook PRIVATE usher_explore_main usher_races)
if(USHER_WORKBOOK)
  return()
endif()

add_executable(usher-explore slot/crowd.cpp slot/hall.cpp slot/mutations.cpp slot/sale.cpp node.cpp)
target_link_libraries(usher-explore PRIVATE usher_explore_main usher_races usher_simulation)
usher_one_unit(usher-explore)
usher_python_test(explore_command command_test.py TIMEOUT 360 BUSY ARGS $<TARGET_FILE:usher-explore>)
usher_python_test(explore_workbook workbook_test.py TIMEOUT 120 BUSY
                  ARGS $<TARGET_FILE:usher-workbook>)
# `./dev test explore` builds the targets whose names begin with the folder's.
add_custom_target(explore_command DEPENDS usher-explore usher-workbook)

# No actor is linked: it is built in seconds.
usher_test_program(explore_tests SOURCES explore_test.cpp LINK usher_races)
usher_for_long_tests(explore_tests)
usher_add_test(explore explore_tests TIMEOUT 360 BUSY LABEL long)

# Read by find_package(usher). Needs the [build] packages of Usher's deploy/packages.txt.
if(TARGET usher::usher)
  return()
endif()
if(NOT TARGET dep_caf)
  include(${CMAKE_CURRENT_LIST_DIR}/dependencies.cmake)
endif()
include(${CMAKE_CURRENT_LIST_DIR}/usher-targets.cmake)
include(${CMAKE_CURRENT_LIST_DIR}/application.cmake)

# The names that an application inside Usher's source tree uses, so that it can move out unchanged.
include(${CMAKE_CURRENT_LIST_DIR}/unity.cmake)
add_library(usher_service ALIAS usher::service)

get_filename_component(usher_RAFT_LIBRARY ${CMAKE_CURRENT_LIST_DIR}/../../usher/libusher_raft.so
                       ABSOLUTE)
if(EXISTS ${usher_RAFT_LIBRARY})
  set_property(GLOBAL PROPERTY USHER_RAFT_LIBRARY ${usher_RAFT_LIBRARY})
endif()

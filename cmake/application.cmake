# Functions for an application's CMake project, after find_package(usher) or FetchContent.

# usher_enable_cluster(TARGET): copies the Raft library beside the executable TARGET, where a node
# with peers looks for it. A single node does not need it.
function(usher_enable_cluster target)
  get_property(library GLOBAL PROPERTY USHER_RAFT_LIBRARY)
  if(NOT library)
    message(WARNING "${target} can only run as a single node: Usher was built without Go and "
                    "etcd/raft. Run `./dev unpack-cluster` in Usher's source tree and set "
                    "USHER_GO to the resulting build/go.")
    return()
  endif()
  if(TARGET usher_raft)
    add_dependencies(${target} usher_raft)
  endif()
  set_property(TARGET ${target} APPEND PROPERTY LINK_DEPENDS ${library})
  add_custom_command(
    TARGET ${target} POST_BUILD
    COMMAND ${CMAKE_COMMAND} -E copy_if_different ${library} $<TARGET_FILE_DIR:${target}>
    VERBATIM)
endfunction()

# The runtime as a library for other projects. An application links usher::usher; each layer below
# it is also available as usher::NAME. The shop's libraries are not exported.
include(${CMAKE_CURRENT_LIST_DIR}/application.cmake)

add_library(usher_usher INTERFACE)
target_link_libraries(usher_usher INTERFACE usher_service)

# Adds TARGET and the layers that it links to `exported`.
function(usher_export target)
  if(target IN_LIST exported)
    return()
  endif()
  list(APPEND exported ${target})
  string(REGEX REPLACE "^usher_" "" name ${target})
  set_target_properties(${target} PROPERTIES EXPORT_NAME ${name})
  add_library(usher::${name} ALIAS ${target})
  get_target_property(linked ${target} INTERFACE_LINK_LIBRARIES)
  string(REGEX MATCHALL "usher_[a-z_]+" layers "${linked}")
  foreach(layer IN LISTS layers)
    usher_export(${layer})
  endforeach()
  set(exported ${exported} PARENT_SCOPE)
endfunction()
set(exported "")
usher_export(usher_usher)

if(NOT PROJECT_IS_TOP_LEVEL)
  return()
endif()

include(GNUInstallDirs)
include(CMakePackageConfigHelpers)
set(package_folder lib/cmake/usher)
install(TARGETS ${exported} EXPORT usher-targets
        ARCHIVE DESTINATION lib/usher COMPONENT development
        INCLUDES DESTINATION ${CMAKE_INSTALL_INCLUDEDIR}/usher)
install(EXPORT usher-targets NAMESPACE usher:: DESTINATION ${package_folder} COMPONENT development)
set(include_folder ${CMAKE_INSTALL_INCLUDEDIR}/usher)
if(NOT IS_ABSOLUTE ${include_folder})
  string(PREPEND include_folder "\${CMAKE_INSTALL_PREFIX}/")  # known only when installing
endif()
install(CODE "set(usher_source \"${PROJECT_SOURCE_DIR}\")"
        CODE "set(usher_include_folder \"${include_folder}\")"
        SCRIPT ${CMAKE_CURRENT_LIST_DIR}/headers.cmake
        COMPONENT development)
write_basic_package_version_file(usher-config-version.cmake COMPATIBILITY SameMajorVersion)
install(FILES cmake/usher-config.cmake ${PROJECT_BINARY_DIR}/usher-config-version.cmake
              cmake/application.cmake cmake/dependencies.cmake cmake/unity.cmake
        DESTINATION ${package_folder} COMPONENT development)

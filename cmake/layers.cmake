# How the sources of a layer become a library, and how they are grouped and optimised
# (docs/decisions/0041-unity-builds.md).

# usher_layer(NAME [FOLDERS folders...] [FILES patterns...] LINK libraries...)
# FOLDERS takes the .cpp files directly in each folder, and FILES also searches subfolders. A file
# belongs to the first layer that names it.
function(usher_layer name)
  cmake_parse_arguments(arg "" "" "FOLDERS;FILES;LINK" ${ARGN})
  set(sources)
  foreach(folder IN LISTS arg_FOLDERS)
    file(GLOB found CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/${folder}/*.cpp)
    list(APPEND sources ${found})
  endforeach()
  foreach(pattern IN LISTS arg_FILES)
    file(GLOB_RECURSE found CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/${pattern})
    list(APPEND sources ${found})
  endforeach()
  list(REMOVE_ITEM sources ${usher_taken_sources})
  set(usher_taken_sources ${usher_taken_sources} ${sources} PARENT_SCOPE)
  add_library(${name} STATIC ${sources})
  target_link_libraries(${name} PUBLIC usher_flags ${arg_LINK})
endfunction()

# usher_units(TARGET NAME=REGEX...): in a unity build, the files whose paths match REGEX are compiled
# as one unit. The first match counts. A file is compiled alone if it matches none, or the name `apart`.
# The unit named `cold` is for code that no buyer waits for, and is compiled with -Og.
function(usher_units target)
  set_source_files_properties(
    ${CMAKE_CURRENT_BINARY_DIR}/CMakeFiles/${target}.dir/Unity/unity_cold_cxx.cxx
    PROPERTIES COMPILE_OPTIONS -Og)
  usher_unity(${target})
  set_target_properties(${target} PROPERTIES UNITY_BUILD_MODE GROUP)
  get_target_property(sources ${target} SOURCES)
  foreach(source IN LISTS sources)
    string(REPLACE "${PROJECT_SOURCE_DIR}/" "" path ${source})
    foreach(unit IN LISTS ARGN)
      string(REGEX MATCH "^([a-z_]+)=(.*)" unit "${unit}")
      set(name ${CMAKE_MATCH_1})
      if(path MATCHES "${CMAKE_MATCH_2}")
        if(NOT name STREQUAL "apart")
          set_source_files_properties(${source} PROPERTIES UNITY_GROUP ${name})
        endif()
        break()
      endif()
    endforeach()
  endforeach()
endfunction()

# usher_link_first(PROGRAM LAYER...): links the objects of these layers, except the cold units, before
# all libraries. The linker keeps the first copy of each template, which must be an optimised one.
function(usher_link_first program)
  foreach(layer IN LISTS ARGN)
    target_sources(${program} PRIVATE $<FILTER:$<TARGET_OBJECTS:usher_${layer}>,EXCLUDE,unity_cold_>)
  endforeach()
endfunction()

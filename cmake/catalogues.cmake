# Compiles the server's message catalogues into the program.
file(GLOB catalogue_files CONFIGURE_DEPENDS
     ${PROJECT_SOURCE_DIR}/actors/market/language/catalogues/*.json)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${catalogue_files})
set(catalogues "")
set(separator "")
foreach(catalogue IN LISTS catalogue_files)
  cmake_path(GET catalogue STEM language)
  file(READ ${catalogue} text)
  string(APPEND catalogues "${separator}\"${language}\": ${text}")
  set(separator ",")
endforeach()
file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/catalogues.cpp @ONLY CONTENT [[
#include "actors/market/language/catalogue.hpp"
const std::string_view usher::catalogues_json = R"catalogues({@catalogues@})catalogues";
]])
target_sources(usher_actors PRIVATE ${PROJECT_BINARY_DIR}/catalogues.cpp)

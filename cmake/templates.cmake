# Compiles the files that `usher init` writes into the program.
set(templates config/production.toml deploy/environment deploy/Caddyfile deploy/compose/shop.yml)
foreach(template IN LISTS templates)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/${template})
  cmake_path(GET template STEM stem)
  file(READ ${PROJECT_SOURCE_DIR}/${template} template_${stem})
endforeach()
file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/templates.cpp @ONLY CONTENT [[
#include "cli/setup/templates.hpp"
namespace usher::cli::templates {
const std::string_view settings = R"file(@template_production@)file";
const std::string_view environment = R"file(@template_environment@)file";
const std::string_view caddy_site = R"file(@template_Caddyfile@)file";
const std::string_view compose = R"file(@template_shop@)file";
}
]])
target_sources(usher_commands PRIVATE ${PROJECT_BINARY_DIR}/templates.cpp)

// The files that `usher init` starts from (cmake/templates.cmake).
#pragma once

#include <string_view>

namespace usher::cli::templates {

extern const std::string_view settings;     // config/production.toml
extern const std::string_view environment;  // deploy/environment
extern const std::string_view caddy_site;   // deploy/Caddyfile
extern const std::string_view compose;      // deploy/compose/shop.yml

}  // namespace usher::cli::templates

// docs/openapi.yaml, built in (cmake/api_description.cmake writes it into source files).
#pragma once

#include <string_view>

namespace usher::http {

extern const std::string_view openapi_yaml;

// The same as a page, and the page's Content-Security-Policy.
extern const std::string_view api_page_html;
extern const std::string_view api_page_policy;

// The names that each operation takes, generated from docs/openapi.yaml by write_api_page.
extern const std::string_view api_inputs_json;

}  // namespace usher::http

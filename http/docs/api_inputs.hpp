// The names that each operation takes, generated from docs/openapi.yaml by write_api_page.
#pragma once

#include <string_view>

namespace usher::http {

extern const std::string_view api_inputs_json;

}  // namespace usher::http

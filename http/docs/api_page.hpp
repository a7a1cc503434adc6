// What the build generates from docs/openapi.yaml.
#pragma once

#include <string>
#include <string_view>

namespace usher::http {

// The description as a page for people: one document without scripts or external resources.
struct ApiPage {
  std::string html;
  std::string content_security_policy;  // lets in the one style that it holds, and nothing else
};

// Throws YAML::Exception when the text is no OpenAPI description, which fails the build.
[[nodiscard]] ApiPage api_page(std::string_view description);

// The query parameters and body fields that docs/openapi.yaml gives each operation. The build
// compiles them into the server, which refuses all others (http/core/known_input.hpp).
//
// A JSON object with members such as
//
//   "PUT /api/shows/:": {"query": {"limit": true}, "body": {"title": true, "=id": true}}
//
// A field is an object of its own fields, or of its elements' fields. It is `true` if its content
// is not described by names. A name with `=` is read-only: a client may send it back, to no effect.
// Throws YAML::Exception if the text is not an OpenAPI description, which fails the build.
[[nodiscard]] std::string described_inputs(std::string_view description);

}  // namespace usher::http

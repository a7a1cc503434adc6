// Refuses the query parameters and body fields that docs/openapi.yaml does not give an operation,
// because its handler would ignore them.
#pragma once

#include <optional>
#include <string_view>

#include "http/front/json_body.hpp"
#include "http/front/json_value.hpp"
#include "http/front/message.hpp"

namespace usher::http {

class KnownInput {
 public:
  KnownInput() = default;  // takes anything
  // `pattern` is the router's. An operation that is not described takes anything.
  KnownInput(std::string_view method, std::string_view pattern);

  // Empty if all names are known. A body that is not JSON is left to the route. An operator may add
  // a `reason` to any request, for the audit log.
  [[nodiscard]] Complaints complaints_about(const Request& request, const BodyRules& rules,
                                            bool takes_reason) const;

 private:
  std::optional<JsonValue> described_;
};

}  // namespace usher::http

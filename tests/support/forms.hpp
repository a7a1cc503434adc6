// Reads JSON text with forms, as a route that takes them would.
#pragma once

#include <expected>
#include <string_view>
#include <utility>

#include "http/core/form.hpp"

namespace usher::test {

// It owns what its body refers to.
class SentBody {
 public:
  SentBody(std::string_view json, http::FieldShape shape, http::ValidationLimits limits = {},
           const http::BodyRules& rules = {})
      : shape_(std::move(shape)), limits_(limits), document_(parse_json(json, shape_, rules)) {}
  SentBody(const SentBody&) = delete;
  SentBody& operator=(const SentBody&) = delete;

  [[nodiscard]] const std::expected<http::JsonDocument, http::BodyError>& document() const {
    return document_;
  }
  [[nodiscard]] http::Body body() const { return {document_.value(), shape_, limits_}; }

 private:
  http::FieldShape shape_;
  http::ValidationLimits limits_;
  std::expected<http::JsonDocument, http::BodyError> document_;
};

// The JSON must be well-formed.
template <class T>
http::Validated<T> read_form(const http::Form<T>& form, std::string_view json,
                             const http::ValidationLimits& limits = {}) {
  return form.read(SentBody{json, http::takes(form), limits}.body());
}

}  // namespace usher::test

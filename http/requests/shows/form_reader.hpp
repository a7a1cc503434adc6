// Reads the fields of a JSON form, and collects a complaint for each that is wrong. A field that is
// absent leaves its value as it is.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "http/requests/shows/json_tree.hpp"
#include "http/requests/validation.hpp"

namespace usher::http {

// An empty body counts as {}.
[[nodiscard]] Validated<JsonNode> form_body(std::string_view json, ErrorCode code);

class FormReader {
 public:
  struct Field {
    std::string name;
    std::string label;  // begins a sentence
  };

  // The body must outlive the reader.
  FormReader(const JsonNode& body, ErrorCode code) : body_(body), code_(code) {}

  void complain(const Field& field, const std::string& cause);
  [[nodiscard]] static bool is_blank(const JsonNode& node);

  void read_line(const Field& field, std::size_t length_max, std::string& value,
                 bool is_required = true);
  void read_lines(const Field& field, std::size_t length_max, std::string& value,
                  bool is_required = false);
  void read_flag(const Field& field, const JsonNode* node, bool& value);
  // Zero if it is blank. Unlike a price, it may be less than the gateway can charge.
  void read_amount(const Field& field, ValidationLimits limits, Money& value);
  // nullopt if it is blank.
  std::optional<std::uint64_t> whole(const JsonNode& node, const Field& field, std::uint64_t min,
                                     std::uint64_t max);

  // nullopt if it is blank.
  template <class AnId>
  void read_id(const Field& field, std::optional<AnId>& id) {
    const JsonNode* node = body_.find(field.name);
    if (!node) return;
    id = AnId::parse(node->text);
    if (!id && !is_blank(*node)) complain(field, "must be an id of 24 hexadecimal digits");
  }

  template <class T>
  [[nodiscard]] Validated<T> finish(T value) {
    if (!complaints_.empty()) return tl::unexpected{std::move(complaints_)};
    return value;
  }

 protected:
  const JsonNode& body_;

 private:
  bool read_text(const Field& field, std::size_t length_max, std::string& value);
  void check_characters(const Field& field, std::string_view text, bool is_required);

  const ErrorCode code_;
  Complaints complaints_;
};

}  // namespace usher::http

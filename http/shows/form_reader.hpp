// Reads the fields of a JSON form, and collects a complaint for each that is wrong. A field that is
// absent leaves its value as it is.
#pragma once

#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "http/core/validation.hpp"
#include "http/front/json_value.hpp"

namespace usher::http {

class FormReader {
 public:
  static constexpr std::size_t text_bytes_max = 65'535;

  struct Field {
    std::string name;
    Phrase label;  // begins a sentence
  };

  // The body's document must outlive the reader.
  FormReader(const JsonValue& body, ErrorCode code) : body_(body), code_(code) {}

  // For an object within the body, such as "questions[0]". Its complaints go to this reader.
  [[nodiscard]] FormReader part(const JsonValue& object, std::string name);
  [[nodiscard]] const JsonValue& body() const { return body_; }

  void complain(const Field& field, const Phrase& cause);
  // Complains about each of these fields that is neither blank, false nor empty.
  void refuse_given(std::initializer_list<std::string_view> names, const Phrase& cause);
  [[nodiscard]] static bool is_blank(const JsonValue& node);

  void read_line(const Field& field, std::size_t length_max, std::string& value,
                 bool is_required = true);
  void read_lines(const Field& field, std::size_t length_max, std::string& value,
                  bool is_required = false);
  void read_flag(const Field& field, const std::optional<JsonValue>& node, bool& value);
  // Zero if it is blank. Unlike a price, it may be less than the gateway can charge.
  void read_amount(const Field& field, ValidationLimits limits, Money& value);
  // Empty if it is absent or wrong.
  [[nodiscard]] std::vector<JsonValue> objects(const Field& field, std::size_t count_max);
  // In the units of SalesTax::rate. nullopt if it is blank.
  std::optional<std::uint64_t> tax_rate(const JsonValue& node, const Field& field);
  // nullopt if it is blank.
  std::optional<std::uint64_t> whole(const JsonValue& node, const Field& field, std::uint64_t min,
                                     std::uint64_t max);

  // nullopt if it is blank.
  template <class AnId>
  void read_id(const Field& field, std::optional<AnId>& id) {
    const auto node = body_.find(field.name);
    if (!node) return;
    id = AnId::parse(node->text);
    if (!id && !is_blank(*node)) complain(field, phrase("must be an id of 24 hexadecimal digits"));
  }

  template <class T>
  [[nodiscard]] Validated<T> finish(T value) {
    if (!complaints_.empty()) return std::unexpected{std::move(complaints_)};
    return value;
  }

 protected:
  const JsonValue body_;

 private:
  bool read_text(const Field& field, std::size_t length_max, std::string& value);
  void check_characters(const Field& field, std::string_view text, bool is_required);

  const ErrorCode code_;
  Complaints complaints_;
  FormReader* whole_form_ = nullptr;  // of a part
  std::string name_;                  // likewise
};

}  // namespace usher::http

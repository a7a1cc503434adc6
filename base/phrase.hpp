// A message for people that is not in any language yet: an ID and its arguments.
//
//   phrase("Line {0}: {1}", line, phrase("the row is missing"))
//
// The ID is the English wording, in which {0} to {9} stand for the arguments. An argument is a
// whole number, a text that is copied as it is, or another phrase.
#pragma once

#include <concepts>
#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

namespace usher {

class Phrase {
 public:
  static constexpr std::size_t arguments_max = 10;
  static constexpr std::size_t depth_max = 8;  // of phrases inside each other
  static constexpr std::size_t text_bytes_max = std::size_t{1} << 20;

  // Gives the wording of an ID in some language, or nullopt if that language has none.
  using Wordings = std::function<std::optional<std::string_view>(std::string_view id)>;

  // An empty phrase says nothing.
  Phrase() = default;

  // The form in which a phrase is sent to another node. It begins with a zero byte, and bytes that
  // do not begin so give an empty phrase.
  [[nodiscard]] const std::string& bytes() const { return bytes_; }
  [[nodiscard]] static Phrase from_bytes(std::string_view bytes);

  [[nodiscard]] bool empty() const { return bytes_.empty(); }
  [[nodiscard]] std::string_view id() const;

  // nullopt if a wording is missing, also for an inner phrase, so that no text mixes languages.
  // The same if the phrase is empty, damaged or beyond the limits above.
  [[nodiscard]] std::optional<std::string> text(const Wordings& wordings) const;
  // Empty where text() gives nullopt.
  [[nodiscard]] std::string english() const;

 private:
  template <class... Arguments>
  friend Phrase phrase(const char* id, const Arguments&... arguments);

  void begin(std::string_view id);
  void add(std::string_view text);
  void add(const Phrase& inner);
  void add(std::integral auto number) { add(std::to_string(number)); }

  std::string bytes_;
};

// The ID must be a string literal, because a test collects the IDs from the source.
template <class... Arguments>
Phrase phrase(const char* id, const Arguments&... arguments) {
  static_assert(sizeof...(Arguments) <= Phrase::arguments_max);
  Phrase made;
  made.begin(id);
  (made.add(arguments), ...);
  return made;
}

}  // namespace usher

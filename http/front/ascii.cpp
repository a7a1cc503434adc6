// Percent-decoding, strict: a client that sends half an escape is told so, not guessed at.
// libcurl's decoder would pass it through.
#include "http/front/ascii.hpp"

namespace usher::http {

std::optional<std::string> percent_decoded(std::string_view text, bool plus_is_blank) {
  if (!plus_is_blank && text.find('%') == std::string_view::npos) return std::string{text};
  std::string out;
  out.reserve(text.size());
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (text[i] == '+' && plus_is_blank) {
      out.push_back(' ');
    } else if (text[i] != '%') {
      out.push_back(text[i]);
    } else {
      if (text.size() - i < 3) return std::nullopt;
      const int high = hex_value(text[i + 1]);
      const int low = hex_value(text[i + 2]);
      if (high < 0 || low < 0) return std::nullopt;
      out.push_back(static_cast<char>(high * 16 + low));
      i += 2;
    }
  }
  return out;
}

}  // namespace usher::http

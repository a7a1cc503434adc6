#include "base/hex.hpp"

#include <curl/curl.h>

#include <memory>
#include <new>

namespace usher {

std::string to_hex(std::string_view bytes) {
  std::string out(2 * bytes.size(), '0');
  write_hex(out.data(), {reinterpret_cast<const std::uint8_t*>(bytes.data()), bytes.size()});
  return out;
}

std::string to_hex(std::uint64_t number) {
  std::string out;
  out.reserve(2 * sizeof number);
  for (int shift = 56; shift >= 0; shift -= 8)
    append_hex(out, static_cast<std::uint8_t>(number >> shift));
  return out;
}

std::string to_hex(std::uint32_t number) {
  std::string out;
  for (int shift = 24; shift >= 0; shift -= 8)
    append_hex(out, static_cast<std::uint8_t>(number >> shift));
  return out;
}

std::optional<std::string> from_hex(std::string_view digits) {
  if (digits.size() % 2 != 0) return std::nullopt;
  std::string bytes;
  bytes.reserve(digits.size() / 2);
  for (std::size_t i = 0; i < digits.size(); i += 2) {
    const int high = hex_value(digits[i]), low = hex_value(digits[i + 1]);
    if (high < 0 || low < 0) return std::nullopt;
    bytes += static_cast<char>(high * 16 + low);
  }
  return bytes;
}

std::string percent_encoded(std::string_view text) {
  if (text.empty()) return {};  // libcurl would call strlen
  const std::unique_ptr<char, decltype(&curl_free)> encoded{
      curl_easy_escape(nullptr, text.data(), static_cast<int>(text.size())), curl_free};
  if (!encoded) throw std::bad_alloc{};
  return encoded.get();
}

}  // namespace usher

#include "http/front/base64.hpp"

#include <openssl/evp.h>

#include <algorithm>

namespace usher::http {
namespace {

char to_url_alphabet(char c) {
  if (c == '+') return '-';
  return c == '/' ? '_' : c;
}

// OpenSSL skips white space at the ends and reads '=' anywhere, so these become an invalid digit.
char to_standard_alphabet(char c) {
  if (c <= ' ' || c == '=') return '*';
  if (c == '-') return '+';
  return c == '_' ? '/' : c;
}

}  // namespace

std::string base64(std::string_view bytes) {
  std::string text((bytes.size() + 2) / 3 * 4, '\0');  // OpenSSL also writes the terminator
  EVP_EncodeBlock(reinterpret_cast<unsigned char*>(text.data()),
                  reinterpret_cast<const unsigned char*>(bytes.data()),
                  static_cast<int>(bytes.size()));
  return text;
}

std::string base64_url(std::string_view bytes) {
  std::string text = base64(bytes);
  while (text.ends_with('=')) text.pop_back();
  std::ranges::transform(text, text.begin(), [](char c) { return to_url_alphabet(c); });
  return text;
}

std::optional<std::string> from_base64(std::string_view text) {
  for (int i = 0; i < 2 && text.ends_with('='); ++i) text.remove_suffix(1);
  if (text.size() % 4 == 1) return std::nullopt;
  std::string padded((text.size() + 3) / 4 * 4, '=');
  std::ranges::transform(text, padded.begin(), [](char c) { return to_standard_alphabet(c); });
  std::string bytes(padded.size() / 4 * 3, '\0');
  if (EVP_DecodeBlock(reinterpret_cast<unsigned char*>(bytes.data()),
                      reinterpret_cast<const unsigned char*>(padded.data()),
                      static_cast<int>(padded.size())) < 0)
    return std::nullopt;
  bytes.resize(text.size() * 3 / 4);
  return bytes;
}

}  // namespace usher::http

// Secrets as they stand on the disk: by AES-256-GCM, under a key that follows from the node's own.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace usher {

// `key`: any secret text. Empty when there is no randomness.
[[nodiscard]] std::string seal(std::string_view key, std::string_view secret);
// nullopt: it was sealed with another key, or is damaged.
[[nodiscard]] std::optional<std::string> unseal(std::string_view key, std::string_view sealed);

// HMAC-SHA256.
[[nodiscard]] std::string hmac_of(std::string_view key, std::string_view text);

// The id of something that its owner and its name identify. Stored: never change it.
template <class AnId>
[[nodiscard]] AnId id_from_hash(std::string_view owner, std::string_view name) {
  const std::string hash = hmac_of(owner, name);
  typename AnId::Bytes bytes{};
  for (std::size_t i = 0; i < bytes.size(); ++i) bytes[i] = static_cast<std::uint8_t>(hash.at(i));
  return AnId{bytes};
}

}  // namespace usher

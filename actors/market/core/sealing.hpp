// Secrets as they stand on the disk: by AES-256-GCM, under a key that follows from the node's own.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace usher {

// `key`: any secret text. Empty when there is no randomness.
[[nodiscard]] std::string seal(std::string_view key, std::string_view secret);
// nullopt: it was sealed with another key, or is damaged.
[[nodiscard]] std::optional<std::string> unseal(std::string_view key, std::string_view sealed);

// JWT_KEY without its byte order mark, once every node accepts that (base/byte_order_mark.hpp).
[[nodiscard]] std::string_view key_for_signing(std::string_view key);

// HMAC-SHA256.
[[nodiscard]] std::string hmac_of(std::string_view key, std::string_view text);

}  // namespace usher

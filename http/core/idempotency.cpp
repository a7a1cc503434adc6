#include "http/core/idempotency.hpp"

#include <algorithm>
#include <cstdint>
#include <utility>

#include "http/core/error_codes.hpp"
#include "http/front/ascii.hpp"
#include "http/front/errors.hpp"

namespace usher::http {

std::expected<std::optional<std::string>, Complaint> key_of(const Request& request,
                                                            std::size_t length_max) {
  const auto value = request.headers.joined("Idempotency-Key");
  if (!value) return std::nullopt;
  const bool fits = !value->empty() && value->size() <= length_max &&
                    std::all_of(value->begin(), value->end(), is_visible);
  if (!fits)
    return std::unexpected{
        complaint_of(code::invalid_idempotency_key,
                     phrase("Idempotency-Key must be 1 to {0} visible characters", length_max))};
  return std::string{*value};
}

RequestKeyId request_key_id(std::string_view user, std::string_view route, std::string_view key) {
  return {fingerprint_of({std::string{user}, std::string{route}, std::string{key}})};
}

MadeOnce once_of(const std::optional<std::string>& key, std::string_view user,
                 std::string_view route, const Parts& parts, TimeMs deadline) {
  if (!key) return {std::nullopt, deadline};
  return {OnceKey{request_key_id(user, route, *key), fingerprint_of(parts)}, deadline};
}

MadeOnce scoped_to(Slot slot, const std::optional<std::string>& key, MadeOnce once) {
  if (!key || !once.key || !key->starts_with("scoped:")) return once;
  once.key->id.bytes[0] = static_cast<std::uint8_t>(slot >> 8);
  once.key->id.bytes[1] = static_cast<std::uint8_t>(slot);
  return once;
}

}  // namespace usher::http

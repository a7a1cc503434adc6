// Idempotency-Key: the key's own aggregate remembers which id the first request got, so that a
// repeat is sent to the same ticket, order or payment and meets the first answer there, at any
// node and after any crash. (docs/decisions/0003)
#pragma once

#include <expected>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "actors/market/core/once.hpp"
#include "actors/market/market.hpp"
#include "http/front/errors.hpp"
#include "http/front/message.hpp"

namespace usher::http {

// nullopt without the header; a complaint when it is empty, there twice, longer than the limit, or
// has other characters than visible ASCII.
[[nodiscard]] std::expected<std::optional<std::string>, Complaint> key_of(const Request& request,
                                                                          std::size_t length_max);

// Where only some clients may send one: nullopt, whatever stands there, unless `is_known`.
[[nodiscard]] inline std::expected<std::optional<std::string>, Complaint> key_where(
    bool is_known, const Request& request, std::size_t length_max) {
  if (!is_known) return std::nullopt;
  return key_of(request, length_max);
}

[[nodiscard]] RequestKeyId request_key_id(std::string_view user, std::string_view route,
                                          std::string_view key);
// Of what a request asks for, part by part: two spellings of one JSON text ask for the same.
using Parts = std::vector<std::string>;
using usher::fingerprint_of;

// `route`: "POST /api/tickets". Without a key: nothing is remembered.
[[nodiscard]] MadeOnce once_of(const std::optional<std::string>& key, std::string_view user,
                               std::string_view route, const Parts& parts, TimeMs deadline);

// A key that begins with "scoped:" is stored in the slot of what the request is about, so that the
// request needs no other shard. Its use for something in another slot is then not noticed.
[[nodiscard]] MadeOnce scoped_to(Slot slot, const std::optional<std::string>& key, MadeOnce once);

}  // namespace usher::http

// Turns a refusal of the market into a response, by the table in
// actors/market/domain/rejection.hpp. What any application would say in the same words is in
// service/refusals.hpp.
#pragma once

#include "actors/market/market.hpp"
#include "http/front/errors.hpp"

namespace usher::http {

// The market's no, with the current version in the ETag and the body when the write was stale.
[[nodiscard]] Response problem(const Refusal& refusal);
// 412 to a write that was wanted only if nothing, or nothing of this version, stood there.
[[nodiscard]] Response exists_already(Version version);

// 412: If-Match has a bare version number that a restore may have reused.
[[nodiscard]] Response ambiguous_version(Version version);

}  // namespace usher::http

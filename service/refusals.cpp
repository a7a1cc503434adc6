#include "service/refusals.hpp"

#include <algorithm>
#include <string>

#include "http/front/errors.hpp"
#include "service/error_codes.hpp"

namespace usher {
namespace {

namespace code = http::code;

// How long a client should wait, in seconds.
constexpr int busy_retry_s = 1;
constexpr int unknown_retry_s = 2;
constexpr int unavailable_retry_s = 5;  // a restart

constexpr ErrorAnswer a_bug{500, code::internal_error, "Something went wrong"};

}  // namespace

ErrorAnswer answer_to(Failure failure) {
  switch (failure) {
    case Failure::timed_out:
      return {503, code::timed_out, "The request timed out before it was processed, try again",
              busy_retry_s};
    case Failure::overloaded:
      return {503, code::overloaded, "The service is busy, try again", busy_retry_s};
    case Failure::unknown:
      return {503, code::outcome_unknown, "The outcome is not known yet, look again",
              unknown_retry_s};
    case Failure::unavailable:
      return {503, code::unavailable, "The service is not available, try again",
              unavailable_retry_s};
  }
  return a_bug;
}

ErrorAnswer answer_to_runtimes(Rejection rejection, std::string_view name) {
  if (rejection == rejections::not_found) return {404, code::not_found, "Not Found"};
  if (rejection == rejections::stale_version)
    return {412, code::stale_version, "The resource was changed by another request"};
  if (rejection == rejections::already_exists)
    return {503, code::no_free_id, "No free id was found, try again", busy_retry_s};
  if (rejection == rejections::key_reused)
    return {422, code::idempotency_key_reused, "Idempotency-Key was used for another request"};
  return {409, http::ErrorCode{name}, name};
}

http::Response response_of(const ErrorAnswer& answer, const Refusal& refusal) {
  auto response = http::error_response(answer.status, answer.code, answer.message);
  constexpr DurationMs second = 1'000;
  const auto estimate_s = (refusal.retry_after_ms + second - 1) / second;
  const auto retry_after_s = std::max<std::int64_t>(answer.retry_after_s, estimate_s);
  if (retry_after_s > 0) response.header("Retry-After", std::to_string(retry_after_s));
  return response;
}

}  // namespace usher

// Refusals of the actors as answers over HTTP: what each application would say in the same words.
#pragma once

#include <string_view>
#include <variant>

#include "actors/runtime/answers.hpp"
#include "http/front/message.hpp"

namespace usher {

struct ErrorAnswer {
  int status;
  http::ErrorCode code;
  std::string_view message;
  int retry_after_s = 0;  // 0: no such header
};
[[nodiscard]] ErrorAnswer answer_to(Failure failure);
// One of the four that the runtime itself says (rejections). Any other is the application's to
// answer (the shop's: http/core/problem.cpp); here it is 409 with its name, which is the
// application's as well.
[[nodiscard]] ErrorAnswer answer_to_runtimes(Rejection rejection, std::string_view name);

// With Retry-After, where there is a use in coming again: as the answer says, or later, when
// whoever refused knows more.
[[nodiscard]] http::Response response_of(const ErrorAnswer& answer, const Refusal& refusal);

// By these two.
[[nodiscard]] inline http::Response refused(const Refusal& refusal) {
  const auto* rejection = std::get_if<Rejection>(&refusal.why);
  const ErrorAnswer answer = rejection ? answer_to_runtimes(*rejection, name_of(*rejection))
                                       : answer_to(std::get<Failure>(refusal.why));
  return response_of(answer, refusal);
}

}  // namespace usher

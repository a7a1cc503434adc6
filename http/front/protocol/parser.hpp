// From a framed request to what a route sees: path and query are taken off the target and decoded.
#pragma once

#include <expected>
#include <string>
#include <string_view>

#include "http/front/message.hpp"
#include "http/front/protocol/framing.hpp"

namespace usher::http {

// Moves what the request needs out of `framed`; if it fails, that is left as it was. The error says
// in words what is wrong with the target: 400.
// Strict: a client that sends half an escape is told so, not guessed at.
[[nodiscard]] std::expected<Request, std::string> parse_request(FramedRequest& framed);

// As others may log and repeat it: what a client has not escaped is escaped.
[[nodiscard]] std::string escaped_target(std::string_view target);

}  // namespace usher::http

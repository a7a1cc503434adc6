// The tasks of the shop's routes: service/reply.hpp with the shop's responses to refusals.
#pragma once

#include <asio/awaitable.hpp>

#include "actors/market/core/answers.hpp"
#include "service/reply.hpp"

namespace usher::http {

// Translates refusals with problem().
[[nodiscard]] asio::awaitable<Response> serve(Reply reply);

}  // namespace usher::http

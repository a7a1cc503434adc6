// Where a request carries its place in a show's waiting room.
#pragma once

#include <string>

#include "actors/market/domain/ids.hpp"
#include "http/front/message.hpp"

namespace usher::http {

// From the header, or else from the cookie. Empty if there is none.
[[nodiscard]] std::string queue_token(const Request& request, const ShowId& show);

}  // namespace usher::http

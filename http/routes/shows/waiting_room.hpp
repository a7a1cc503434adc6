// What every route that holds a show's tickets must call.
#pragma once

#include <optional>

#include "http/routes/context.hpp"

namespace usher::http {

// nullopt if the show has no waiting room or the room has admitted the user; otherwise the answer.
[[nodiscard]] asio::awaitable<std::optional<Response>> refuse_unless_admitted(
    Context& context, const Request& request, ShowId show, UserId user);

// Gives the user's slot to the next visitor. The user may still order until the admission expires.
void note_order_placed(Context& context, ShowId show, const UserId& user);

}  // namespace usher::http

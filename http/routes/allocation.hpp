// Asks a show's allocator from a route.
#pragma once

#include "actors/market/shows/allocation/allocator.hpp"
#include "http/routes/context.hpp"
#include "service/ask.hpp"

namespace usher::http {

inline asio::awaitable<Answered<Seen<Allocator>>> await_allocation(Context& context, ShowId show,
                                                                   Allocator::Command command) {
  auto start = [&context, show,
                command = std::move(command)](Callback<Seen<Allocator>> done) mutable {
    context.market.allocate(show, std::move(command), context.deadline(), std::move(done));
  };
  return answer_of<Seen<Allocator>>(std::move(start));
}

void add_waiting_list_routes(Routes& routes);

}  // namespace usher::http

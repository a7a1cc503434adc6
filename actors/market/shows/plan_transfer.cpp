#include "actors/market/shows/plan_transfer.hpp"

#include <utility>

#include "actors/market/shows/show_service.hpp"

namespace usher {

Task<Seen<Show>> change_show(Invocation call, ShowId id, Show::Command command) {
  return call.market.shows.ask(id, std::move(command), call.ask_options());
}

Task<Seen<Show>> store_plan(Invocation call, ShowChange change, ShowId id,
                            Show::StorePlanPiece head, std::string bytes, bool awaits_follow) {
  constexpr std::size_t size = Show::plan_piece_bytes_max;
  const std::size_t count = (bytes.size() + size - 1) / size;
  head.count = awaits_follow ? count + 1 : count;  // only the last piece adopts a plan
  for (head.index = 0;; ++head.index) {
    head.bytes = bytes.substr(head.index * size, size);
    const Show::Command piece = head;
    auto stored = co_await change(call, id, piece);
    if (head.index + 1 >= count) co_return stored;
  }
}

Task<Seen<Show>> copy_show(Invocation call, ShowId source_id, Show::State source, ShowId id,
                           Show::Details details) {
  auto bytes = co_await call.market.shows.plan_bytes(source_id, source.plan);
  const Show::Command create = Show::Create{source.seller, std::move(details), source.categories};
  auto copy = co_await change_show(call, id, create);
  if (bytes.empty() || !copy.state->plan.digest.empty() || copy.state->was_published)
    co_return copy;
  Show::StorePlanPiece head{source.seller, source.plan.digest, source.plan.groups, 0, 0, {},
                            source.marks,  source.plan.lineage};
  for (Show::SeatGroup& group : head.groups) group.price.reset();  // an edit may have replaced it
  co_return co_await store_plan(call, change_show, id, head, std::move(bytes));
}

}  // namespace usher

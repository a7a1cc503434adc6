#include "actors/market/shows/allocation/show_on_sale.hpp"

#include <algorithm>
#include <utility>

#include "actors/market/core/leader_calls.hpp"
#include "actors/market/shows/allocation/allocation_service.hpp"
#include "actors/market/shows/show_service.hpp"

namespace usher {

static void put(ByteWriter& out, Failure failure) { out.u8(static_cast<std::uint8_t>(failure)); }
static void get(ByteReader& in, Failure& failure) {
  failure = std::min(Failure{in.u8()}, Failure::unavailable);
}

namespace show_calls {
namespace {

struct ReadShow {
  static constexpr CallNumber number = CallNumber::read_show;
  static constexpr CallKind kind = CallKind::reads;
  using Result = ShowOnSale;
  ShowId id;
  bool with_seats = false;

  [[nodiscard]] Slot slot() const { return id.slot(); }
  static Task<Result> run(Invocation call, ReadShow request) {
    ShowOnSale found;
    found.show = co_await call.market.shows.get(request.id, call.deadline());
    if (!found.show.state->was_published) co_return found;
    const auto counts = co_await attempt(call.market.allocation.allocate(
        request.id, Allocator::ReadAvailability{request.with_seats}, call.deadline()));
    if (counts) {
      found.availability = counts->state->availability;
    } else {
      const auto* failure = std::get_if<Failure>(&counts.error().why);
      found.failure = failure ? *failure : Failure::unavailable;
    }
    co_return found;
  }
};

}  // namespace
}  // namespace show_calls

Task<ShowOnSale> show_on_sale(Invocation call, ShowId id, bool with_seats) {
  return at_leader(std::move(call), show_calls::ReadShow{id, with_seats});
}

void define_show_calls(LeaderCalls& calls) { calls.define<show_calls::ReadShow>(); }

}  // namespace usher

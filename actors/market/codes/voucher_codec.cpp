// The stored form of vouchers.
#include <set>

#include "actors/market/core/codec_definitions.hpp"
#include "actors/market/domain/codes/voucher.hpp"

namespace usher {

static auto fields(As<Voucher::Remind> auto&) { return std::tie(); }
static auto unlisted(As<Voucher::Remind> auto& x) { return std::tie(x.name); }

// Schema 1 of a state has its members up to the reservations. Schema 2 is a summary.
constexpr std::size_t voucher_members_v1 = 6;

static std::uint8_t put_schema(ByteWriter& out, const Voucher::State& state) {
  if (state.omitted > 0 || state.reservations.size() > Voucher::listed_max) {
    put(out, state.summary());
    return 2;
  }
  put_first(voucher_members_v1, out, state);
  return 1;
}

static bool get_schema(int schema, ByteReader& in, Voucher::State& state) {
  if (schema == 2) {
    get(in, state);
    if (!state.reservations.empty() || state.repeats >= state.omitted) in.fail();
    return true;
  }
  if (schema != 1) return false;
  get_first(voucher_members_v1, in, state);
  std::set<OrderId> orders;
  for (const Voucher::Reservation& each : state.reservations) orders.insert(each.order);
  state.repeats = state.reservations.size() - orders.size();
  return true;
}

USHER_CODEC(Voucher)

}  // namespace usher

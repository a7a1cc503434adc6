// The first seller's codes. Buyers type them in buyers.cpp.
#include <algorithm>

#include "actors/market/codes/code_uses.hpp"
#include "tests/sim/shop/people.hpp"

namespace usher::sim::shop {
namespace {

Task<VoucherRow> add_code(Invocation call, std::string text, Voucher::Terms terms) {
  Voucher::Create wanted{call.user(), std::move(text), std::move(terms)};
  return create_code(std::move(call), std::move(wanted));
}

Task<Seen<Voucher>> read_code(Invocation call, std::string text) {
  return read_voucher(call, voucher_named(call.user(), text));
}

}  // namespace

Story make_codes(Shop& shop) {
  const UserId seller = shop.people[0].id;
  Voucher::Terms members;
  members.production = shop.season.id;
  members.discount.percent = 20;
  members.categories.emplace_back("Adult");
  members.categories.emplace_back("Member");
  members.uses_max = members_code_uses;
  co_await attempt(shop.client.call(seller, add_code, members_code, members));
  Voucher::Terms elsewhere;  // a sibling, whose discount no buyer may get
  elsewhere.show = *shop.season.other_dates.begin();
  elsewhere.discount.percent = 90;
  co_await attempt(shop.client.call(seller, add_code, open_code, elsewhere));
  Voucher::Terms open;
  open.discount.amount = {700};
  co_await attempt(shop.client.call(seller, add_code, open_code, open));
  co_return Done{};
}

// Every order has ended by now, so each use is either paid or free again.
Story compare_code_uses(Shop& shop) {
  const auto paid =
      static_cast<std::uint64_t>(std::ranges::count_if(shop.books.sales, [](const auto& each) {
        return each.second.is_paid && each.second.code == members_code;
      }));
  const auto code = co_await attempt(shop.client.call(shop.people[0].id, read_code, members_code));
  const std::uint64_t taken = code ? code->state->used + code->state->reserved() : 0;
  shop.expect(paid <= members_code_uses && taken == paid, "codes",
              std::to_string(paid) + " paid orders have taken " + std::to_string(taken) + " uses");
  co_return Done{};
}

}  // namespace usher::sim::shop

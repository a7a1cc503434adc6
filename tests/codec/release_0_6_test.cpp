// The stored bytes of the fields that cluster version 15 has added.
#include <doctest/doctest.h>

#include <optional>
#include <string>
#include <vector>

#include "actors/market/core/codec.hpp"
#include "actors/market/domain/admission/door_staff.hpp"
#include "actors/market/domain/events/subscription.hpp"
#include "tests/codec/samples.hpp"
#include "tests/support/golden.hpp"
#include "tests/support/source_folder.hpp"

namespace release_0_6_test {

using namespace usher;
using namespace usher::test;

// One file has each event and the state after it.
template <class A>
void check_history(const std::string& name, const std::vector<typename A::Event>& events) {
  std::string text;
  std::optional<typename A::State> state;
  for (const auto& event : events) {
    state = A::evolve(state ? &*state : nullptr, event);
    const NewRecord record = encode(event);
    const std::string snapshot = encode_state(*state);
    CHECK((decode_event<A>(record.type, record.schema, record.payload) == event));
    CHECK((decode_state<A>(snapshot) == *state));
    text += golden_text(record) + "state\n" + to_lines(snapshot);
  }
  check_golden(testing::source_folder() / "tests/codec/golden/release_0_6" / (name + ".hex"), text);
}

TEST_CASE("the pool of a reservation keeps its stored form") {
  const UserId pool{"network"};
  const UserId reseller{"reseller"};
  const OrderId next = OrderId::mint(7'000, 2, 8);
  check_history<Ticket>("ticket",
                        {Ticket::Created{sample_listing, sample_time},
                         Ticket::Reserved{sample_listing, sample_order, reseller, 1, 2, pool},
                         Ticket::Sold{sample_listing, sample_order, 3},
                         Ticket::Amended{sample_listing, {}, Ticket::ResaleOffered{reseller, true}},
                         Ticket::ResaleReserved{.listing = sample_listing,
                                                .order = next,
                                                .buyer = sample_buyer,
                                                .at = 4,
                                                .deadline = 5,
                                                .reseller = reseller,
                                                .by_payout = true,
                                                .pool = pool}});
  check_history<Order>("order", {Order::Placed{.ticket = {sample_ticket, "Fête", Money{1'999}, 3},
                                               .buyer = sample_buyer,
                                               .at = sample_time,
                                               .deadline = sample_deadline,
                                               .pool = pool}});
}

TEST_CASE("a category of costs, and the mark of a venue, keep their stored form") {
  Treasury::DayCosts costs = sample_costs;
  costs.category = "risk_reserved_funds";
  const Entry entry{sample_time,
                    PaymentMode::live,
                    {},
                    {},
                    {{LedgerAccount::foreign_money, Money{1}},
                     {LedgerAccount::other_services, Money{-1}},
                     {LedgerAccount::other_changes, Money{-30}},
                     {LedgerAccount::unclassified, Money{30}}}};
  check_history<Treasury>("treasury",
                          {Treasury::CostsChanged{costs, entry}, Treasury::VenueSet{true}});
}

TEST_CASE("the makers of a staff link and of a webhook keep their stored form") {
  StaffLink link{StaffLinkId::mint(0, 1, 2), "Gate", {sample_seller}, "sum", 3};
  link.by = UserId{"manager"};
  check_history<DoorStaff>("staff", {DoorStaff::Granted{link}});
  const Subscription::Definition webhook{.subjects = {"order:*"},
                                         .url = "https://example.com/hook",
                                         .put_by = std::string{"operator"}};
  check_history<Subscription>("subscription", {Subscription::Made{webhook, {"now", {4}}, 5}});
}

}  // namespace release_0_6_test

// The ticket after its sale (T3 to T6), signing keys and staff links.
#include <doctest/doctest.h>

#include "actors/market/domain/admission/door_staff.hpp"
#include "actors/market/domain/admission/ticket_keys.hpp"

namespace admission_test {

using namespace usher;

const UserId seller{"seller"}, ann{"ann"}, ben{"ben"};
const OrderId first = OrderId::mint(1'000, 0, 1), second = OrderId::mint(1'000, 0, 2);
const CodeId first_code{first.bytes()}, second_code{second.bytes()};
const Ticket::Claimant as_ann{ann, first};

template <class A>
struct Subject {
  std::optional<typename A::State> state;
  TimeMs now = 5;

  // "ok", "unchanged", or the name of the rejection.
  std::string run(const typename A::Command& command) {
    const auto decided = A::decide(state ? &*state : nullptr, command, now);
    if (!decided) return std::string{name_of(decided.error())};
    for (const auto& event : decided->events) {
      if constexpr (std::is_same_v<A, Ticket>)
        CHECK((!state || Ticket::violation(*state, event).empty()));
      state = A::evolve(state ? &*state : nullptr, event);
    }
    return decided->events.empty() ? "unchanged" : "ok";
  }
};

struct SoldToAnn : Subject<Ticket> {
  std::uint64_t drawn = 10;

  SoldToAnn() {
    run(Ticket::Create{{seller, "Concert", Money{2'000}}});
    run(Ticket::Reserve{first, ann, 100});
    run(Ticket::Sell{first, 6});
  }
  std::string scan(CodeId code, const Ticket::Staff& staff = {seller}) {
    return run(Ticket::CheckIn{staff, code, {ScanId::mint(0, 0, ++drawn), 7}});
  }
  std::string give(const Ticket::Claimant& from, const UserId& to) {
    return run(Ticket::Reissue{from, to, CodeId::mint(0, 0, ++drawn)});
  }
  std::string offer(std::int64_t price, bool by_payout = false) {
    return run(Ticket::OfferResale{as_ann, Money{price}, by_payout});
  }
  void ben_reserves() {
    REQUIRE(offer(1'500) == "ok");
    REQUIRE(run(Ticket::Reserve{second, ben, 100}) == "ok");
  }
};

TEST_CASE_FIXTURE(SoldToAnn, "a ticket admits once, and again only after an undo of that scan") {
  CHECK(scan(first_code, {ben}) == "wrong_door");
  CHECK(scan(first_code, {seller, ShowId{}}) == "wrong_door");
  CHECK(scan(first_code) == "ok");
  CHECK(scan(first_code) == "unchanged");
  CHECK(run(Ticket::UndoCheckIn{{seller}, ScanId{}}) == "unchanged");
  CHECK(run(Ticket::UndoCheckIn{{ben}}) == "wrong_door");
  CHECK(run(Ticket::UndoCheckIn{{seller}, state->admission->id}) == "ok");
  CHECK(scan(first_code) == "ok");
}

TEST_CASE_FIXTURE(SoldToAnn, "a used ticket is not transferred, resold or relisted") {
  scan(first_code);
  CHECK(give(as_ann, ben) == "ticket_used");
  CHECK(offer(100) == "ticket_used");
  CHECK(run(Ticket::Relist{first, 9}) == "ok");
  CHECK_FALSE(state->is_for_sale());
  CHECK(scan(first_code) == "ticket_void");
}

TEST_CASE_FIXTURE(SoldToAnn, "a transfer ends the offer and every right of the former holder") {
  CHECK(give({ben, second}, ben) == "not_owner");
  offer(100);
  CHECK(give(as_ann, ben) == "ok");
  CHECK_FALSE(state->is_for_sale());
  CHECK(scan(first_code) == "code_replaced");
  CHECK(give(as_ann, ann) == "not_owner");
  CHECK(offer(100) == "not_owner");
  CHECK(scan(*state->valid_code()) == "ok");
}

TEST_CASE_FIXTURE(SoldToAnn, "new codes and resales are limited") {
  for (std::uint64_t i = 0; i < Ticket::reissues_max; ++i) CHECK(give(as_ann, ann) == "ok");
  CHECK(give(as_ann, ann) == "too_many_reissues");
  for (std::size_t i = 0; i < Ticket::resales_max; ++i) {
    const OrderId order = OrderId::mint(0, 0, ++drawn);
    CHECK(offer(100) == "ok");
    run(Ticket::Reserve{order, ann, 100});
    run(Ticket::Sell{order, 9});
  }
  CHECK(offer(100) == "too_many_reissues");
  CHECK(Ticket::reminders(*state).back().due == 9 + TimeMs{Ticket::resales_max} - 1);
}

TEST_CASE_FIXTURE(SoldToAnn, "the lowest of cap, percentage and refundable price limits a resale") {
  CHECK(offer(2'001) == "resale_price_too_high");
  CHECK(offer(9'000, /*by_payout=*/true) == "ok");
  CHECK((state->resale_limit(true, 110) == Money{2'200}));
  CHECK(run(Ticket::CapResale{ann, Money{1}}) == "not_owner");
  CHECK(run(Ticket::CapResale{seller, Money{2'100}}) == "ok");
  CHECK_FALSE(state->is_for_sale());
  CHECK(offer(2'101, true) == "resale_price_too_high");
  CHECK(offer(2'100, true) == "ok");
}

TEST_CASE_FIXTURE(SoldToAnn, "an offer ends when its show begins, even if the reminder is late") {
  CHECK(run(Ticket::OfferResale{as_ann, Money{1}, false, {}, 5}) == "ticket_withdrawn");
  CHECK(run(Ticket::OfferResale{as_ann, Money{1}, false, {}, 6}) == "ok");
  CHECK(run(Ticket::Remind{}) == "unchanged");
  now = Ticket::reminders(*state).at(0).due;
  CHECK(run(Ticket::Reserve{second, ben, 100}) == "ticket_withdrawn");
  CHECK(run(Ticket::Remind{}) == "ok");
  CHECK_FALSE(state->is_for_sale());
  CHECK(Ticket::reminders(*state).empty());
}

TEST_CASE_FIXTURE(SoldToAnn, "a withdrawal takes effect when the current hold ends") {
  ben_reserves();
  CHECK(run(Ticket::WithdrawResale{ben}) == "not_owner");
  CHECK(run(Ticket::WithdrawResale{ann}) == "ok");
  CHECK(run(Ticket::WithdrawResale{ann}) == "unchanged");
  SUBCASE("the buyer does not pay") {
    run(Ticket::Release{second, 9});
    CHECK_FALSE(state->is_for_sale());
    CHECK(scan(first_code) == "ok");
  }
  SUBCASE("the buyer pays") {
    run(Ticket::Sell{second, 9});
    CHECK(scan(second_code) == "ok");
  }
}

TEST_CASE("a suspended listing cannot be reserved until it is resumed") {
  Subject<Ticket> ticket;
  ticket.run(Ticket::Create{{seller, "Concert", Money{2'000}}});
  CHECK(ticket.run(Ticket::Suspend{true}) == "ok");
  CHECK(ticket.run(Ticket::Suspend{true}) == "unchanged");
  CHECK_FALSE(ticket.state->is_for_sale());
  CHECK(ticket.run(Ticket::Reserve{first, ann, 100}) == "ticket_withdrawn");
  CHECK(ticket.run(Ticket::Suspend{false}) == "ok");
  CHECK(ticket.run(Ticket::Reserve{first, ann, 100}) == "ok");
}

TEST_CASE("the last event of a suspended listing whose hold ends says that it is suspended") {
  Subject<Ticket> ticket;
  ticket.run(Ticket::Create{{seller, "Concert", Money{2'000}}});
  ticket.run(Ticket::Reserve{first, ann, 100});
  ticket.run(Ticket::Suspend{true});
  const auto events = Ticket::decide(&*ticket.state, Ticket::Release{first, 6}, 6)->events;
  CHECK(std::holds_alternative<Ticket::Suspended>(std::get<Ticket::Amended>(events.back()).change));
  CHECK(ticket.run(Ticket::Release{first, 6}) == "ok");
  CHECK(ticket.run(Ticket::Release{first, 6}) == "unchanged");
}

TEST_CASE("the resale of a show's ticket follows the show") {
  Subject<Ticket> ticket;
  ticket.run(Ticket::HoldSeat{{seller, "Concert", Money{2'000}, ShowId{}}, {}, first, ann, 100});
  ticket.run(Ticket::Sell{first, 6});
  REQUIRE(ticket.run(Ticket::OfferResale{as_ann, Money{1'500}, false, {}, 900}) == "ok");
  Ticket::FollowShow show{"Concert", 900, {}};
  CHECK(ticket.run(show) == "unchanged");
  CHECK(ticket.run(Ticket::Reserve{second, ben, 100}) == "ticket_in_show");
  SUBCASE("a new title") {
    show.title = "Recital";
    CHECK(ticket.run(show) == "ok");
    CHECK(ticket.state->listing.title == "Recital");
    CHECK(ticket.run(Ticket::ReserveResale{second, ben, 100}) == "ok");
  }
  SUBCASE("an earlier start") {
    show.trade_ends_at = ticket.now;
    CHECK(ticket.run(show) == "ok");
    CHECK(ticket.run(Ticket::ReserveResale{second, ben, 100}) == "ticket_withdrawn");
  }
  SUBCASE("a sale that stops and resumes") {
    show.is_stopped = true;
    CHECK(ticket.run(show) == "ok");
    CHECK_FALSE(ticket.state->is_for_sale());
    show.is_stopped = false;
    CHECK(ticket.run(show) == "ok");
    CHECK(ticket.state->is_for_sale());
  }
  SUBCASE("a cap below its price") {
    show.cap_percent = 50;
    CHECK(ticket.run(show) == "ok");
    CHECK_FALSE(ticket.state->is_for_sale());
    CHECK(ticket.state->valid_code() == first_code);
  }
  CHECK(ticket.run(show) == "unchanged");
}

TEST_CASE_FIXTURE(SoldToAnn, "a scan ends an offer that nobody has reserved") {
  offer(100);
  CHECK(run(Ticket::Edit{seller, "Other", Money{1}}) == "ticket_locked");
  CHECK(run(Ticket::Withdraw{seller}) == "ticket_reserved");
  CHECK(scan(first_code) == "ok");
  CHECK(run(Ticket::Reserve{second, ben, 100}) == "ticket_reserved");
}

TEST_CASE_FIXTURE(SoldToAnn, "nothing that the reseller does takes the ticket from its buyer") {
  ben_reserves();
  CHECK(scan(first_code) == "resale_in_progress");
  CHECK(scan(second_code) == "code_replaced");
  CHECK(give(as_ann, seller) == "resale_in_progress");
  CHECK(run(Ticket::EndResale{ann}) == "resale_in_progress");
  CHECK(run(Ticket::Void{first, 8}) == "ok");
  CHECK(run(Ticket::Sell{second, 9}) == "ok");
  CHECK(run(Ticket::Relist{first, 10}) == "unchanged");
  CHECK(run(Ticket::Sell{first, 6}) == "unchanged");
  CHECK(scan(first_code) == "code_replaced");
  CHECK(scan(second_code) == "ok");
}

TEST_CASE_FIXTURE(SoldToAnn, "a relisting during a resale takes effect if that resale fails") {
  ben_reserves();
  run(Ticket::Relist{first, 8});
  CHECK(scan(first_code) == "ticket_void");
  run(Ticket::Release{second, 9});
  CHECK(state->is_unsold());
  CHECK(state->listing.price.minor == 2'000);
}

TEST_CASE_FIXTURE(SoldToAnn, "a refund that overtakes a resale still pays the reseller") {
  ben_reserves();
  run(Ticket::Relist{second, 9});
  CHECK(state->is_unsold());
  REQUIRE(state->resales.size() == 1);
  CHECK(state->resales[0].price.minor == 1'500);
}

TEST_CASE_FIXTURE(SoldToAnn, "a takedown keeps a sold code valid, and a cancelled show does not") {
  offer(100);
  run(Ticket::TakeDown{});
  CHECK(offer(100) == "ticket_withdrawn");
  CHECK((state->valid_code() == first_code));
  run(Ticket::CallOff{});
  CHECK(scan(first_code) == "ticket_void");
  CHECK(run(Ticket::Relist{first, 9}) == "ok");
  CHECK_FALSE(state->is_for_sale());
}

TEST_CASE("a code keeps its key until that is revoked, and the number of keys is limited") {
  Subject<TicketKeys> ring;
  const auto add = [&](std::uint8_t n) {
    return ring.run(TicketKeys::Add{{{}, {n}, TimeMs{n} * 1'000}});
  };
  const auto signer_at = [&](TimeMs at) {
    return int{ring.state->signer_of(CodeId::draw(at * 1'000, 9, 9)).number()[0]};
  };
  for (std::uint8_t n = 1; n <= TicketKeys::keys_max; ++n) CHECK(add(n) == "ok");
  CHECK(signer_at(0) == 1);
  CHECK(signer_at(1'999) == 1);
  CHECK(signer_at(2'000) == 2);
  CHECK(add(101) == "too_many_keys");
  CHECK(ring.run(TicketKeys::Revoke{{100, 0}}) == "key_in_use");
  CHECK(ring.run(TicketKeys::Revoke{{1, 0}}) == "ok");
  CHECK(add(101) == "ok");
  CHECK(signer_at(0) == 2);
  CHECK(ring.state->keys.size() == TicketKeys::keys_max);
}

TEST_CASE("a seller has a limited number of staff links") {
  Subject<DoorStaff> staff;
  const auto grant = [&](std::size_t n) {
    return staff.run(DoorStaff::Grant{{StaffLinkId::mint(0, 0, n), "", {seller}, ""}});
  };
  for (std::size_t n = 0; n < DoorStaff::links_max; ++n) CHECK(grant(n) == "ok");
  CHECK(grant(999) == "too_many_staff_links");
  CHECK(staff.run(DoorStaff::Revoke{StaffLinkId::mint(0, 0, 3)}) == "ok");
  CHECK(grant(999) == "ok");
}

}  // namespace admission_test

// The stored bytes of a ticket's changes and extensions, of signing keys and of staff links.
#include "actors/market/core/codec.hpp"
#include "actors/market/domain/admission/door_staff.hpp"
#include "actors/market/domain/admission/ticket_keys.hpp"
#include "actors/market/domain/shows/sale_progress.hpp"
#include "actors/market/domain/tickets/ticket.hpp"
#include "tests/codec/samples.hpp"
#include "tests/support/golden.hpp"
#include "tests/support/source_folder.hpp"

namespace admission_codec_test {

using namespace usher;
using namespace usher::test;

// One file has each event and the state after it.
template <class A>
void check_history(const std::string& name, const std::vector<typename A::Event>& events) {
  std::string text;
  typename A::State state{};
  for (const auto& event : events) {
    state = A::evolve(&state, event);
    const NewRecord record = encode(event);
    const std::string snapshot = encode_state(state);
    CHECK((decode_event<A>(record.type, record.schema, record.payload).value() == event));
    CHECK((decode_state<A>(snapshot).value() == state));
    CHECK_FALSE(decode_state<A>(snapshot.substr(0, snapshot.size() - 1)).has_value());
    text += golden_text(record) + "state\n" + to_lines(snapshot);
  }
  check_golden(testing::source_folder() / "tests/codec/golden/admission" / (name + ".hex"), text);
}

TEST_CASE("a show's ticket, keys and staff links are stored as their golden files say") {
  Ticket::Listing listing = sample_listing;
  listing.show = ShowId::mint(1'000, 2, 3);
  const Ticket::Seat seat{4, 5, "Stalls", "A", "6"};
  const OrderId next = OrderId::mint(7'000, 2, 8);
  const CodeId code = CodeId::mint(9'000, 2, 10);
  const Ticket::Scan scan{ScanId::mint(11'000, 2, 12), 13, "Gate"};
  const auto amended = [&](std::optional<OrderId> order, Ticket::Change change) {
    return Ticket::Amended{listing, order, std::move(change)};
  };
  check_history<Ticket>("ticket",
                        {Ticket::SeatHeld{listing, seat, sample_order, sample_buyer, 14, 15},
                         Ticket::Sold{listing, sample_order, 16},
                         amended(sample_order, Ticket::Reissued{sample_buyer, {"c"}, {}, code, 17}),
                         amended(sample_order, Ticket::Admitted{code, scan}),
                         amended(sample_order, Ticket::AdmissionUndone{scan.id}),
                         amended(sample_order, Ticket::ResaleCapped{Money{18}}),
                         amended({}, Ticket::ResaleOffered{{"c"}, false}),
                         amended(sample_order, Ticket::ResaleEnded{}),
                         amended({}, Ticket::ResaleOffered{{"c"}, true}),
                         Ticket::ResaleReserved{listing, next, {"d"}, 19, 20, {"c"}, true, seat},
                         amended(next, Ticket::Voided{sample_order, 21, true}),
                         Ticket::Sold{listing, next, 22}, amended(next, Ticket::Withdrawn{}),
                         amended(next, Ticket::TakenDown{}), amended(next, Ticket::CalledOff{})});
  check_history<Ticket>(
      "ticket_following_its_show",
      {Ticket::SeatHeld{listing, seat, sample_order, sample_buyer, 14, 15},
       Ticket::Sold{listing, sample_order, 16}, amended(sample_order, Ticket::Retitled{}),
       amended({}, Ticket::ResaleOffered{sample_buyer, false, 17}),
       amended({}, Ticket::ResaleDeadlineMoved{18}), amended({}, Ticket::Suspended{true}),
       amended({}, Ticket::ResaleClosing{false}), amended({}, Ticket::ShowTakenDown{})});
  check_history<SaleProgress>("sale_progress", {SaleProgress::SoldOutChanged{true},
                                                SaleProgress::FollowedUp{*listing.show, 19}});
  check_history<TicketKeys>("keys",
                            {TicketKeys::Added{{{1}, {2, 3}, 4}}, TicketKeys::Revoked{{2, 3}}});
  const StaffLink link{StaffLinkId::mint(0, 1, 2), "Gate", {sample_seller, listing.show}, "sum", 3};
  check_history<DoorStaff>("staff", {DoorStaff::Granted{link}, DoorStaff::Revoked{link.id}});
}

}  // namespace admission_codec_test

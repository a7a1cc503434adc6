// Codes, keys, staff links and takedowns. Tasks behave as in market.hpp.
#pragma once

#include <chrono>
#include <mutex>
#include <string>
#include <vector>

#include "actors/market/admission/key_ring.hpp"
#include "actors/market/admission/test_sales.hpp"
#include "actors/market/domain/admission/door_staff.hpp"
#include "actors/market/market.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

class ListReaders;
class RemoteQueries;
struct OrderWithTickets;

// A sold ticket as one user may see it.
struct Pass {
  enum class Status { valid, admitted, on_resale, refunded, transferred, resold, unconfirmed };
  TicketId id;
  Ticket::State ticket;
  std::string code;  // empty unless the user holds the ticket
  Status status = Status::valid;
  OrderId order = {};
  std::string reference = {};    // for the door; empty if the code is
  std::string void_reason = {};  // for its buyer, if it was voided without a refund
  std::string season = {};       // its name, among the passes of an order that is one of its nights
};

// Which sold tickets to list.
struct TicketSelection {
  enum class Kind : std::uint8_t { sold_by = 1, bought_by = 2, received_by = 3 };
  Kind kind = Kind::sold_by;
  UserId user;
  std::optional<ShowId> show =
      {};  // sold_by: nullopt lists standalone tickets. bought_by: only its shard is read
};
constexpr TicketSelection::Kind last_of(TicketSelection::Kind) {
  return TicketSelection::Kind::received_by;
}

class AdmissionService {
 public:
  // How old a node's copy of the keys or of a staff link may be.
  static constexpr DurationMs lag_ms_max = KeyRing::lag_ms_max;

  // Defines its queries. The arguments must outlive the service.
  AdmissionService(Market& market, RemoteQueries& queries, const ListReaders& readers,
                   KeyRing& keys);

  // For its buyer, all tickets of a complete order. For others, those that they hold, or not_owner.
  Task<std::vector<Pass>> passes_of(OrderId id, UserId user, TimeMs deadline);
  // The same for an order that has just been read.
  Task<std::vector<Pass>> passes_of(OrderId id, OrderWithTickets found, UserId user,
                                    TimeMs deadline);
  // not_owner unless the user is the last holder.
  Task<Pass> pass_of(TicketId id, UserId user, TimeMs deadline);
  // Removes the codes of transferred tickets if the shop sends mail and
  // the user's address is not confirmed. The two calls above have done so.
  Task<std::vector<Pass>> withhold_codes(UserId user, std::vector<Pass> passes);
  // Newest first. `page.limit` counts what is examined, so a page may have any number of rows.
  Task<Page<TicketRow>> tickets(TicketSelection selection, PageRequest page);

  [[nodiscard]] KeyRing& keys() { return keys_; }
  [[nodiscard]] TestSaleCache& test_sales() { return test_sales_; }

  // The link of this token, or not_found.
  Task<StaffLink> staff_link(std::string token, TimeMs deadline);
  Task<Seen<DoorStaff>> staff(UserId seller, TimeMs deadline);
  // One record. Use staff_links.hpp, which keeps a link and its copy together.
  Task<Seen<DoorStaff>> change_staff(DoorStaffId record, DoorStaff::Command command,
                                     TimeMs deadline);

  // Also cancels the ticket's unpaid order, unless a payment is in flight.
  Task<Seen<Ticket>> take_down(TicketId id, TimeMs deadline);
  // Brings hidden_listings.hpp up to date with the shards that this node does not store.
  Task<> refresh_takedowns();

 private:
  using Steady = std::chrono::steady_clock;
  enum class Takedown { ticket, show };

  // admission_lists.cpp defines these two, and tickets().
  void define_queries();
  // A show is given as a ticket id with its bytes, as hidden_listings.hpp keeps it.
  Task<Page<TicketId>> takedowns(Takedown kind, PageRequest page);

  void join_refresh(Callback<std::monostate> done);
  void end_refresh(Steady::time_point asked_at, const Answered<std::monostate>& outcome);
  Task<> read_all_takedowns();
  Task<> read_takedowns(Takedown kind);

  Market& market_;
  RemoteQueries& queries_;
  const ListReaders& readers_;
  KeyRing& keys_;
  TestSaleCache test_sales_;
  std::mutex mutex_;  // guards the members below
  Steady::time_point takedowns_expire_;
  std::vector<Callback<std::monostate>> refreshing_;
};

// The pass of the ticket's holder. It fails if this node cannot decrypt the key that signs its
// code.
[[nodiscard]] Answered<Pass> holders_pass(const TicketId& id, Ticket::State ticket,
                                          const TicketKeys::State& keys);

}  // namespace usher

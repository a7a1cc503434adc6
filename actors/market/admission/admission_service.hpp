// Codes, keys, staff links and takedowns. Tasks behave as in market.hpp. While a cluster still
// has nodes of an older version, calls fail with Failure::unavailable.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "actors/market/admission/key_ring.hpp"
#include "actors/market/domain/admission/door_staff.hpp"
#include "actors/market/market.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

class ListReaders;
class RemoteQueries;
class TestSaleCache;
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

  virtual ~AdmissionService() = default;

  // For its buyer, all tickets of a complete order. For others, those that they hold, or not_owner.
  virtual Task<std::vector<Pass>> passes_of(OrderId order, UserId user, TimeMs deadline) = 0;
  // The same for an order that has just been read.
  virtual Task<std::vector<Pass>> passes_of(OrderId order, OrderWithTickets found, UserId user,
                                            TimeMs deadline) = 0;
  // not_owner unless the user is the last holder.
  virtual Task<Pass> pass_of(TicketId ticket, UserId user, TimeMs deadline) = 0;
  // Removes the codes of transferred tickets if the shop sends mail and
  // the user's address is not confirmed. The two calls above have done so.
  virtual Task<std::vector<Pass>> withhold_codes(UserId user, std::vector<Pass> passes) = 0;
  // Newest first. `page.limit` counts what is examined, so a page may have any number of rows.
  virtual Task<Page<TicketRow>> tickets(TicketSelection selection, PageRequest page) = 0;

  [[nodiscard]] virtual KeyRing& keys() = 0;
  [[nodiscard]] virtual TestSaleCache& test_sales() = 0;

  // The link of this token, or not_found.
  virtual Task<StaffLink> staff_link(std::string token, TimeMs deadline) = 0;
  virtual Task<Seen<DoorStaff>> staff(UserId seller, TimeMs deadline) = 0;
  // One record. Use staff_links.hpp, which keeps a link and its copy together.
  virtual Task<Seen<DoorStaff>> change_staff(DoorStaffId record, DoorStaff::Command command,
                                             TimeMs deadline) = 0;

  // Also cancels the ticket's unpaid order, unless a payment is in flight.
  virtual Task<Seen<Ticket>> take_down(TicketId ticket, TimeMs deadline) = 0;
  // The orders that a takedown ended below cluster version 13. It is paged like tickets().
  virtual Task<Page<OrderRow>> missed_takedowns(PageRequest page) = 0;
  // Brings hidden_listings.hpp up to date with the shards that this node does not store.
  virtual Task<> refresh_takedowns() = 0;
};

// The pass of the ticket's holder. It fails if this node cannot decrypt the key that signs its
// code.
[[nodiscard]] Answered<Pass> holders_pass(const TicketId& id, Ticket::State ticket,
                                          const TicketKeys::State& keys);

// Defines its queries. The arguments must outlive the service.
[[nodiscard]] std::unique_ptr<AdmissionService> make_admission_service(Market& market,
                                                                       RemoteQueries& queries,
                                                                       const ListReaders& readers,
                                                                       KeyRing& keys);

}  // namespace usher

// Commands and reads of tickets.
#pragma once

#include <memory>
#include <optional>
#include <vector>

#include "actors/market/core/answers.hpp"
#include "actors/market/core/once.hpp"
#include "actors/market/domain/tickets/ticket.hpp"
#include "actors/market/search/ticket_search.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

class ListReaders;
class RemoteQueries;
class BuyerLimit;

class TicketService {
 public:
  virtual ~TicketService() = default;

  // A reservation counts against its buyer's limit.
  virtual Task<Seen<Ticket>> ask(TicketId id, Ticket::Command command, AskOptions options) = 0;
  virtual Task<Seen<Ticket>> get(TicketId id, TimeMs deadline) = 0;
  // What get() would answer, if that is known without waiting.
  [[nodiscard]] virtual std::optional<Seen<Ticket>> peek(const TicketId& id) const = 0;
  // Reads this node's copy, also without a quorum. It misses only writes of the last lag_ms(),
  // which is nullopt if no bound is known.
  virtual Task<Seen<Ticket>> get_stale(TicketId id, TimeMs deadline) = 0;
  [[nodiscard]] virtual std::optional<DurationMs> lag_ms() const = 0;

  virtual Task<Page<TicketRow>> tickets_for_sale(TicketSearch search) = 0;
  virtual Task<Page<TicketRow>> tickets_of(UserId owner, PageRequest page) = 0;
  virtual Task<std::vector<HistoryEntry<Ticket>>> history(TicketId id, Piece piece) = 0;
};

[[nodiscard]] std::unique_ptr<TicketService> make_ticket_service(RemoteQueries& queries,
                                                                 const ListReaders& readers,
                                                                 BuyerLimit& reservations);

// A ticket as it was offered: its first version.
struct Offered {
  TicketId id;
  Ticket::State state;
};
Task<Offered> offer_ticket(Market& market, Ticket::Listing listing, MadeOnce once);

}  // namespace usher

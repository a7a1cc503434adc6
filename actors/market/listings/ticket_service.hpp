// Commands and reads of tickets.
#pragma once

#include <memory>
#include <optional>
#include <vector>

#include "actors/market/core/once.hpp"
#include "actors/market/domain/tickets/ticket.hpp"
#include "actors/market/search/ticket_search.hpp"

namespace usher {

class ListReaders;
class RemoteQueries;
class LimitedReservations;

class TicketService {
 public:
  virtual ~TicketService() = default;

  // A reservation counts against its buyer's limit.
  virtual void ask(TicketId id, Ticket::Command command, AskOptions options,
                   Callback<Seen<Ticket>> done) = 0;
  virtual void get(TicketId id, TimeMs deadline, Callback<Seen<Ticket>> done) = 0;
  // What get() would answer, if that is known without waiting.
  [[nodiscard]] virtual std::optional<Seen<Ticket>> peek(const TicketId& id) const = 0;
  // Reads this node's copy, also without a quorum. It misses only writes of the last lag_ms(),
  // which is nullopt if no bound is known.
  virtual void get_stale(TicketId id, TimeMs deadline, Callback<Seen<Ticket>> done) = 0;
  [[nodiscard]] virtual std::optional<DurationMs> lag_ms() const = 0;

  virtual void tickets_for_sale(TicketSearch search, Callback<Page<TicketRow>> done) = 0;
  virtual void tickets_of(UserId owner, PageRequest page, Callback<Page<TicketRow>> done) = 0;
  virtual void history(TicketId id, Piece piece,
                       Callback<std::vector<HistoryEntry<Ticket>>> done) = 0;
};

[[nodiscard]] std::unique_ptr<TicketService> make_ticket_service(RemoteQueries& queries,
                                                                 const ListReaders& readers,
                                                                 LimitedReservations& reservations);

// A ticket as it was offered: its first version.
struct Offered {
  TicketId id;
  Ticket::State state;
};
void offer_ticket(Market& market, Ticket::Listing listing, MadeOnce once, Callback<Offered> done);

}  // namespace usher

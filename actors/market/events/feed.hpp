// Journal records as the facts that the shop tells about: decoded here, so that no byte of the
// journal passes the door.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <variant>
#include <vector>

#include "actors/market/core/answers.hpp"
#include "actors/market/domain/accounts/account.hpp"
#include "actors/market/domain/ids.hpp"
#include "actors/market/domain/ledger/seller.hpp"
#include "actors/market/domain/sales/order.hpp"
#include "actors/market/domain/tickets/ticket.hpp"
#include "actors/runtime/answers.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

struct FeedRecord;  // persistence/journal.hpp

// A record's place in this node's feed: dense, from 1.
using FeedSeq = std::uint64_t;

template <class A>
struct Happened {
  typename A::Key id;
  typename A::Event event;
};

struct FeedEntry {
  FeedSeq seq = 0;
  // A sum over the record: two histories that differ at this place differ in it.
  std::uint32_t mark = 0;
  Version version = 0;
  // monostate: nobody's business (an account, a key), or a form that this build does not know.
  std::variant<std::monostate, Happened<Ticket>, Happened<Order>, Happened<Seller>> what;
};

// Only records that exist since release 0.4.0 are published, so older history gains no events.
[[nodiscard]] inline bool is_published(const Order::RefundChanged& changed) {
  return changed.entry && (!changed.entry->source || changed.entry->source->has_tickets());
}
// Of a basket or a gift card, only disputes are published.
[[nodiscard]] inline bool is_published(const Order::Placed& placed) {
  return !placed.basket && !placed.gift_card;
}
[[nodiscard]] inline bool is_published(const Order::Paid& paid) {
  return !paid.entry || !paid.entry->source || paid.entry->source->has_tickets();
}
[[nodiscard]] inline bool is_published(const OrderId& id, const Order::Cancelled& cancelled) {
  return cancelled.ticket.bytes() != id.bytes();
}
[[nodiscard]] inline bool is_published(const Order::DisputeChanged& changed) {
  return changed.entry.has_value() || changed.dispute.answer_by.has_value() ||
         changed.dispute.is_under_appeal.has_value();
}

// A function of the record alone, so that a live stream, a replay and a poll tell the same.
// The one exception is the title of a ticket that was taken down later.
[[nodiscard]] FeedEntry feed_entry(const FeedRecord& record);

// Told to no client: the front of every node hears it, to end sessions.
[[nodiscard]] std::optional<Account::SignedOut> sign_out_in(const FeedRecord& record);

class FeedService {
 public:
  virtual ~FeedService() = default;
  // Every record after `piece.after`, also the private ones. Only the last piece is short.
  Task<std::vector<FeedEntry>> read(Piece piece);
  // The same for a caller that has to block, because `done` gets the entries on a reader's thread.
  virtual void read_on_worker(Piece piece, Callback<std::vector<FeedEntry>> done) = 0;
};

class Door;
[[nodiscard]] std::unique_ptr<FeedService> make_feed_service(Door& door);

}  // namespace usher

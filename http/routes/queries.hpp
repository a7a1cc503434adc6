// The market's lists, the feed and claims of request keys, awaited.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "actors/market/market.hpp"
#include "actors/market/core/once.hpp"
#include "service/ask.hpp"
#include "service/cluster/feed_names.hpp"

namespace usher::http {

inline asio::awaitable<Answered<Page<TicketRow>>> tickets_for_sale(Market& market,
                                                                   TicketSearch search) {
  auto start = [&market, search = std::move(search)](Callback<Page<TicketRow>> done) mutable {
    market.tickets_for_sale(std::move(search), std::move(done));
  };
  return answer_of<Page<TicketRow>>(std::move(start));
}

inline asio::awaitable<Answered<Seen<Ticket>>> get_stale(Market& market, TicketId id,
                                                         TimeMs deadline) {
  auto start = [&market, id, deadline](Callback<Seen<Ticket>> done) {
    market.get_stale(id, deadline, std::move(done));
  };
  return answer_of<Seen<Ticket>>(std::move(start));
}

inline asio::awaitable<Answered<Page<TicketRow>>> tickets_of(Market& market, UserId owner,
                                                             PageRequest page) {
  auto start = [&market, owner = std::move(owner),
                page = std::move(page)](Callback<Page<TicketRow>> done) mutable {
    market.tickets_of(std::move(owner), std::move(page), std::move(done));
  };
  return answer_of<Page<TicketRow>>(std::move(start));
}

inline asio::awaitable<Answered<Page<OrderRow>>> orders_of(Market& market, UserId buyer,
                                                           PageRequest page) {
  auto start = [&market, buyer = std::move(buyer),
                page = std::move(page)](Callback<Page<OrderRow>> done) mutable {
    market.orders_of(std::move(buyer), std::move(page), std::move(done));
  };
  return answer_of<Page<OrderRow>>(std::move(start));
}

inline asio::awaitable<Answered<Claim>> claimed(Market& market, MadeOnce once,
                                                RequestKey::AnyId proposed) {
  auto start = [&market, once = std::move(once), proposed](Callback<Claim> done) {
    claim(market, once, proposed, std::move(done));
  };
  return answer_of<Claim>(std::move(start));
}

inline asio::awaitable<Answered<std::vector<FeedEntry>>> feed(Market& market, Piece piece) {
  auto start = [&market, piece = std::move(piece)](Callback<std::vector<FeedEntry>> done) mutable {
    market.feed(std::move(piece), std::move(done));
  };
  return answer_of<std::vector<FeedEntry>>(std::move(start));
}

// Behind that record of this node's feed; nullopt: it is not so long.
inline asio::awaitable<Answered<std::optional<ShardPlaces>>> places_at(FeedNames& names,
                                                                       FeedSeq seq,
                                                                       std::string client) {
  auto start = [&names, seq, client = std::move(client)](auto done) mutable {
    names.places_at(seq, std::move(client), std::move(done));
  };
  return answer_of<std::optional<ShardPlaces>>(std::move(start));
}

}  // namespace usher::http

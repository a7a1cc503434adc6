#include "actors/market/events/feed.hpp"

#include "actors/market/core/codec.hpp"
#include "actors/market/tickets/hidden_listings.hpp"
#include "persistence/record_mark.hpp"

namespace usher {
namespace {

template <class A>
void decode_into(FeedEntry& entry, const Record& record) {
  const auto id = key_of<A>(record.stream);
  if (!id) return;
  auto event = decode_event<A>(record.type, record.schema, record.payload);
  if (event) entry.what = Happened<A>{*id, *std::move(event)};
}

}  // namespace

FeedEntry feed_entry(const FeedRecord& fed) {
  FeedEntry entry{
      .seq = fed.seq, .mark = mark_of(fed.record), .version = fed.record.version, .what = {}};
  decode_into<Ticket>(entry, fed.record);
  if (std::holds_alternative<std::monostate>(entry.what)) decode_into<Order>(entry, fed.record);
  if (fed.record.type == static_cast<std::uint16_t>(RecordType::seller_transfer_changed))
    decode_into<Seller>(entry, fed.record);
  auto* ticket = std::get_if<Happened<Ticket>>(&entry.what);
  if (ticket && is_listing_hidden(ticket->id, Ticket::listing_in(ticket->event).show))
    Ticket::listing_in(ticket->event).title = Ticket::removed_title;
  return entry;
}

std::optional<Account::SignedOut> sign_out_in(const FeedRecord& fed) {
  const Record& record = fed.record;
  if (record.type != static_cast<std::uint16_t>(RecordType::account_signed_out))
    return std::nullopt;
  const auto event = decode_event<Account>(record.type, record.schema, record.payload);
  return event ? std::optional{std::get<Account::SignedOut>(*event)} : std::nullopt;
}

}  // namespace usher

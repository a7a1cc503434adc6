// Remote queries: any bytes are either refused or exactly what the encoder writes. Merging keeps
// its bounds, and a row decoder always makes progress.
#include <cstdint>
#include <cstdlib>
#include <string>

#include "actors/market/core/list_query.hpp"
#include "actors/market/domain/tickets/ticket.hpp"
#include "actors/market/events/delivery/subscription_row_format.hpp"
#include "actors/market/sales/order_queries.hpp"
#include "actors/market/sales/order_service.hpp"
#include "actors/runtime/queries/log_pages.hpp"
#include "actors/runtime/queries/query_frames.hpp"
#include "tests/fuzz/target.hpp"

namespace query_frames_fuzz {

namespace {

using namespace usher;

void demand(bool condition) {
  if (!condition) std::abort();
}

template <class R>
void check_row(std::string_view bytes) {
  ByteReader in{bytes};
  R row{};
  get(in, row);
  if (!in.ok()) return;
  demand(in.rest().size() < bytes.size());
  ByteWriter out;
  put(out, row);
  demand(read_all<R>(out.view()).has_value());
}

void check_page(const std::string& bytes) {
  const auto page = parse_encoded_page(bytes);
  if (!page) return;
  demand(encode(*page) == bytes);
  demand(page->entries.empty() || !merge_pages({bytes, bytes}, keys_ascending, 2));
  const auto merged = merge_pages({bytes}, keys_ascending, 2);
  if (!merged) return;
  demand(merged->entries.size() <= 2);
  demand(merged->stopped_at || merged->entries.size() == page->entries.size());
  for (const auto& entry : merged->entries)
    demand(!merged->stopped_at || entry.key <= *merged->stopped_at);
}

void check_log_part(const std::string& bytes) {
  LogRange range{LogPosition(4), {}, 2};
  const auto page = merge_log_parts({bytes}, range);
  if (!page) return;
  demand(page->records.size() <= range.limit && (!page->has_more || !page->records.empty()));
  for (const FeedRecord& each : page->records)
    demand(each.record.offset == range.after.at(each.record.shard)++);
}

}  // namespace

int test_one_input(const std::uint8_t* data, std::size_t size) {
  const std::string bytes{reinterpret_cast<const char*>(data), size};
  if (const auto request = parse_query_request(bytes)) demand(encode(*request) == bytes);
  check_page(bytes);
  check_log_part(bytes);
  check_row<TicketRow>(bytes);
  check_row<TicketChecked<OrderRow>>(bytes);
  check_row<HistoryEntry<Order>>(bytes);
  check_row<UnsettledRow>(bytes);
  check_row<TokenRow>(bytes);
  check_row<SubscriptionRow>(bytes);
  return 0;
}

const usher::fuzz::Target registration{"query_frames", test_one_input};

}  // namespace query_frames_fuzz

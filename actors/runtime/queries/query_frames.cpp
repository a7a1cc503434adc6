#include "actors/runtime/queries/query_frames.hpp"

#include <map>
#include <utility>

#include "base/bytes.hpp"

namespace usher {

std::string encode(const QueryRequest& request) {
  ByteWriter out;
  out.u16(request.id).varint(request.shards.size());
  for (const ShardNumber shard : request.shards) out.u16(shard);
  out.text(request.arguments);
  return out.take();
}

std::optional<QueryRequest> parse_query_request(std::string_view bytes) {
  if (bytes.size() > query_request_bytes_max) return std::nullopt;
  ByteReader in{bytes};
  QueryRequest request;
  request.id = in.u16();
  for (std::uint64_t left = in.varint(); left > 0 && in.ok(); --left) {
    const ShardNumber shard = in.u16();
    if (!request.shards.empty() && shard <= request.shards.back()) return std::nullopt;
    request.shards.push_back(shard);
  }
  request.arguments = in.text();
  if (!in.done() || request.shards.empty()) return std::nullopt;
  return request;
}

std::string encode(const EncodedPage& page) {
  ByteWriter out;
  out.varint(page.entries.size());
  for (const auto& entry : page.entries) out.text(entry.key).text(entry.rows);
  out.boolean(page.stopped_at.has_value());
  if (page.stopped_at) out.text(*page.stopped_at);
  return out.take();
}

std::optional<EncodedPage> parse_encoded_page(std::string_view bytes) {
  if (bytes.size() > query_result_bytes_max) return std::nullopt;
  ByteReader in{bytes};
  const std::uint64_t count = in.varint();
  if (count > query_entries_max) return std::nullopt;
  EncodedPage page;
  while (page.entries.size() < count && in.ok()) {
    auto& entry = page.entries.emplace_back();
    entry.key = in.text();
    entry.rows = in.text();
  }
  if (in.boolean()) page.stopped_at = std::string{in.text()};
  if (!in.done()) return std::nullopt;
  return page;
}

std::optional<EncodedPage> merge_pages(const std::vector<std::string>& pages, KeyOrder precedes,
                                       std::size_t limit) {
  if (limit == 0) return std::nullopt;
  EncodedPage merged;
  std::map<std::string, std::string, KeyOrder> sorted{precedes};
  for (const std::string& bytes : pages) {
    auto page = parse_encoded_page(bytes);
    if (!page) return std::nullopt;
    for (auto& entry : page->entries)
      if (!sorted.emplace(std::move(entry.key), std::move(entry.rows)).second) return std::nullopt;
    if (page->stopped_at && (!merged.stopped_at || precedes(*page->stopped_at, *merged.stopped_at)))
      merged.stopped_at = std::move(page->stopped_at);
  }
  for (auto& [key, rows] : sorted) {
    if (merged.stopped_at && precedes(*merged.stopped_at, key)) break;
    if (merged.entries.size() == limit) {
      merged.stopped_at = merged.entries.back().key;
      break;
    }
    merged.entries.push_back({key, std::move(rows)});
  }
  return merged;
}

}  // namespace usher

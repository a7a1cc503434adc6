// The wire format of remote queries, and the merging of their pages. Pure. A parser accepts only
// the exact bytes that the encoder writes for some value.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "actors/runtime/shard_scan.hpp"

namespace usher {

inline constexpr std::size_t query_request_bytes_max = 1 << 20;
inline constexpr std::size_t query_result_bytes_max = 8 << 20;  // from one replica
inline constexpr std::size_t query_entries_max = 1 << 20;       // of one page

// Chosen by the application. A query whose arguments or rows change their format needs a new id.
// Ids from 0xfe00 on are reserved for the runtime.
using QueryId = std::uint16_t;

struct QueryRequest {
  QueryId id = 0;
  ShardSet shards;  // not empty
  std::string arguments;
};

[[nodiscard]] std::string encode(const QueryRequest& request);
[[nodiscard]] std::optional<QueryRequest> parse_query_request(std::string_view bytes);

struct EncodedPage {
  struct Entry {
    std::string key;
    std::string rows;  // zero or more, concatenated
  };
  std::vector<Entry> entries;
  std::optional<std::string> stopped_at;  // the last key examined, if more keys follow
};

[[nodiscard]] std::string encode(const EncodedPage& page);
[[nodiscard]] std::optional<EncodedPage> parse_encoded_page(std::string_view bytes);

// Whether `a` comes before `b` in a list.
using KeyOrder = bool (*)(std::string_view a, std::string_view b);
inline bool keys_ascending(std::string_view a, std::string_view b) { return a < b; }
inline bool keys_descending(std::string_view a, std::string_view b) { return b < a; }

// Merges encoded pages of disjoint shard sets into the first `limit` entries. The result ends no
// later than the earliest unfinished scan, so the next page skips nothing.
// nullopt: a page is malformed, or a key occurs twice because a scan ignored its shard set.
[[nodiscard]] std::optional<EncodedPage> merge_pages(const std::vector<std::string>& pages,
                                                     KeyOrder precedes, std::size_t limit);

}  // namespace usher

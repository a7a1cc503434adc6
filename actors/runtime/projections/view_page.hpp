// One page of a view. Its cursor is the last row key, in hex. Blocks on the disk: for readers.
#pragma once

#include <algorithm>
#include <utility>

#include "actors/runtime/projections/page_of_rows.hpp"
#include "base/hex.hpp"

namespace usher {

// R is built from an aggregate's key, version and state. The page ends early, with a cursor, once
// `is_spent()`. A cursor from another list gives an empty page.
template <class A, class R, class IsSpent, class Accept>
Answered<Page<R>> read_view_page(const Journal& journal, RowQuery query, const PageRequest& request,
                                 const ShardScan& scan, IsSpent is_spent, Accept accept) {
  if (request.after) {
    query.after = from_hex(*request.after);
    if (!query.after || !query.after->starts_with(query.prefix)) return Page<R>{};
  }
  Page<R> page;
  constexpr std::size_t reserved_rows_max = 128;
  const auto is_full = [&] { return page.rows.size() >= request.limit || is_spent(); };
  const auto take = [&](const Row& stored, RowState<A>&& found) {
    R row{std::move(found.key), found.version, std::move(found.state)};
    if (!accept(row)) return;
    if (page.rows.empty())
      page.rows.reserve(std::min<std::size_t>(request.limit, reserved_rows_max));
    page.rows.push_back(std::move(row));
    scan.add_entry(stored.key);
  };
  const auto last = read_page_of<A>(journal, query, is_full, take, scan);
  if (!last) return failed_with(Failure::unavailable);
  if (*last) page.next = to_hex(**last);
  return page;
}

template <class A, class R>
Answered<Page<R>> read_view_page(const Journal& journal, RowQuery query, const PageRequest& request,
                                 const ShardScan& scan) {
  return read_view_page<A, R>(
      journal, std::move(query), request, scan, [] { return false; },
      [](const R&) { return true; });
}

}  // namespace usher

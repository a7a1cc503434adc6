// A write that depends on what it meets: which version it may be made on.
#pragma once

#include <algorithm>
#include <expected>
#include <optional>

#include "http/core/conditional.hpp"
#include "http/core/context.hpp"
#include "http/core/problem.hpp"

namespace usher::http {

// Whether a restore may have discarded a different state with this version number: the aggregate
// is older than the restore, and the version is newer.
template <class A, class Service>
Task<bool> may_be_reused(Service& service, typename A::Key id, Version version) {
  const Piece first_piece{0, 1}, last_piece{version - 1, 1};
  const auto first = co_await service.history(id, first_piece);
  if (!first.empty() && first.front().follows_restore) co_return false;
  const auto last = co_await service.history(id, last_piece);
  co_return last.empty() || last.front().follows_restore;
}

// The condition for AskOptions; nullopt: any version. One version needs no look, because the
// aggregate compares it; for the rest the version that was judged here is the one that must still
// stand when the write is made.
template <class A, class Service>
RouteTask<std::optional<Version>> version_to_write(Context& context, Service& service,
                                                   typename A::Key id, WriteConditions conditions) {
  const bool looks =
      conditions.if_absent || !conditions.if_none_match.empty() || !conditions.unmarked.empty();
  if (!looks && !conditions.if_match) co_return std::nullopt;
  if (!looks && conditions.if_match->size() == 1) co_return conditions.if_match->front();

  const auto seen = co_await service.get(id, context.deadline());
  const auto holds = [&](const std::vector<Version>& versions) {
    return std::find(versions.begin(), versions.end(), seen.version) != versions.end();
  };
  bool is_stale = conditions.if_match && !holds(*conditions.if_match);
  if (holds(conditions.unmarked)) {
    const auto is_ambiguous = co_await may_be_reused<A>(service, id, seen.version);
    if (is_ambiguous) co_return std::unexpected{ambiguous_version(seen.version)};
    is_stale = false;
  }
  if (is_stale)
    co_return std::unexpected{problem(Refusal{Rejection::stale_version, seen.version, {}})};
  if (conditions.if_absent || holds(conditions.if_none_match))
    co_return std::unexpected{exists_already(seen.version)};
  co_return seen.version;
}

// The same from the request's headers.
template <class A, class Service>
RouteTask<std::optional<Version>> required_version(Context& context, const Request& request,
                                                   Service& service, typename A::Key id) {
  const auto conditions = co_await conditions_of(request, context.history());
  co_return co_await version_to_write<A>(context, service, id, conditions);
}

}  // namespace usher::http

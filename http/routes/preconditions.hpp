// A write that depends on what it meets: which version it may be made on.
#pragma once

#include <algorithm>
#include <optional>
#include <tl/expected.hpp>
#include <utility>

#include "http/routes/context.hpp"
#include "http/views/conditional.hpp"
#include "http/views/problem.hpp"
#include "service/ask.hpp"

namespace usher::http {

// Whether a restore may have discarded a different state with this version number: the aggregate
// is older than the restore, and the version is newer.
template <class A, class Service>
asio::awaitable<Answered<bool>> may_be_reused(Service& service, typename A::Key id,
                                              Version version) {
  const Piece first_piece{0, 1}, last_piece{version - 1, 1};
  auto reading_first = history<A>(service, id, first_piece);
  const auto first = co_await std::move(reading_first);
  if (!first) co_return tl::unexpected{first.error()};
  if (!first->empty() && first->front().follows_restore) co_return false;
  auto reading_last = history<A>(service, id, last_piece);
  const auto last = co_await std::move(reading_last);
  if (!last) co_return tl::unexpected{last.error()};
  co_return last->empty() || last->front().follows_restore;
}

// The condition for AskOptions; nullopt: any version. One version needs no look, because the
// aggregate compares it; for the rest the version that was judged here is the one that must still
// stand when the write is made.
template <class A, class Service>
asio::awaitable<tl::expected<std::optional<Version>, Response>> version_to_write(
    Context& context, Service& service, typename A::Key id, WriteConditions conditions) {
  using Judged = tl::expected<std::optional<Version>, Response>;
  const bool looks =
      conditions.if_absent || !conditions.if_none_match.empty() || !conditions.unmarked.empty();
  if (!looks && !conditions.if_match) co_return Judged{std::nullopt};
  if (!looks && conditions.if_match->size() == 1) co_return Judged{conditions.if_match->front()};

  auto asking = get<A>(service, id, context.deadline());
  const auto seen = co_await std::move(asking);
  if (!seen) co_return tl::unexpected{problem(seen.error())};
  const auto holds = [&](const std::vector<Version>& versions) {
    return std::find(versions.begin(), versions.end(), seen->version) != versions.end();
  };
  bool is_stale = conditions.if_match && !holds(*conditions.if_match);
  if (holds(conditions.unmarked)) {
    auto checking = may_be_reused<A>(service, id, seen->version);
    const auto is_ambiguous = co_await std::move(checking);
    if (!is_ambiguous) co_return tl::unexpected{problem(is_ambiguous.error())};
    if (*is_ambiguous) co_return tl::unexpected{ambiguous_version(seen->version)};
    is_stale = false;
  }
  if (is_stale)
    co_return tl::unexpected{problem(Refusal{Rejection::stale_version, seen->version, {}})};
  if (conditions.if_absent || holds(conditions.if_none_match))
    co_return tl::unexpected{exists_already(seen->version)};
  co_return Judged{seen->version};
}

// The same from the request's headers.
template <class A, class Service>
asio::awaitable<tl::expected<std::optional<Version>, Response>> required_version(
    Context& context, const Request& request, Service& service, typename A::Key id) {
  const auto conditions = conditions_of(request, context.history());
  if (!conditions) co_return tl::unexpected{problem(Complaints{conditions.error()})};
  auto judging = version_to_write<A>(context, service, id, *conditions);
  co_return co_await std::move(judging);
}

}  // namespace usher::http

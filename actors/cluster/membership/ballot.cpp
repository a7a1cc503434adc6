#include "actors/cluster/membership/ballot.hpp"

#include <algorithm>
#include <string>
#include <utility>

#include "actors/cluster/membership/greeting.hpp"

namespace usher {
namespace {

// Above all that were heard of, and never another node's.
std::uint32_t next_number(const Standing& known, NodeNumber self) {
  constexpr std::uint32_t step = 16;
  static_assert(nodes_max < step);
  std::uint32_t most = known.ballot;
  for (const Placement& place : known.places) most = std::max(most, place.count);
  return (most / step + 1) * step + self;
}

Ballot::Next no(Failure why, std::string words) {
  return {{}, std::unexpected(Refusal{why, 0, std::move(words)})};
}

}  // namespace

Ballot::Next Ballot::next(const Founding& founding, const NodesSeen& seen, std::int64_t now_ms) {
  const Standing& own = founding.own();
  const bool has_ballots = own.version >= link_version_of_ballots;
  const bool is_latest = !has_ballots || (number_ != 0 && own.ballot == number_);
  // Without ballots two stores may be given one place, and the other one has it now.
  const auto* place = word_ ? std::get_if<Placement>(&*word_) : nullptr;
  if (place && place_at(own, place->node).store != place->store) word_.reset();
  const auto is_settled = [&](const auto& word) { return founding.is_settled(word); };
  if (is_latest && word_ && std::visit(is_settled, *word_)) return {{}, about_};
  if (now_ms >= due_ms_)
    return has_spoken_ ? no(Failure::unknown,
                            "no quorum answered in time; the change may or may not have been "
                            "applied: retry it")
                       : no(Failure::timed_out,
                            "no quorum answered in time; nothing has changed: retry it");
  const bool may_speak = !has_ballots || founding.is_ballot_known();
  if (is_latest ? word_ || !may_speak : now_ms < again_ms_) return {};

  auto changed = change_nodes(own, change_, seen);
  // Outvoted, its word may have been taken over all the same.
  if (!changed && has_spoken_)
    return no(Failure::unknown,
              "a concurrent change interfered; check with `usher cluster status` whether this one "
              "was applied. A retry was refused: " +
                  changed.error());
  if (!changed) return no(Failure::unavailable, std::move(changed.error()));
  if (!is_latest) return begin(own, seen.self, now_ms);
  about_ = changed->node;
  Standing now = std::move(changed->standing);
  has_spoken_ = has_spoken_ || now != own;
  // What is so already is said again, by this number: else a word that a few have of an earlier
  // ballot would undo it when they come back.
  if (has_ballots && now == own)
    now = change_.is_of_leads() ? with_word(own, own.leads.homes)
                                : with_word(own, place_at(own, about_));
  if (change_.is_of_leads())
    word_ = now.leads;
  else
    word_ = place_at(now, about_);
  if (now == own) return next(founding, seen, now_ms);
  return {std::move(now), {}};
}

Ballot::Next Ballot::begin(Standing own, NodeNumber self, std::int64_t now_ms) {
  own.ballot = number_ = next_number(own, self);
  word_.reset();
  again_ms_ = now_ms + self * pause_ms_;
  pause_ms_ *= 2;
  return {std::move(own), {}};
}

}  // namespace usher

#include "actors/runtime/replication/rounds.hpp"

#include <algorithm>

#include "consensus/operations.hpp"

namespace usher {

Rounds::Rounds(std::size_t shard_count, const RoundOptions& options)
    : options_(options), shards_(shard_count) {}

// ---- of one shard

void Rounds::read(ShardNumber shard, Epoch epoch, Ticket ticket) {
  if (epoch == 0 || shards_[shard].epoch != epoch) return done_.push_back({ticket, false});
  want(shard, {Reader::Kind::one, ticket});
}

void Rounds::want(ShardNumber number, const Reader& reader) {
  Shard& shard = shards_[number];
  if (shard.behind.empty()) wanted_.push_back(number);
  shard.behind.push_back(reader);
}

// One round of a shard at a time: whoever comes meanwhile shares the next.
void Rounds::ask(consensus::Operations& operations) {
  const bool may_begin =
      fences_.empty() || (is_placed_ && ticks_ - fences_.back().began >= options_.overtake_after);
  if (may_begin && !next_all_.empty()) begin_all();
  for (All& all : fences_)
    if (std::exchange(all.has_missed_leader, false)) ask_all(all, /*is_repeat=*/true);
  for (const ShardNumber number : std::exchange(unanswered_, {}))
    if (shards_[number].round != 0) operations.read(number, shards_[number].round);
  std::vector<ShardNumber> later;
  for (const ShardNumber number : std::exchange(wanted_, {})) {
    Shard& shard = shards_[number];
    if (shard.behind.empty()) continue;  // the lead was lost
    if (shard.round != 0) {
      later.push_back(number);
      continue;
    }
    shard.round = ++numbers_;
    ++begun_;
    shard.asked = ticks_;
    shard.within = std::exchange(shard.behind, {});
    operations.read(number, shard.round);
  }
  wanted_.insert(wanted_.end(), later.begin(), later.end());
}

void Rounds::on_index(ShardNumber number, std::uint64_t round, LogIndex index) {
  Shard& shard = shards_[number];
  if (shard.round != round) return;  // of a lead that was lost
  shard.round = shard.stuck_for = 0;
  for (const Reader& reader : std::exchange(shard.within, {})) tell(number, reader, index);
}

void Rounds::tell(ShardNumber number, const Reader& reader, std::optional<LogIndex> index) {
  switch (reader.kind) {
    case Reader::Kind::one:
      if (index && *index > shards_[number].applied)
        shards_[number].unapplied.emplace_back(*index, reader.id);
      else
        done_.push_back({reader.id, index.has_value()});
      return;
    case Reader::Kind::all: {
      const auto all = std::ranges::find(fences_, reader.id, &All::number);
      if (all == fences_.end() || !index || !all->lacks_index(number)) return;
      all->indexes[number] = index;
      advance(*all, number);
      return finish_fences();
    }
    case Reader::Kind::other: {
      const auto other = others_.find(reader.id);
      if (index) other->second.answer.shards.push_back({number, *index});
      if (--other->second.unknown > 0) return;
      letters_.push_back({other->second.node, std::move(other->second.answer)});
      others_.erase(other);
    }
  }
}

void Rounds::on_lead(ShardNumber number, Epoch epoch) {
  shards_[number].epoch = epoch;
  if (epoch == 0) give_up(number);
}

void Rounds::on_new_leader(ShardNumber shard) {
  for (All& all : fences_)
    if (all.lacks_index(shard)) all.has_missed_leader = true;
}

void Rounds::give_up(ShardNumber number) {
  Shard& shard = shards_[number];
  shard.round = shard.stuck_for = 0;
  for (const Reader& reader : std::exchange(shard.within, {})) tell(number, reader, std::nullopt);
  for (const Reader& reader : std::exchange(shard.behind, {})) tell(number, reader, std::nullopt);
  for (const auto& [index, ticket] : std::exchange(shard.unapplied, {}))
    done_.push_back({ticket, false});
}

void Rounds::on_applied(ShardNumber number, LogIndex index) {
  Shard& shard = shards_[number];
  shard.applied = index;
  shard.stuck_for = 0;
  while (!shard.unapplied.empty() && shard.unapplied.front().first <= index) {
    done_.push_back({shard.unapplied.front().second, true});
    shard.unapplied.pop_front();
  }
  if (fences_.empty()) return;
  for (All& all : fences_) advance(all, number);
  finish_fences();
}

// A core may never answer (docs/internals/consensus.md, rule 13). The round stays the same: where
// the way is long, the answer to the first question comes behind the second.
void Rounds::ask_again() {
  for (ShardNumber number = 0; number < count(); ++number) {
    Shard& shard = shards_[number];
    if (shard.round == 0 || ticks_ - shard.asked <= options_.patience) continue;
    shard.asked = ticks_;
    unanswered_.push_back(number);
  }
}

// ---- of all

void Rounds::read_all(Ticket ticket, ShardSet shards) {
  for (const ShardNumber shard : shards)
    if (shard >= count() || shards_[shard].coverage == Coverage::none)
      return done_.push_back({ticket, false});
  next_all_.push_back({ticket, ticks_, std::move(shards)});
}

void Rounds::cover(ShardNumber shard, bool is_covered) {
  is_placed_ = true;
  Coverage& coverage = shards_[shard].coverage;
  if (is_covered == (coverage != Coverage::none)) return;
  coverage = is_covered ? Coverage::joining : Coverage::none;
  if (is_covered) return next_all_.push_back({std::nullopt, ticks_, {shard}});
  const auto fails = [&](const ReaderOfAll& reader) {
    const bool needs_it = std::ranges::count(reader.shards, shard) > 0;
    if (needs_it) reply(reader, false);
    return needs_it;
  };
  std::erase(covered_, shard);
  std::erase_if(next_all_, fails);
  for (All& all : fences_) {
    std::erase_if(all.readers, fails);
    advance(all, shard);
  }
  finish_fences();
}

void Rounds::begin_all() {
  All& all = fences_.emplace_back();
  all.number = ++numbers_;
  all.began = ticks_;
  all.readers = std::exchange(next_all_, {});
  all.indexes.resize(shards_.size());
  all.is_pending.resize(shards_.size());
  bool wants_all = false;
  for (const ReaderOfAll& reader : all.readers) {
    wants_all = wants_all || reader.shards.empty();
    for (const ShardNumber shard : reader.shards) all.is_pending[shard] = true;
  }
  for (ShardNumber shard = 0; shard < count(); ++shard) {
    if (wants_all && shards_[shard].coverage != Coverage::none) all.is_pending[shard] = true;
    if (all.is_pending[shard]) ++all.pending;
  }
  ask_all(all, /*is_repeat=*/false);
  finish_fences();
}

// Again, too, and then what is known stays so: whoever leads a shard since, up to there it was
// committed when somebody had begun to read.
void Rounds::ask_all(All& all, bool is_repeat) {
  ReplicaSet leaders;  // bit 0: one is unknown
  RoundAsk ask{all.number};
  for (ShardNumber shard = 0; shard < count(); ++shard) {
    if (!all.lacks_index(shard)) continue;
    ask.shards.push_back(shard);
    leaders.set(std::min(shards_[shard].leader, nodes_max));
    if (shards_[shard].epoch != 0) want(shard, {Reader::Kind::all, all.number});
  }
  all.asked = ticks_;
  if (leaders.none()) return;
  if (is_repeat || leaders[0]) leaders.set();
  if (ask.shards.size() == count()) ask.shards.clear();
  for (NodeNumber node = 1; node <= options_.nodes; ++node)
    if (node != options_.self && leaders[node]) letters_.push_back({node, ask});
}

void Rounds::advance(All& all, ShardNumber number) {
  Shard& shard = shards_[number];
  const bool is_reached = all.indexes[number] && *all.indexes[number] <= shard.applied;
  if (!all.is_pending[number] || (!is_reached && shard.coverage != Coverage::none)) return;
  all.is_pending[number] = false;
  all.has_advanced = true;
  --all.pending;
  if (shard.coverage != Coverage::joining) return;
  shard.coverage = Coverage::covered;
  covered_.push_back(number);
}

void Rounds::finish_fences() {
  fences_.remove_if([this](const All& all) {
    if (all.pending > 0) return all.readers.empty();
    for (const ReaderOfAll& reader : all.readers) reply(reader, true);
    return true;
  });
}

// A reader of some shards does not wait for the others of its fence.
std::vector<Rounds::Done> Rounds::take_done() {
  for (All& all : fences_) {
    if (!std::exchange(all.has_advanced, false)) continue;
    const auto is_pending = [&all](ShardNumber shard) -> bool { return all.is_pending[shard]; };
    std::erase_if(all.readers, [&](const ReaderOfAll& reader) {
      if (reader.shards.empty() || std::ranges::any_of(reader.shards, is_pending)) return false;
      reply(reader, true);
      return true;
    });
  }
  return std::exchange(done_, {});
}

void Rounds::reply(const ReaderOfAll& reader, bool is_fresh) {
  if (reader.ticket) done_.push_back({*reader.ticket, is_fresh});
}

// By when they came: the round before theirs may have been in vain, too.
void Rounds::give_up_late(std::vector<ReaderOfAll>& readers, std::uint64_t ticks_max) {
  std::erase_if(readers, [&](const ReaderOfAll& reader) {
    const bool is_late = reader.ticket && ticks_ - reader.came > ticks_max;
    if (is_late) reply(reader, false);
    return is_late;
  });
}

void Rounds::tick(bool is_cut_off) {
  ++ticks_;
  const std::uint64_t ticks_max = is_cut_off ? options_.ticks_cut_off : options_.ticks_max;
  for (ShardNumber number = 0; number < count();
       ++number) {  // a lead may outlast a disk that hangs
    Shard& shard = shards_[number];
    if ((shard.round != 0 || !shard.unapplied.empty()) && ++shard.stuck_for > ticks_max)
      give_up(number);
  }
  ask_again();
  give_up_late(next_all_, ticks_max);
  for (All& all : fences_) give_up_late(all.readers, ticks_max);
  finish_fences();
  for (All& all : fences_)
    if (ticks_ - all.asked > options_.patience) ask_all(all, /*is_repeat=*/true);
}

void Rounds::hear(NodeNumber from, const RoundAsk& ask) {
  const std::uint64_t id = ++numbers_;
  Other& other = others_[id];
  other = {from, {ask.number, {}}, 0};
  for (ShardNumber shard = 0; shard < count(); ++shard) {
    if (shards_[shard].epoch == 0) continue;
    if (!ask.shards.empty() && !std::ranges::binary_search(ask.shards, shard)) continue;
    ++other.unknown;
    want(shard, {Reader::Kind::other, id});
  }
  if (other.unknown > 0) return;
  letters_.push_back({from, std::move(other.answer)});
  others_.erase(id);
}

// Two may say so of one shard, of whom one leads no longer: it could not have had a round since.
void Rounds::hear(NodeNumber, const RoundAnswer& answer) {
  for (const auto& [shard, index] : answer.shards)
    if (shard < shards_.size()) tell(shard, {Reader::Kind::all, answer.number}, index);
}

}  // namespace usher

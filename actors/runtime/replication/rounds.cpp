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
  if (!all_ && !next_all_.empty()) begin_all();
  if (all_ && std::exchange(all_->has_missed_leader, false)) ask_all();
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
    case Reader::Kind::all:
      if (!all_ || all_->number != reader.id || !index || all_->indexes[number]) return;
      all_->indexes[number] = index;
      --all_->unknown;
      return look_at_all();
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
  if (all_ && !all_->indexes[shard]) all_->has_missed_leader = true;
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
  if (all_ && all_->unknown == 0) look_at_all();
}

// A core may never answer (docs/consensus.md, rule 13). The round stays the same: where the way is
// long, the answer to the first question comes behind the second.
void Rounds::ask_again() {
  for (ShardNumber number = 0; number < count(); ++number) {
    Shard& shard = shards_[number];
    if (shard.round == 0 || ticks_ - shard.asked <= options_.patience) continue;
    shard.asked = ticks_;
    unanswered_.push_back(number);
  }
}

// ---- of all

void Rounds::read_all(Ticket ticket) { next_all_.push_back({ticket, ticks_}); }

void Rounds::begin_all() {
  All all;
  all.number = ++numbers_;
  all.readers = std::exchange(next_all_, {});
  all.indexes.resize(shards_.size());
  all.unknown = shards_.size();
  all_ = std::move(all);
  ask_all();
}

// Again, too, and then what is known stays so: whoever leads a shard since, up to there it was
// committed when somebody had begun to read.
void Rounds::ask_all() {
  all_->asked = ticks_;
  for (ShardNumber shard = 0; shard < count(); ++shard)
    if (shards_[shard].epoch != 0 && !all_->indexes[shard])
      want(shard, {Reader::Kind::all, all_->number});
  for (NodeNumber node = 1; node <= options_.nodes; ++node)
    if (node != options_.self) letters_.push_back({node, RoundAsk{all_->number}});
}

void Rounds::look_at_all() {
  if (all_->unknown > 0) return;
  for (std::size_t shard = 0; shard < shards_.size(); ++shard)
    if (*all_->indexes[shard] > shards_[shard].applied) return;
  for (const ReaderOfAll& reader : all_->readers) done_.push_back({reader.ticket, true});
  all_.reset();
}

// By when they came: the round before theirs may have been in vain, too.
void Rounds::give_up_late(std::vector<ReaderOfAll>& readers, std::uint64_t ticks_max) {
  std::erase_if(readers, [&](const ReaderOfAll& reader) {
    const bool is_late = ticks_ - reader.came > ticks_max;
    if (is_late) done_.push_back({reader.ticket, false});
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
  if (!all_) return;
  give_up_late(all_->readers, ticks_max);
  if (all_->readers.empty()) {
    all_.reset();
  } else if (all_->unknown > 0 && ticks_ - all_->asked > options_.patience) {
    ask_all();
  }
}

void Rounds::hear(NodeNumber from, const RoundAsk& ask) {
  const std::uint64_t id = ++numbers_;
  Other& other = others_[id];
  other = {from, {ask.number, {}}, 0};
  for (ShardNumber shard = 0; shard < count(); ++shard) {
    if (shards_[shard].epoch == 0) continue;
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
    if (shard < shards_.size() && all_ && all_->number == answer.number)
      tell(shard, {Reader::Kind::all, answer.number}, index);
}

}  // namespace usher

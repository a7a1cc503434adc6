#include "actors/runtime/replication/copies.hpp"

#include <algorithm>

#include "persistence/journal/copied_parts.hpp"
#include "persistence/journal/record_codec.hpp"

namespace usher {
namespace {

// The last entry may go on behind these records, so its own are taken away, to be asked for again;
// false: there are no others. Should the copy be given up, that entry would not erase the rows of a
// state in its middle, as it never made them. An entry's records have one time.
bool end_with_entry(ShardNumber shard, Offset first, std::vector<std::string>& records) {
  const auto last = decode_record(records.back(), shard, first + records.size() - 1);
  if (!last) return true;  // for whoever derives to refuse
  const auto is_of_last = [&](std::size_t place) {
    const auto record = decode_record(records[place], shard, first + place);
    return record && record->time == last->time;
  };
  std::size_t before = records.size() - 1;
  while (before > 0 && is_of_last(before - 1)) --before;
  if (before > 0) records.resize(before);
  return before > 0;
}

}  // namespace

// ---- that come here

// A later offer is of another leader, or of the same one, who has heard nothing for a while: this
// node had much to do. Then what is under way goes on; what it lacks in the end are some entries.
// So it does while a part is written, behind which no other copy may begin from where the shard
// ends. But who offers less than before has lost its last entries in a crash, and may need this
// very copy to have them committed.
void Copies::hear(NodeNumber from, const CopyOffer& offer, const keys::ShardTail& applied) {
  const auto found = coming_.find(offer.shard);
  if (found != coming_.end()) {
    const Coming& under_way = found->second;
    if (under_way.stage == Coming::Stage::writing) return;
    const bool has_less = offer.end.next < under_way.end.next;
    if (under_way.leader == from && under_way.stage != Coming::Stage::queued && !has_less) return;
  }
  Coming coming;
  coming.number = ++numbers_;
  coming.leader = from;
  coming.message = offer.message;
  coming.end = offer.end;
  coming.from = begin_of(offer, applied);
  coming.heard = ticks_;
  coming_.insert_or_assign(offer.shard, std::move(coming));
  begin_queued();
}

// Parts are committed records, whoever has given them. Else a large shard would never come over a
// link that fails now and then.
keys::ShardTail Copies::begin_of(const CopyOffer& offer, const keys::ShardTail& applied) const {
  const auto parts = parts_end_.find(offer.shard);
  const bool are_of_use = parts != parts_end_.end() && parts->second.index == applied.index &&
                          parts->second.next < offer.end.next;
  return are_of_use ? parts->second : applied;
}

void Copies::begin_queued() {
  auto busy =
      static_cast<std::size_t>(std::count_if(coming_.begin(), coming_.end(), [](const auto& each) {
        return each.second.stage != Coming::Stage::queued;
      }));
  for (auto& [shard, coming] : coming_) {
    if (coming.stage != Coming::Stage::queued || busy >= options_.coming_max) continue;
    ++busy;
    coming.stage = Coming::Stage::asking;
    coming.began = coming.heard = ticks_;  // it may have waited for long
    go_on(shard, coming);
  }
}

// Who asks for no records means the kept rows. A node that knows nothing of this has none to give.
// One who is busy with what has come asks for these, too, however long that takes: who hears
// nothing of a copy gives it up, and its next offer would begin it anew, without end.
void Copies::ask(ShardNumber shard, Coming& coming) {
  coming.asked = ticks_;
  const Offset next = coming.stage == Coming::Stage::asking ? coming.next() : coming.end.next;
  letters_.push_back({coming.leader, encode_frame(CopyAsk{shard, next, coming.end.next})});
}

bool Copies::holds_enough(const Coming& coming) const {
  return coming.bytes >= options_.held_bytes_max ||
         (coming.bytes >= options_.part_bytes_min &&
          ticks_ - coming.began >= options_.held_for_max);
}

void Copies::go_on(ShardNumber shard, Coming& coming) {
  const bool is_part = holds_enough(coming) && coming.next() < coming.end.next &&
                       end_with_entry(shard, coming.from.next, *coming.records);
  if (!coming.kept && !is_part) return ask(shard, coming);
  coming.stage = Coming::Stage::deriving;
  came_.push_back({shard, coming.number, coming.from, coming.records, coming.kept});
}

void Copies::hear(NodeNumber from, const CopyPiece& piece) {
  const auto found = coming_.find(piece.shard);
  if (found == coming_.end()) return;
  Coming& coming = found->second;
  const Offset left = coming.end.next - coming.next();
  const bool is_next = coming.stage == Coming::Stage::asking && coming.leader == from &&
                       piece.from == coming.next() && (left == 0 || piece.records.size() <= left);
  if (!is_next) return;
  coming.heard = ticks_;
  if (left == 0) {
    coming.kept = std::make_shared<const std::vector<std::string>>(piece.records.begin(),
                                                                   piece.records.end());
    return go_on(piece.shard, coming);
  }
  if (piece.records.empty()) return;  // not there yet: asked again soon
  coming.records->insert(coming.records->end(), piece.records.begin(), piece.records.end());
  // Pieces of other shards queue behind this one on the link: their transfers have not failed.
  for (auto& other : coming_)
    if (other.second.leader == from) other.second.heard = ticks_;
  for (const std::string_view record : piece.records) coming.bytes += record.size();
  go_on(piece.shard, coming);
}

void Copies::derived(ShardNumber shard, std::uint64_t number, std::optional<Derived> what) {
  const auto found = coming_.find(shard);
  if (found == coming_.end() || found->second.number != number) return;
  if (!what) return give_up(found);
  Coming& coming = found->second;
  if (auto* part = std::get_if<std::string>(&*what)) {
    coming.part = std::move(*part);
    coming.stage = Coming::Stage::writing;
  } else {
    coming.derived = std::get<WriteBatch>(*std::move(what));
    coming.stage = Coming::Stage::whole;
  }
}

std::optional<Copies::Part> Copies::take_part(const std::function<bool(ShardNumber)>& may_write) {
  for (auto& [shard, coming] : coming_)
    if (coming.part && may_write(shard))
      return Part{shard, coming.number, coming.from.index,
                  *std::exchange(coming.part, std::nullopt)};
  return std::nullopt;
}

void Copies::wrote_part(ShardNumber shard, std::uint64_t number, bool is_of_use) {
  const auto found = coming_.find(shard);
  if (found == coming_.end() || found->second.number != number) return;
  if (!is_of_use) return give_up(found);
  Coming& coming = found->second;
  coming.from = parts_end_[shard] = end_of_part(coming.from, *coming.records);
  coming.records = std::make_shared<std::vector<std::string>>();
  coming.bytes = 0;
  coming.stage = Coming::Stage::asking;
  coming.began = coming.heard = ticks_;
  ask(shard, coming);
}

void Copies::give_up(std::map<ShardNumber, Coming>::iterator coming) {
  refuse(coming->second.leader, coming->first);
  parts_end_.erase(coming->first);
  coming_.erase(coming);
  begin_queued();
}

std::vector<ShardNumber> Copies::whole() const {
  std::vector<ShardNumber> shards;
  for (const auto& [shard, coming] : coming_)
    if (coming.stage == Coming::Stage::whole) shards.push_back(shard);
  return shards;
}

Copies::Whole Copies::take(ShardNumber shard) {
  auto taken = coming_.extract(shard);
  Coming& coming = taken.mapped();
  parts_end_.erase(shard);
  begin_queued();
  return {std::move(coming.message), coming.end, coming.from, std::move(coming.records),
          std::move(coming.derived)};
}

void Copies::refuse(NodeNumber to, ShardNumber shard) {
  letters_.push_back({to, encode_frame(CopyFailed{shard})});
}

// ---- that were offered to others

void Copies::offered(ShardNumber shard, NodeNumber to, const keys::ShardTail& end) {
  offered_[{shard, to}] = {end.index, end.next, ticks_};
}

void Copies::heard_of(const CopyAsk& ask, NodeNumber by) {
  const auto found = offered_.find({ask.shard, by});
  if (found != offered_.end() && ask.until <= found->second.until) found->second.heard = ticks_;
}

void Copies::failed(ShardNumber shard, NodeNumber to) {
  if (offered_.erase({shard, to}) > 0) failed_.emplace_back(shard, to);
}

std::optional<LogIndex> Copies::offered_from(ShardNumber shard) const {
  std::optional<LogIndex> least;
  for (auto offer = offered_.lower_bound({shard, NodeNumber{0}});
       offer != offered_.end() && offer->first.first == shard; ++offer)
    least = std::min(least.value_or(offer->second.index), offer->second.index);
  return least;
}

void Copies::forget(ShardNumber shard) {
  coming_.erase(shard);
  parts_end_.erase(shard);
  std::erase_if(offered_, [shard](const auto& offer) { return offer.first.first == shard; });
  std::erase_if(failed_, [shard](const auto& offer) { return offer.first == shard; });
  std::erase_if(came_, [shard](const Came& came) { return came.shard == shard; });
}

// One that has come, and whose replica has told its leader, ends here, too: that it failed is then
// of no consequence.
void Copies::tick() {
  ++ticks_;
  for (auto offer = offered_.begin(); offer != offered_.end();) {
    const auto& [whom, what] = *offer;
    if (ticks_ - what.heard <= options_.patience) {
      ++offer;
      continue;
    }
    failed_.push_back(whom);
    offer = offered_.erase(offer);
  }
  for (auto next = coming_.begin(); next != coming_.end();) {
    auto& [shard, coming] = *next;
    if (coming.stage == Coming::Stage::asking && ticks_ - coming.heard > options_.patience) {
      next = coming_.erase(next);
      continue;
    }
    if (coming.stage != Coming::Stage::queued && ticks_ - coming.asked >= options_.repeat)
      ask(shard, coming);
    ++next;
  }
  begin_queued();
}

}  // namespace usher

#include "actors/runtime/replication/replicator.hpp"

#include <algorithm>
#include <map>
#include <type_traits>
#include <utility>

#include "actors/runtime/replication/replicator_parts.hpp"
#include "base/invariant.hpp"
#include "consensus/factory.hpp"
#include "persistence/wal/redo.hpp"

namespace usher {
namespace {

// Who was alone has voted for itself, under the number of the first node.
constexpr consensus::ReplicaId alone = 1;

std::unique_ptr<consensus::ConsensusCore> core_of_one() {
  auto made = consensus::make_core(consensus::CoreKind::alone, {});
  INVARIANT(made.has_value());  // it loads nothing, and its configuration is ours
  return *std::move(made);
}

consensus::EntryKind kind_of(LogKind kind) { return static_cast<consensus::EntryKind>(kind); }

}  // namespace

Replicator::Replicator(Journal& journal, std::shared_ptr<consensus::ConsensusCore> core,
                       const ReplicaOptions& options)
    : journal_(journal),
      options_(options),
      needs_ticks_(core != nullptr),
      core_(core ? std::move(core) : core_of_one()),
      operations_(std::make_unique<consensus::Operations>()),
      groups_(journal.shard_count()),
      next_(std::make_unique<Record>()),
      disk_(options.disk),
      kept_(journal.shard_count(), options.log_bytes_max),
      applied_at_(nodes_max + std::size_t{1}, {std::vector<LogIndex>(journal.shard_count())}),
      rounds_(journal.shard_count(),
              {.self = options.self, .nodes = is_in_cluster() ? nodes_max : NodeNumber{1}}),
      copies_(options.copies),
      witnesses_(
          {.self = options.self, .nodes = options.nodes, .patience = options.greeting_patience}),
      homes_({.self = options.self,
              .founders = std::max(options.nodes, NodeNumber{1}),
              .shard_count = journal.shard_count(),
              .spread_at = options.spread_leads_at}),
      read_in_(nodes_max + std::size_t{1}),
      are_open_(nodes_max + std::size_t{1}) {
  know(first_replicas(options.nodes));
  own_ = options.self;
  for (ShardNumber shard = 0; shard < journal.shard_count(); ++shard) {
    newest_epoch_ = std::max(newest_epoch_.load(), journal.applied_end(shard).term);
    groups_[shard].id = own_;
    groups_[shard].config = founding_config();
    directory_.set_readable(shard, journal.holds(shard));
  }
}

Replicator::~Replicator() = default;

// Every log begins with the founders, also on a node that came later.
ShardConfig Replicator::founding_config() const {
  ShardConfig config;
  for (consensus::ReplicaId node = alone; node <= std::max<NodeNumber>(options_.nodes, 1); ++node)
    config.members.voters.push_back(node);
  return config;
}

// What is applied is committed: the group's log begins behind it. A commit that was applied need
// not have been stored.
consensus::Opening Replicator::opening_of(ShardNumber shard) const {
  const LogPlace applied = journal_.applied_end(shard);
  const LoggedPromise promise = journal_.promise(shard);
  consensus::Opening opening;
  opening.replica = groups_[shard].id;
  opening.term = std::max(journal_.log_end(shard).term, promise.term);
  opening.vote = promise.term == opening.term ? promise.vote : alone;
  opening.commit = std::max(applied.index, promise.commit);
  opening.base = {applied.index, applied.term, groups_[shard].config.members};
  for (const LoggedEntry& entry : journal_.waiting(shard)) {
    const auto change = is_in_cluster() ? change_in(entry, stores_.cluster) : std::nullopt;
    opening.log.append(entry.index, entry.term, change ? change->kind : kind_of(entry.kind),
                       change ? change->replica : 0);
  }
  return opening;
}

bool Replicator::leads(ShardNumber shard) const {
  return shard < groups_.size() && groups_[shard].leads && !groups_[shard].is_out &&
         groups_[shard].end == journal_.log_end(shard);
}

// ---- a start

void Replicator::open(ShardNumber shard) {
  INVARIANT(shard < groups_.size() && !std::exchange(groups_[shard].is_open, true));
  groups_[shard].end = journal_.log_end(shard);
  operations_->open(shard, opening_of(shard));
  rounds_.on_applied(shard, journal_.applied_end(shard).index);
  ++open_;
  has_opened_ = true;
  if (!is_in_cluster()) return;
  kept_.begin(shard, journal_.applied_tail(shard));
  groups_[shard].config_index = journal_.applied_end(shard).index;
  for (const LoggedEntry& entry : journal_.waiting(shard)) {
    kept_.append(std::make_shared<const std::string>(encode_entry(entry)));
    note_config(entry);
  }
}

std::expected<std::vector<Epoch>, StorageError> Replicator::lead(
    std::span<const ShardNumber> shards) {
  for (const ShardNumber shard : shards) {
    open(shard);
    operations_->campaign(shard);
  }
  for (int ticks = 0; ticks < lead_ticks_max; ++ticks) {
    Step step;
    take(step);
    if (step.news.has_failed) return std::unexpected(StorageError::unavailable);
    if (led_ == open_) break;
    operations_->tick_all();
  }
  std::vector<Epoch> epochs;
  for (const ShardNumber shard : shards) {
    if (!groups_[shard].leads) return std::unexpected(StorageError::unavailable);
    epochs.push_back(groups_[shard].first.term);
  }
  return epochs;
}

// The record is empty: its number says where the store ends.
std::expected<StorePast, StorageError> Replicator::begin_start(StorePast past, std::uint64_t id,
                                                               NodeStores stores) {
  std::string record = encode_proposal({}, {});
  const auto number = journal_.sync(record);
  if (!number) return std::unexpected(number.error());
  journal_.keep(*number, std::move(record));
  past.begin(id, *number - 1);
  witnesses_.begin(past);
  rounds_.begin(id);
  stores_ = std::move(stores);
  ask_about_members();
  ask_about_homes();
  own_ = replica_at(options_.self);
  if (const auto loaded = load_replicas(); !loaded) return std::unexpected(loaded.error());
  News none;  // no leader is known yet
  look_after_placement(none);
  return past;
}

Replicator::News Replicator::open() {
  witnesses_.tick();
  return turn();
}

void Replicator::open_when_heard() {
  if (is_open() || !witnesses_.are_heard() || !witnesses_.objection().empty()) return;
  has_opened_ = true;
  for (const ShardNumber shard : journal_.held_shards()) open(shard);
  for (NodeNumber node = 1; node <= nodes_max; ++node)
    if (!witnesses_.knows(node)) homes_.lose(node);
  campaign_at_home();
}

void Replicator::campaign_at_home() {
  for (ShardNumber shard = 0; shard < journal_.shard_count(); ++shard) {
    const Group& group = groups_[shard];
    if (group.is_open && homes_.of(shard) == options_.self && !group.is_leader && group.leader == 0)
      operations_->campaign(shard);
  }
}

// ---- a turn

Replicator::Written Replicator::write(std::span<const Append> appends) {
  INVARIANT(!is_syncing());
  Step step;
  step.number = ++turns_;
  // What is refused here was never proposed, so it certainly has not happened.
  std::vector<std::size_t> taken;
  taken.reserve(appends.size());
  for (std::size_t i = 0; i < appends.size(); ++i)
    if (leads(appends[i].shard)) taken.push_back(i);
  if (taken.size() == appends.size()) {
    step.appends = appends;
    step.turn = journal_.prepare(appends);
    take(step);
    return {step.number, std::move(step.outcomes), std::move(step.news)};
  }
  std::vector<Append> some;
  some.reserve(taken.size());
  for (const std::size_t i : taken) some.push_back(appends[i]);
  step.appends = some;
  step.turn = journal_.prepare(some);
  step.places = taken;
  take(step);
  std::vector<std::optional<Outcome>> outcomes(appends.size(),
                                               std::unexpected(StorageError::stale_epoch));
  for (std::size_t i = 0; i < taken.size(); ++i) outcomes[taken[i]] = step.outcomes[i];
  return {step.number, std::move(outcomes), std::move(step.news)};
}

Replicator::News Replicator::tick(bool is_cut_off) {
  ++ticks_;
  for (auto& [node, posts] : untold_) posts.clear();  // heartbeats follow
  operations_->tick_all();
  rounds_.tick(is_cut_off);
  copies_.tick();
  witnesses_.tick();
  const RedoNumber held_by = std::exchange(holding_up_, journal_.holding_up());
  held_up_for_ = holding_up_ != 0 && holding_up_ == held_by ? held_up_for_ + 1 : 0;
  if (is_in_cluster()) tick_members();
  tick_placement();
  look_at_disk();
  if (is_in_cluster()) look_at_homes();
  const bool is_due = ticks_ % options_.home_interval == 0;
  if (is_in_cluster() && (is_leaving_ || disk_.is_late() || is_due)) give_leads_home();
  News news = turn();
  while (!postponed_.empty()) send_postponed(postponed_.begin()->first, news);
  if (is_in_cluster() && disk_.has_word()) tell_all(SlowWord{}, news);
  if (is_in_cluster() && ticks_ % options_.applied_interval == 0) tell_applied(news);
  return news;
}

Replicator::News Replicator::turn() {
  Step step;
  update_holdings(step.news);
  if (step.news.has_failed) return std::move(step.news);
  if (is_in_cluster()) look_after_members();
  take(step);
  return std::move(step.news);
}

void Replicator::take(Step& step) {
  if (is_in_cluster()) open_when_heard();
  if (is_in_cluster()) bring_in_copies();
  if (needs_ticks_) rounds_.ask(*operations_);
  for (const LogPlace& entry : step.turn.entries()) operations_->propose(entry.shard, 1);
  const auto& told = step.turn.outcomes();
  const bool is_for_nothing = step.turn.entries().empty() && step.number != 0 && !is_in_cluster();
  if (operations_->empty() || is_for_nothing) {
    step.outcomes.assign(told.begin(), told.end());
    hold_refusals(step);
    return look_after(step.news);
  }
  hear_core(step);
  for (const ShardNumber shard : step.refused)
    Journal::take_out(step.turn, shard, StorageError::stale_epoch);
  step.outcomes.assign(told.begin(), told.end());
  // What was refused because of those was refused for nothing.
  for (const ShardNumber shard : step.refused)
    for (std::size_t i = 0; i < step.outcomes.size(); ++i)
      if (step.appends[i].shard == shard && !*step.outcomes[i])
        step.outcomes[i] = std::unexpected(StorageError::stale_epoch);
  commits_by_sync(step) ? write_whole(step) : write_and_wait(step);
  for (const auto& [shard, read] : step.reads) rounds_.on_index(shard, read.ticket, read.index);
  look_after(step.news);
}

// ---- what the core says

// The answers stand before what follows from them.
void Replicator::hear_core(Step& step) {
  ++core_turns_;
  const auto results = core_->turn(*operations_);
  operations_->clear();
  results.for_each([&](const auto& result) {
    if constexpr (std::is_same_v<std::remove_cvref_t<decltype(result)>, consensus::Progress>)
      on(result);
    else
      on(result, step);
  });
  INVARIANT(step.answered == step.turn.entries().size());
  hold_votes();
  hand_over();
}

void Replicator::on(const consensus::Answer& answer, Step& step) {
  if (took_change(answer)) return;
  const auto& entries = step.turn.entries();
  INVARIANT(step.answered < entries.size());
  const LogPlace& entry = entries[step.answered++];
  INVARIANT(answer.group == entry.shard);
  INVARIANT(!answer.taken || (answer.first == entry.index && answer.term == entry.term));
  if (!answer.taken) step.refused.push_back(entry.shard);
}

void Replicator::on(const consensus::Ready& ready, Step& step) {
  const ShardNumber shard = ready.group;
  Group& group = groups_[shard];
  INVARIANT(!group.is_out);
  set_leader(shard, ready.leads, ready.leader, step.news);
  auto& committed = ready.needs_sync ? step.committed_later : step.committed;
  if (ready.install) {
    const LogPlace place{shard, ready.install->index, ready.install->term};
    step.appended.push_back({place, {}, true});
    committed.push_back(place);
  }
  std::size_t count = 0;
  ready.append.for_each([&](auto index, auto term, auto kind, auto) {
    ++count;
    const LogPlace place{shard, index, term};
    step.appended.push_back({place, kind});
    if (kind == consensus::EntryKind::empty && ready.leads) group.first = place;
  });
  // The only voter leads in the turn in which it campaigns, so the first entry of its lead may be
  // applied by a sync during which the core does not call it the leader yet.
  if (is_in_cluster() && count == 0 && group.is_leader && !group.leads) {
    const LogPlace applied = journal_.applied_end(shard);
    if (applied.index >= group.first.index && applied.term == group.first.term)
      led_by(group.first, step.news);
  }
  if (count > 0 && ready.committed == ready.append.last()) step.by_sync += count;
  if (ready.hard.is_new())
    step.promises.push_back({shard, ready.hard.term, ready.hard.vote, ready.hard.commit});
  if (ready.committed != 0) committed.push_back({shard, ready.committed, 0});
  group.heard_in = core_turns_;
  group.is_out = ready.needs_sync;
  if (ready.needs_sync) step.synced.push_back(shard);
  for (const consensus::Mail& mail : ready.mail) step.mails.push_back({shard, mail});
  for (const consensus::ReadIndex& read : ready.reads) step.reads.push_back({shard, read});
}

void Replicator::on(const consensus::Meanwhile& meanwhile, Step& step) {
  const ShardNumber shard = meanwhile.group;
  set_leader(shard, meanwhile.leads, meanwhile.leader, step.news);
  for (const consensus::Mail& mail : meanwhile.mail) step.mails.push_back({shard, mail});
  for (const consensus::ReadIndex& read : meanwhile.reads) step.reads.push_back({shard, read});
}

void Replicator::set_leader(ShardNumber shard, bool is_leader, std::uint64_t leader, News& news) {
  Group& group = groups_[shard];
  if (!is_leader) forget_changes(group);
  if (group.is_leader && !is_leader && std::exchange(group.leads, false)) {
    --led_;
    is_report_due_ = true;
    news.deposed.push_back(shard);
    rounds_.on_lead(shard, 0);
  }
  group.is_leader = is_leader;
  // Who leads here takes nothing before its first entry is applied.
  const NodeNumber node = node_of(leader);
  const NodeNumber known = group.leads ? options_.self : node == options_.self ? 0 : node;
  group.leader_id = leader;
  if (std::exchange(group.leader, known) != known) route(shard, news);
}

// ---- alone

// It is the core's word: it says of each entry that it is committed when this is synced. And there
// is nothing to be kept beside the entries: who leads a term has voted for itself in it.
bool Replicator::commits_by_sync(const Step& step) const {
  if (is_in_cluster() || step.appended.empty() || step.by_sync != step.appended.size())
    return false;
  if (!step.refused.empty() || journal_.anything_waits()) return false;
  return std::all_of(step.promises.begin(), step.promises.end(), [&](const LoggedPromise& promise) {
    return promise.vote == alone &&
           std::any_of(step.appended.begin(), step.appended.end(), [&](const auto& entry) {
             return entry.kind == consensus::EntryKind::empty &&
                    entry.place.shard == promise.shard && entry.place.term == promise.term;
           });
  });
}

void Replicator::write_whole(Step& step) {
  std::vector<LogPlace> begun;
  for (const auto& entry : step.appended)
    if (entry.kind == consensus::EntryKind::empty) begun.push_back(entry.place);
  INVARIANT(begun.size() + step.turn.entries().size() == step.appended.size());
  journal_.add_epochs(step.turn, begun);
  if (!journal_.log(step.turn)) {
    auto outcomes = Journal::give_up(std::move(step.turn));
    step.outcomes.assign(outcomes.begin(), outcomes.end());
    return lose_all(step.news);
  }
  next_->promises.clear();  // commits only; and all is
  auto outcomes = journal_.apply(std::move(step.turn));
  step.outcomes.assign(outcomes.begin(), outcomes.end());
  for (const auto& entry : step.appended) {
    groups_[entry.place.shard].end = entry.place;
    if (needs_ticks_) rounds_.on_applied(entry.place.shard, entry.place.index);
  }
  for (const LogPlace& entry : begun) led_by(entry, step.news);
  for (const ShardNumber shard : step.synced) {
    groups_[shard].is_out = false;
    operations_->synced(shard);
  }
}

// ---- with others

void Replicator::write_and_wait(Step& step) {
  for (std::size_t i = 0; i < step.outcomes.size(); ++i) {
    const std::size_t entry = step.turn.entry_of(i);
    if (entry != Journal::Turn::no_entry)
      hold(step, i, step.turn.entries()[entry], step.turn.within_entry(i));
  }
  hold_refusals(step);

  write_entries(step);
  for (const LoggedPromise& promise : step.promises) next_->promise(promise);
  next_->committed.insert(next_->committed.end(), step.committed_later.begin(),
                          step.committed_later.end());
  next_->synced.insert(next_->synced.end(), step.synced.begin(), step.synced.end());

  std::vector<Post> posts;
  posts.reserve(step.mails.size());
  for (const auto& [shard, mail] : step.mails)
    if (auto post = posted(shard, mail)) {
      auto& where = mail.waits ? next_->posts : posts;
      where.push_back(*std::move(post));
    }
  send(std::move(posts), step.news);
  apply(step.committed, step.news);
  if (is_in_cluster()) return forget_held();
  while (const auto record = take_record()) finish(journal_.sync(*record), step.news);
}

void Replicator::write_entries(Step& step) {
  auto own = journal_.encode(step.turn);
  const auto& proposed = step.turn.entries();
  std::size_t own_used = 0;
  std::map<ShardNumber, keys::ShardTail> ends;  // with what was appended so far
  for (const NewEntry& appended : step.appended) {
    const LogPlace& place = appended.place;
    EntryBytes bytes = received(appended);
    if (!bytes) {
      const auto mine = std::find(proposed.begin(), proposed.end(), place);
      if (mine != proposed.end()) {
        auto& encoded = own[static_cast<std::size_t>(mine - proposed.begin())];
        bytes = std::make_shared<const std::string>(std::move(encoded));
        ++own_used;
      }
    }
    if (!bytes) {
      const auto before = ends.find(place.shard);
      bytes = made_by_core(appended,
                           before != ends.end() ? before->second : journal_.end_before(place));
    }
    const LoggedEntry entry = read_entry(*bytes);
    INVARIANT(entry.index == place.index && entry.term == place.term);
    ends[place.shard] = end_with(entry);
    if (appended.is_copy || consensus::is_change(appended.kind)) note_config(entry);
    if (is_in_cluster() && appended.is_copy)
      kept_.begin(place.shard, end_with(entry));
    else if (is_in_cluster())
      kept_.append(bytes);
    next_->entries.push_back(std::move(bytes));
  }
  INVARIANT(own_used == own.size());
}

// From another node; null: it is not.
EntryBytes Replicator::received(const NewEntry& appended) {
  const LogPlace& place = appended.place;
  const Group& group = groups_[place.shard];
  if (appended.is_copy) {
    INVARIANT(group.copy != nullptr);
    return group.copy;
  }
  const auto held = group.held.find({place.index, place.term});
  return held == group.held.end() ? nullptr : held->second;
}

// A leader's first, or a change of the members.
EntryBytes Replicator::made_by_core(const NewEntry& appended, const keys::ShardTail& before) {
  const LogPlace& place = appended.place;
  if (consensus::is_change(appended.kind)) return change_at(place, before);
  INVARIANT(appended.kind == consensus::EntryKind::empty);
  return std::make_shared<const std::string>(encode_entry({.shard = place.shard,
                                                           .kind = LogKind::empty,
                                                           .index = place.index,
                                                           .term = place.term,
                                                           .next = before.next,
                                                           .stamp = before.stamp,
                                                           .last_hash = before.last_hash}));
}

void Replicator::hold(Step& step, std::size_t append, const LogPlace& entry,
                      const Outcome& answer) {
  const std::size_t place = step.places.empty() ? append : step.places[append];
  groups_[entry.shard].pending.push_back({entry, step.number, place, answer});
  step.outcomes[append] = std::nullopt;
  ++waiting_;
}

// Another version was expected than what is in the log comes to. If that is not committed, it may
// never be.
void Replicator::hold_refusals(Step& step) {
  const auto& proposed = step.turn.entries();
  for (std::size_t i = 0; i < step.outcomes.size(); ++i) {
    const auto& outcome = step.outcomes[i];
    if (!outcome || *outcome || outcome->error() != StorageError::wrong_version) continue;
    const ShardNumber shard = step.appends[i].shard;
    const auto own = std::find_if(proposed.begin(), proposed.end(),
                                  [&](const LogPlace& entry) { return entry.shard == shard; });
    const LogPlace end = own != proposed.end() ? *own : journal_.log_end(shard);
    if (end != journal_.applied_end(shard)) hold(step, i, end, *outcome);
  }
}

std::shared_ptr<const std::string> Replicator::take_record() {
  if (is_syncing()) return nullptr;
  if (take_waiting_again()) return under_way_->bytes;
  const bool is_due = !next_->synced.empty();
  if (!(is_due && was_part_) && take_part()) return under_way_->bytes;
  was_part_ = false;
  if (!is_due) return nullptr;
  under_way_ = std::exchange(next_, std::make_unique<Record>());
  disk_.begin_sync();
  std::vector<std::string_view> entries;
  entries.reserve(under_way_->entries.size());
  for (const EntryBytes& bytes : under_way_->entries) entries.emplace_back(*bytes);
  under_way_->bytes = std::make_shared<std::string>(encode_proposal(entries, under_way_->promises));
  return under_way_->bytes;
}

// Of a node that comes back the last entries wait until their shards have come as copies, which may
// take an hour. All that it gets meanwhile would stay in the log behind them, and in memory
// (docs/decisions/0040).
bool Replicator::take_waiting_again() {
  if (held_up_for_ < options_.log_again_after) return false;
  held_up_for_ = 0;
  under_way_ = std::make_unique<Record>();
  under_way_->bytes = std::make_shared<std::string>(journal_.waiting_again());
  under_way_->is_again = true;
  disk_.begin_sync();
  return true;
}

// By turns with what others wait for. But never in front of something of its own shard: if that is
// the end of an earlier copy, it would set back what the parts of that one have brought.
bool Replicator::take_part() {
  auto part = copies_.take_part([this](ShardNumber shard) { return !groups_[shard].is_out; });
  if (!part) return false;
  under_way_ = std::make_unique<Record>();
  under_way_->bytes = std::make_shared<std::string>(std::move(part->record));
  under_way_->part = std::move(part);
  disk_.begin_sync();
  was_part_ = true;
  return true;
}

Replicator::News Replicator::synced(const std::expected<RedoNumber, StorageError>& outcome) {
  News news;
  finish(outcome, news);
  return news;
}

void Replicator::finish(const std::expected<RedoNumber, StorageError>& outcome, News& news) {
  INVARIANT(is_syncing());
  const auto record = std::exchange(under_way_, nullptr);
  disk_.end_sync();
  if (!outcome) {
    journal_.lose();
    return lose_all(news);
  }
  witnesses_.synced(*outcome);
  journal_.keep(*outcome, std::move(*record->bytes), record->is_again);
  if (const auto& part = record->part) {
    const bool is_of_use = journal_.applied_end(part->shard).index == part->since;
    return copies_.wrote_part(part->shard, part->number, is_of_use);
  }
  for (const ShardNumber shard : record->synced) {
    groups_[shard].is_out = false;
    groups_[shard].end = journal_.log_end(shard);
  }
  send(std::move(record->posts), news);
  apply(record->committed, news);
  for (const ShardNumber shard : record->synced) operations_->synced(shard);
}

void Replicator::apply(std::span<const LogPlace> committed, News& news) {
  if (committed.empty()) return;
  for (const AppliedEntry& applied : journal_.apply(committed, &news.feed)) resolve(applied, news);
}

// The first entry of a lead is applied, if it is one.
void Replicator::led_by(const LogPlace& entry, News& news) {
  Group& group = groups_[entry.shard];
  if (!group.is_leader || group.leads || group.first != entry) return;
  group.leads = true;
  ++led_;
  is_report_due_ = true;
  if (group.offered_in == 0 || entry.term != group.offered_in + 1) ++elections_;
  news.led.push_back(entry);
  rounds_.on_lead(entry.shard, entry.term);
  group.leader = options_.self;
  route(entry.shard, news);
}

void Replicator::resolve(const AppliedEntry& applied, News& news) {
  const LogPlace& place = applied.place;
  newest_epoch_ = std::max(newest_epoch_.load(), place.term);
  led_by(place, news);
  if (std::exchange(groups_[place.shard].applied_term, place.term) != place.term)
    rounds_.on_new_leader(place.shard);
  rounds_.on_applied(place.shard, place.index);
  note_change(place);
  apply_config(place);
  auto& pending = groups_[place.shard].pending;
  // All are of one term: nobody leads again, and appends, before its first entry is applied. Terms
  // never fall within a log, so behind an entry of a later one there is none of theirs in any.
  const auto is_told = [&](const Group::Pending& one) {
    return one.entry.term < place.term || one.entry.index <= place.index;
  };
  for (; !pending.empty() && is_told(pending.front()); pending.pop_front(), --waiting_) {
    const Group::Pending& one = pending.front();
    Outcome outcome = std::unexpected(StorageError::stale_epoch);
    if (applied.is_copy && one.entry.index <= place.index) {
      outcome = std::unexpected(StorageError::undecided);
    } else if (one.entry == place) {
      outcome = one.answer;
      if (outcome) outcome->first_seq += applied.first_seq;
    }
    news.resolved.push_back({one.turn, one.append, outcome});
  }
}

// The disk failed: nobody knows, until a start.
void Replicator::lose_all(News& news) {
  news.has_failed = true;
  for (Group& group : groups_) group.is_out = false;
  for (Group& group : groups_)
    for (; !group.pending.empty(); group.pending.pop_front(), --waiting_)
      news.resolved.push_back({group.pending.front().turn, group.pending.front().append,
                               std::unexpected(StorageError::unavailable)});
}

}  // namespace usher

// A replicator among others: what it sends, and what it makes of what comes.
#include <algorithm>
#include <iterator>
#include <map>
#include <tuple>
#include <type_traits>
#include <variant>

#include "actors/runtime/replication/replicator_parts.hpp"
#include "base/invariant.hpp"
#include "consensus/message.hpp"
#include "consensus/operations.hpp"
#include "persistence/journal/copied_parts.hpp"

namespace usher {
namespace {

// A lead is handed to whoever lacks no more than so many entries.
constexpr consensus::Index lack_of_heir_max = 256;
// Leads that go home in one look (ReplicaOptions::home_interval): the clients of each wait a
// moment. So many, or of many shards this part of them: more shards are no more clients.
constexpr std::size_t moves_min = 4, looks_for_all = 16;
// Of the messages that leave together; one append may be longer.
constexpr std::size_t frame_bytes_wanted = 1 << 20;

// The entries that came with a message are those that it is about. (After a start a core does not
// know any more which of them are empty.)
std::optional<std::vector<LoggedEntry>> entries_of(const CoreMessages::One& one,
                                                   const consensus::Message& message,
                                                   ClusterId cluster) {
  std::vector<LoggedEntry> entries;
  bool is_right = true;
  message.entries.for_each([&](auto index, auto term, auto kind, auto replica) {
    if (!is_right) return;
    is_right = false;
    if (entries.size() == one.entries.size()) return;
    const auto entry = parse_entry(one.entries[entries.size()]);
    if (!entry || entry->shard != one.shard || entry->index != index || entry->term != term ||
        entry->kind == LogKind::copied)
      return;
    const auto change = change_in(*entry, cluster);
    if (change ? change->kind != kind || change->replica != replica : consensus::is_change(kind))
      return;
    is_right = true;
    entries.push_back(*entry);
  });
  if (!is_right || entries.size() != one.entries.size()) return std::nullopt;
  return entries;
}

}  // namespace

// ---- what leaves

// nullopt: the log no longer has what it is about, as a lead was lost or the log trimmed meanwhile.
std::optional<Replicator::Post> Replicator::posted(ShardNumber shard, const consensus::Mail& mail) {
  const NodeNumber to = node_of(mail.to);
  if (to > nodes_max) return std::nullopt;
  consensus::Message message;
  INVARIANT(consensus::parse_message(mail.bytes, message));
  Post post{to, shard, message.type, std::string{mail.bytes}, {}, {}, {}};
  if (message.type == consensus::MessageType::append && message.entries.empty())
    post.tells = {message.index, message.commit};
  if (message.type == consensus::MessageType::snapshot) {
    post.copy = kept_.end_at(shard, message.base.index);
    if (!post.copy || post.copy->epoch != message.base.term) {
      operations_->snapshot_result(shard, mail.to, false);
      return std::nullopt;
    }
    copies_.offered(shard, to, *post.copy);
    return post;
  }
  if (!message.entries.empty() && was_just_sent(post, message)) return std::nullopt;
  std::size_t bytes = 0;
  bool is_cut = false, has_all = true;
  message.entries.for_each([&](auto index, auto term, auto, auto) {
    if (is_cut || !has_all) return;
    auto entry = kept_.find({shard, index, term});
    if (!entry) return void(has_all = false);
    bytes += entry->size();
    is_cut = !post.entries.empty() && bytes > options_.append_bytes_max;
    if (!is_cut) post.entries.push_back(std::move(entry));
  });
  if (!has_all) return std::nullopt;
  if (is_cut) post.message = consensus::with_first_entries(message, post.entries.size());
  return post;
}

// Until a node that lags has answered an append, the core repeats it behind each heartbeat; and
// each round of reads is one. A node that is far away would get it dozens of times.
bool Replicator::was_just_sent(const Post& post, const consensus::Message& append) {
  constexpr std::uint64_t repeat_interval = 2;  // ticks
  Group::Sent& last = groups_[post.shard].sent[post.to];
  const LogPlace place{post.shard, append.index, append.term};
  if (last.behind == place && ticks_ < last.at + repeat_interval) return true;
  last.behind = place, last.at = ticks_;
  return false;
}

// An append without entries tells what is committed, and the next heartbeat tells that, too: a
// write would be two messages more for each other node. But who reads there needs it; and what the
// core says again is a question, as an answer was lost.
bool Replicator::can_wait(const Post& post) {
  if (!post.tells || reads_now(post.to)) return false;
  auto& last = groups_[post.shard].sent[post.to].untold;
  return std::exchange(last, *post.tells) != *post.tells;
}

bool Replicator::reads_now(NodeNumber node) const { return ticks_ <= read_in_[node] + 1; }

void Replicator::tell_readers(News& news) {
  for (NodeNumber node = 1; node <= nodes_max; ++node) {
    if (!reads_now(node)) continue;
    if (auto untold = untold_.extract(node)) send_now(std::move(untold.mapped()), news);
    send_postponed(node, news);
  }
}

// No write waits for a replica that has yet to get its vote. So it hears of them
// once in a tick, which costs it one sync and everybody a few wake-ups, instead of as many with
// each turn.
bool Replicator::may_postpone(const Post& post) const {
  return !reads_now(post.to) &&
         std::ranges::count(groups_[post.shard].newcomers, post.to, node_of) > 0;
}

bool Replicator::Post::take_in(Post& next, std::size_t bytes_max) {
  std::size_t bytes = 0;
  for (const Post* post : {this, &next})
    for (const EntryBytes& entry : post->entries) bytes += entry->size();
  if (bytes > bytes_max) return false;
  consensus::Message own, other;
  INVARIANT(consensus::parse_message(message, own));
  INVARIANT(consensus::parse_message(next.message, other));
  auto both = consensus::joined(own, other);
  if (!both) return false;
  message = *std::move(both);
  std::ranges::move(next.entries, std::back_inserter(entries));
  tells = entries.empty() ? next.tells : std::nullopt;
  return true;
}

// A shard's appends as one, which has one answer.
void Replicator::take_postponed(NodeNumber node, std::vector<Post>& due) {
  auto posts = postponed_.extract(node);
  if (!posts) return;
  std::map<ShardNumber, std::size_t> lasts;  // in `due`
  for (Post& post : posts.mapped()) {
    const auto [last, is_first] = lasts.try_emplace(post.shard);
    if (!is_first && due[last->second].take_in(post, options_.append_bytes_max)) continue;
    last->second = due.size();
    due.push_back(std::move(post));
  }
}

void Replicator::send_postponed(NodeNumber node, News& news) {
  std::vector<Post> due;
  take_postponed(node, due);
  send_now(std::move(due), news);
}

// No append passes what is postponed: behind a gap it would be refused.
void Replicator::send(std::vector<Post> posts, News& news) {
  std::vector<Post> due;
  due.reserve(posts.size());
  for (Post& post : posts) {
    if (may_postpone(post)) {
      postponed_[post.to].push_back(std::move(post));
      continue;
    }
    if (post.type == consensus::MessageType::append || post.copy) take_postponed(post.to, due);
    due.push_back(std::move(post));
  }
  send_now(std::move(due), news);
}

void Replicator::send_now(std::vector<Post> posts, News& news) {
  if (!witnesses_.objection().empty()) return;
  struct Frame {
    CoreMessages messages;
    std::size_t bytes = 0;
  };
  std::map<NodeNumber, Frame> frames;
  const auto leave = [&](NodeNumber to, Frame& frame) {
    if (frame.messages.messages.empty()) return;
    frame.messages.place = witnesses_.place();
    news.letters.push_back({to, encode_frame(std::exchange(frame, {}).messages)});
  };
  for (Post& post : posts) {
    if (!witnesses_.knows(post.to) || !groups_[post.shard].is_open) continue;
    if (can_wait(post)) {
      untold_[post.to].push_back(std::move(post));
      continue;
    }
    Frame& frame = frames[post.to];
    if (post.copy) {
      const CopyOffer offer{post.shard, *post.copy, post.message,
                            groups_[post.shard].config.map_version};
      news.letters.push_back({post.to, encode_frame(offer)});
      continue;
    }
    CoreMessages::One one{post.shard, post.message, {}};
    frame.bytes += post.message.size();
    for (const EntryBytes& entry : post.entries) {
      one.entries.emplace_back(*entry);
      frame.bytes += entry->size();
    }
    frame.messages.messages.push_back(std::move(one));
    if (frame.bytes >= frame_bytes_wanted) leave(post.to, frame);
  }
  for (auto& [to, frame] : frames) leave(to, frame);
}

// ---- what comes

void Replicator::hear(NodeNumber from, std::string_view bytes) {
  const auto frame = parse_frame(bytes);
  if (!frame || from == 0 || from > nodes_max || from == options_.self) return;
  const auto is_ours = [&](ShardNumber shard) {
    return shard < groups_.size() && groups_[shard].is_open;
  };
  std::visit(
      [&](const auto& what) {
        using What = std::remove_cvref_t<decltype(what)>;
        if constexpr (std::is_same_v<What, Hello>) {
          witnesses_.hear(from, what);
        } else if (!is_open() || !witnesses_.knows(from)) {
          return;
        } else if constexpr (std::is_same_v<What, CoreMessages>) {
          hear_messages(from, what);
        } else if constexpr (std::is_same_v<What, HomeWord> || std::is_same_v<What, HeardWord>) {
          homes_.hear(from, what);
        } else if constexpr (std::is_same_v<What, SlowWord>) {
          disk_.hear(from, what);
        } else if constexpr (std::is_same_v<What, LeaderReport>) {
          reports_.hear(from, what);
        } else if constexpr (std::is_same_v<What, AppliedWord>) {
          if (what.ends.size() == groups_.size()) applied_at_[from] = what;
        } else if constexpr (std::is_same_v<What, RoundAsk> || std::is_same_v<What, RoundAnswer>) {
          if (std::is_same_v<What, RoundAsk>) read_in_[from] = ticks_;
          rounds_.hear(from, what);
        } else {
          if (!is_ours(what.shard)) return;
          if constexpr (std::is_same_v<What, CopyOffer>)
            hear_offer(from, what);
          else if constexpr (std::is_same_v<What, CopyPiece>)
            copies_.hear(from, what);
          else if constexpr (std::is_same_v<What, CopyFailed>)
            copies_.failed(what.shard, from);
          else {
            copies_.heard_of(what, from);
            wanted_.push_back({from, what});
          }
        }
      },
      *frame);
}

void Replicator::hear_messages(NodeNumber from, const CoreMessages& frame) {
  // When all begin, whoever is first asks for votes that nobody can give yet. Without this its
  // shards would wait for an election's time-out.
  if (!are_open_[from]) campaign_at_home();
  are_open_[from] = true;
  consensus::Message message;
  for (const CoreMessages::One& one : frame.messages) {
    if (one.shard >= groups_.size() || !consensus::parse_message(one.message, message)) continue;
    Group& group = groups_[one.shard];
    if (node_of(message.from) != from || !group.is_open || message.to != group.id ||
        message.type == consensus::MessageType::snapshot)  // they come as offers
      continue;
    // Not if it is of the store before this one.
    if (store_of(message.from) == replica_at(from)) witnesses_.note(from, frame.place);
    const auto entries = entries_of(one, message, stores_.cluster);
    if (!entries) continue;
    if (message.type == consensus::MessageType::timeout_now) group.offered_in = message.term;
    if (!entries->empty()) holding_.push_back(one.shard);
    for (std::size_t i = 0; i < entries->size(); ++i)
      group.held[{(*entries)[i].index, (*entries)[i].term}] =
          std::make_shared<const std::string>(one.entries[i]);
    operations_->arrived(one.shard, message);
  }
}

void Replicator::hear_offer(NodeNumber from, const CopyOffer& offer) {
  Group& group = groups_[offer.shard];
  consensus::Message message;
  if (!consensus::parse_message(offer.message, message) || node_of(message.from) != from ||
      message.to != group.id || message.type != consensus::MessageType::snapshot ||
      message.base.index != offer.end.index || message.base.term != offer.end.epoch)
    return;
  // Who leads does not know what is here, and learns it from the core's answer: it does not install
  // what is applied.
  const keys::ShardTail& applied = journal_.applied_tail(offer.shard);
  if (offer.end.index <= applied.index) return operations_->arrived(offer.shard, message);
  group.offered_map_version = std::max(group.offered_map_version, offer.map_version);
  copies_.hear(from, offer, applied);
}

// A Ready that is out was made before what came since: the one behind it takes that.
void Replicator::forget_held() {
  std::erase_if(holding_, [&](ShardNumber shard) {
    Group& group = groups_[shard];
    if (group.is_out && group.heard_in != core_turns_) return false;
    group.held.clear();
    group.copy = nullptr;
    return true;
  });
}

void Replicator::lose(NodeNumber node) {
  witnesses_.hurry();  // it may have ended, and be an old copy when this node has started anew
  are_open_[node] = false;
  homes_.lose(node);
  reports_.lose(node);
  if (replica_at(node) == 0) return;
  for (ShardNumber shard = 0; shard < journal_.shard_count(); ++shard) {
    const bool has_led = groups_[shard].leader == node;
    const ReplicaId lost = has_led ? groups_[shard].leader_id : member_at(shard, node);
    if ((groups_[shard].is_leader || has_led) && lost != 0) operations_->unreachable(shard, lost);
    // One candidate, so no votes are split. It wins only if most have lost that node.
    if (has_led && homes_.of(shard) == options_.self) operations_->campaign(shard);
  }
}

// ---- copies

void Replicator::copied(ShardNumber shard, std::uint64_t number,
                        std::optional<Copies::Derived> derived) {
  copies_.derived(shard, number, std::move(derived));
}

// The core decides whether it is still wanted. What was applied while it came is in it, too, but
// then it is another entry; so it is refused, and offered again if need be.
void Replicator::bring_in_copies() {
  for (const ShardNumber shard : copies_.whole()) {
    Group& group = groups_[shard];
    if (group.is_out) continue;
    Copies::Whole copy = copies_.take(shard);
    consensus::Message message;
    INVARIANT(consensus::parse_message(copy.message, message));  // hear_offer() has looked
    const LogIndex applied = journal_.applied_end(shard).index;
    if (copy.end.index <= applied) {
      operations_->arrived(shard, message);
      continue;
    }
    put_members(copy.derived, shard, message.base.members, stores_.cluster,
                group.offered_map_version);
    auto entry = rest_of_copy(journal_, shard, copy.end, copy.from, *copy.records, copy.derived);
    if (!entry) {
      copies_.refuse(node_of(message.from), shard);
      continue;
    }
    group.copy = std::make_shared<const std::string>(*std::move(entry));
    holding_.push_back(shard);
    operations_->arrived(shard, message);
  }
}

// ---- what is due beside the core's turns

void Replicator::look_after(News& news) {
  look_after_placement(news);
  for (auto& done : rounds_.take_done()) news.reads.push_back(done);
  if (!is_in_cluster()) return;
  tell_readers(news);
  for (const auto& [to, hello] : witnesses_.take_letters())
    news.letters.push_back({to, encode_frame(hello)});
  if (const auto word = std::exchange(word_, std::nullopt)) {
    tell_all(*word, news);
    tell_all(homes_.heard(), news);
  }
  keep_past();
  news.objection = witnesses_.objection();
  if (!news.objection.empty() && stores_.condemn) stores_.condemn(news.objection);
  if (const auto what = disk_.what_hangs(); what && news.objection.empty())
    news.objection = "the disk hangs: " + std::string{*what} +
                     " has not completed, so this node is shutting down";
  for (auto& letter : rounds_.take_letters())
    if (replica_at(letter.to) != 0) news.letters.push_back({letter.to, encode_frame(letter.frame)});
  for (auto& letter : copies_.take_letters())
    news.letters.push_back({letter.to, std::move(letter.frame)});
  for (auto& came : copies_.take_came()) news.came.push_back(std::move(came));
  for (auto& wanted : std::exchange(wanted_, {})) news.wanted.push_back(wanted);
  for (const auto& [shard, to] : copies_.take_failed())
    if (const ReplicaId replica = member_at(shard, to))
      operations_->snapshot_result(shard, replica, false);
  trim_logs();
}

void Replicator::close() {
  witnesses_.hurry();
  keep_past();
}

void Replicator::keep_past() {
  if (const auto past = stores_.keep_past ? witnesses_.take_past() : std::nullopt)
    stores_.keep_past(*past);
}

void Replicator::tell_all(const ReplicaFrame& frame, News& news, ReplicaSet except) const {
  for (NodeNumber node = 1; node <= nodes_max; ++node)
    if (node != options_.self && !except[node] && replica_at(node) != 0 && witnesses_.knows(node))
      news.letters.push_back({node, encode_frame(frame)});
}

// Who misses one keeps more than it has to, until the next.
void Replicator::tell_applied(News& news) {
  AppliedWord word;
  for (ShardNumber shard = 0; shard < journal_.shard_count(); ++shard)
    word.ends.push_back(journal_.applied_end(shard).index);
  // Leader reports depend on it, so a lost one must be repeated.
  const bool is_repeat = map_.version != 0 && ticks_ % options_.home_interval == 0;
  if (!is_open() || (!is_repeat && word.ends == applied_at_[options_.self].ends)) return;
  tell_all(word, news, map_.is_placed() && !is_repeat ? ~neighbours_ : ReplicaSet{});
  applied_at_[options_.self] = std::move(word);
}

// What a node has applied is on its disk, so its last word holds also while it is away.
void Replicator::trim_logs() {
  const auto bounds_of = [&](ShardNumber shard) {
    const LogIndex applied = journal_.applied_end(shard).index;
    KeptLog::Bounds bounds{applied, copies_.offered_from(shard).value_or(applied), applied};
    const auto keep_for = [&](NodeNumber node) {
      bounds.everywhere = std::min(bounds.everywhere, applied_at_[node].ends[shard]);
    };
    if (map_.is_placed()) {
      const consensus::Members& members = groups_[shard].config.members;
      for (const ReplicaId voter : members.voters) keep_for(node_of(voter));
      for (const ReplicaId learner : members.learners) keep_for(node_of(learner));
    } else {
      for (NodeNumber node = 1; node <= nodes_max; ++node)
        if (replica_at(node) != 0) keep_for(node);
    }
    return bounds;
  };
  for (const LogPlace& base : kept_.trim(bounds_of)) operations_->forget(base.shard, base.index);
}

// ---- who leads where

void Replicator::ask_about_homes() {
  if (stores_.homes) homes_.want(stores_.homes());
}

void Replicator::look_at_disk() {
  std::vector<NodeNumber> others;
  for (NodeNumber node = 1; node <= nodes_max; ++node)
    if (node != options_.self && replica_at(node) != 0 && replicas_[node - 1u].has_leads() &&
        homes_.can_lead(node) && (!map_.is_placed() || neighbours_[node]))
      others.push_back(node);
  disk_.tick(journal_.store().disk_reads(), others);
  if (!disk_.is_sync_late()) return;
  for (const ShardNumber shard : under_way_->synced)
    if (groups_[shard].is_leader) operations_->sync_is_late(shard);
}

void Replicator::look_at_homes() {
  is_damaged_ = journal_.store().failed_reads().count > 0;
  const bool is_fit = !must_lead_nothing() && disk_.is_fit() && !is_damaged_;
  if (ticks_ % options_.home_interval != 0 && is_fit == was_fit_) return;
  was_fit_ = is_fit;
  if (ticks_ % options_.home_interval == 0)
    offers_.look([this](ShardNumber shard) { return groups_[shard].route; });
  ask_about_homes();
  word_ = homes_.look(stores_.busy ? stores_.busy() : std::uint8_t{0}, is_fit);
}

void Replicator::give_leads_home() {
  std::vector<ShardNumber> led;
  for (ShardNumber shard = 0; shard < journal_.shard_count(); ++shard)
    if (groups_[shard].leads) led.push_back(shard);
  const auto is_of_another = [&](ShardNumber shard) { return homes_.of(shard) != options_.self; };
  led_for_others_ = static_cast<std::size_t>(std::ranges::count_if(led, is_of_another));
  are_leads_due_ = must_lead_nothing() || led_for_others_ > 0;
  if (!are_leads_due_) return;
  for (const ShardNumber shard : led) operations_->tell_progress(shard);
}

// When all that is led here was looked at: who lacks much in one shard is busy with copies, and
// clients of the others would wait for that.
void Replicator::hand_over() {
  const auto lacking = std::exchange(lacking_, {});
  const auto leads = std::exchange(leads_to_go_, {});
  if (!std::exchange(are_leads_due_, false)) return;
  const bool can_wait = !must_lead_nothing() && !disk_.is_late();
  // The clients of a node that is missed wait for all of them.
  const std::size_t moves_at_once =
      missed() != 0 ? groups_.size() : std::max(moves_min, groups_.size() / looks_for_all);
  std::size_t moved = 0;
  for (const auto& [shard, replica] : leads) {
    const NodeNumber node = node_of(replica);
    const bool is_busy = lacking.contains(store_of(replica)) && !groups_[shard].needs_other_leader;
    if (can_wait && (is_busy || moved == moves_at_once || offers_.rests(node))) continue;
    operations_->hand_over(shard, replica);
    if (can_wait) offers_.made(shard, node);
    ++moved;
  }
}

void Replicator::on(const consensus::Progress& progress) {
  const Group& group = groups_[progress.group];
  consider_members(progress);
  using Peer = consensus::Progress::Peer;
  const auto self = std::ranges::find(progress.peers, group.id, &Peer::replica);
  // It has inherited its own removal. The core takes nothing from it, not even its return.
  const bool is_removed = self == progress.peers.end();
  const consensus::Index own =
      is_removed ? std::ranges::max(progress.peers, {}, &Peer::match).match : self->match;
  are_leads_due_ = are_leads_due_ || is_removed || group.needs_other_leader;
  const bool must_go = is_removed || group.needs_other_leader || must_lead_nothing();
  const NodeNumber home = homes_.of(progress.group);
  // Its home may be waiting for a copy of what can't be read here.
  const bool may_be_any = (is_damaged_ || disk_.is_late()) && home != options_.self;
  const Peer* best = nullptr;
  std::tuple<bool, bool, bool, consensus::Index> best_rank;
  for (const auto& peer : progress.peers) {
    const NodeNumber node = node_of(peer.replica);
    const bool is_behind = peer.match + lack_of_heir_max < own;
    // A short log can still stand for a large snapshot.
    if (is_behind || (peer.is_learner && peer.match == 0)) behind_.insert(peer.replica);
    const bool has_all = !peer.is_learner && !is_behind;
    if (!has_all) lacking_.insert(store_of(peer.replica));
    const bool can_lead = peer.replica != group.id && peer.is_active && has_all;
    const bool is_home = node == home && homes_.can_lead(node);  // else no node is fit
    const bool is_sounder = may_be_any && homes_.can_lead(node);
    if (!can_lead || !(must_go || is_home || is_sounder)) continue;
    const Replica& replica = replicas_[node - 1u];
    const bool stays = !map_.is_placed() || map_.targets[progress.group][node];
    const std::tuple rank{is_home, replica.has_leads(), stays, peer.match};
    // All voters of a shard may be on nodes that are being removed.
    const bool may_take = replica.has_vote() || (map_.is_placed() && (is_removed || is_leaving_));
    // Who is drained takes it only from one that ends.
    const bool is_wanted = replica.has_leads() || is_leaving_ || group.needs_other_leader ||
                           is_removed || !replicas_[options_.self - 1u].has_vote();
    if (replica.id != store_of(peer.replica) || !may_take || !is_wanted) continue;
    if (!best || rank > best_rank) best = &peer, best_rank = rank;
  }
  if (best) leads_to_go_.emplace_back(progress.group, best->replica);
}

}  // namespace usher

// Which nodes there are, where they are, and who takes part.
#include <algorithm>
#include <format>
#include <limits>

#include "actors/cluster/transport/switchboard.hpp"
#include "actors/cluster/transport/switchboard_parts.hpp"

namespace usher::links {
namespace {

constexpr DurationMs newcomer_ms_max = 30'000;  // who has not knocked for so long is gone
constexpr DurationMs rival_ms_max = 30'000;     // a node of another cluster counts as running
constexpr std::size_t newcomers_max = 32;
constexpr std::size_t changes_max = 16;

// For the log.
std::string words_for(const NodeChange& change, const Placement& place) {
  const NodeNumber node = place.node;
  const std::string shard = std::format("shard {}", change.shard);
  switch (change.what) {
    case NodeChange::What::add:
      return change.address + " was added as " + name_of(node);
    case NodeChange::What::replace:
      return "the store of " + name_of(node) + " was replaced";
    case NodeChange::What::drain:
      return name_of(node) + " is drained: transferring its shard leadership";
    case NodeChange::What::undrain:
      return name_of(node) + " may lead shards again";
    case NodeChange::What::replicate:
      return "the replication factor is now " +
             (change.replicas == replicas_all ? "all" : std::to_string(change.replicas));
    case NodeChange::What::admit:
      return name_of(node) + " has joined the cluster";
    case NodeChange::What::locate:
      return name_of(node) + " is in " + (place.zone.empty() ? "no zone" : "zone " + place.zone);
    case NodeChange::What::revote:
      return name_of(node) + (place.role == Role::learner
                                  ? " is now a learner: its zone has enough voters"
                                  : " is being promoted to voter");
    case NodeChange::What::balance:
      return "leadership balancing is enabled";
    case NodeChange::What::unbalance:
      return "leader placement is automatic again";
    case NodeChange::What::move:
      return shard + " is pinned to " + name_of(node);
    case NodeChange::What::forget:
      return "unpinned the shards of a removed node";
    case NodeChange::What::unmove:
      return shard + " is no longer pinned";
    case NodeChange::What::remove:
      break;
  }
  return name_of(node) + " is leaving the cluster";
}

}  // namespace

// False: the disk does not take it.
bool Switchboard::keep(const Standing& standing) {
  if (!options_.keep || !options_.keep(standing)) return false;
  const Standing before = founding_.own();
  founding_.stored(standing);
  follow_moves(before);
  std::erase_if(newcomers_, [&](const auto& one) {  // it has come and gone since it knocked
    const StoreId store = one.second.store;
    return node_of_store(before, store) != 0 && node_of_store(standing, store) == 0;
  });
  if (founding_.is_founded() && before.phase != Phase::founded && options_.inform)
    options_.inform("the cluster is bootstrapped");
  if (standing.version > before.version && options_.inform)
    options_.inform(std::format("the cluster now uses protocol version {}", standing.version));
  log_revision(before);
  if (standing.version > before.version) state_->has_new_report = true;
  tell_standing();
  return true;
}

// The changes that no operator asked for.
void Switchboard::log_revision(const Standing& before) const {
  const Standing& now = founding_.own();
  if (!options_.inform || now.layout.revision == before.layout.revision) return;
  for (const Placement& place : now.places) {
    const Placement was = place_at(before, place.node);
    if (was.store != place.store || !remaining_nodes(now).test(place.node)) continue;
    if (was.zone != place.zone) options_.inform(words_for({NodeChange::What::locate}, place));
    if (has_vote(was.role) != has_vote(place.role))
      options_.inform(words_for({NodeChange::What::revote}, place));
    if (was.is_joining && !place.is_joining)
      options_.inform(words_for({NodeChange::What::admit}, place));
  }
  if (now.layout.targets != before.layout.targets)
    options_.inform(
        std::format("shard placement changed in metadata version {}", now.layout.revision));
}

std::optional<std::uint16_t> Switchboard::newer_version(const Standing& cluster) const {
  std::vector<std::uint16_t> spoken(nodes_max);
  for (NodeNumber node = 1; node <= nodes_max; ++node)
    if (const auto& session = peers_[node - 1u].session;
        session && (is_heard(node) || !founding_.is_founded()))
      spoken[node - 1u] = session->version;
  spoken[options_.self - 1u] = options_.version;
  return newly_spoken(cluster, spoken);
}

// What is to be kept next: what follows from what the others have said, or that the last of them
// was upgraded. Who is not there may come back as he was.
std::optional<Standing> Switchboard::next_standing() const {
  if (auto next = founding_.next()) {
    // Whoever holds an offer helps to found: each of them may be the one that is missed.
    const bool founds = !founding_.is_founded() &&
                        (next->phase == Phase::offered || next->stores.front() == next->store);
    // A new cluster has its version at once, so it can start even if a node is lost right now. The
    // replication factor travels with it, so the first revision cannot miss it.
    if (founds && next->phase == Phase::founded) {
      next->version = newer_version(*next).value_or(0);
      next->layout.replicas = options_.replicas;
    }
    return founds && founds_from_ms_ != 0 ? std::nullopt : next;
  }
  if (!founding_.is_founded()) return std::nullopt;
  const auto version = newer_version(founding_.own());
  if (!version) return with_reported_addresses();
  Standing now = founding_.own();
  now.version = *version;
  return now;
}

void Switchboard::advance() {
  while (const auto next = next_standing())
    if (!keep(*next)) return;
  each_other([&](NodeNumber, Peer& them) {  // it was let in by a node that had not heard yet
    if (const auto session = them.session; session && session->version < founding_.own().version)
      end(*session, "uses an older protocol version than the cluster", How::politely);
  });
  if (options_.speak) options_.speak(founding_.own().version);
  look_at_nodes();
  share_view();
  state_->is_founded = founding_.is_founded();
  if (is_majority(founding_.own(), state_->are_connected())) {
    state_->is_cut_off = false;
    if (majority_since_ms_ == 0) majority_since_ms_ = now_ms();
  }
  each_other([&](NodeNumber node, Peer& them) {
    if (!is_listening_ || !them.session || !them.is_listening || them.is_told ||
        !founding_.is_member(node))
      return;
    them.is_told = true;
    state_->of(node).line.open();
    if (listener_.on_session) listener_.on_session(node, them.session->version);
  });
}

// Who there is, and where. The settings know of the first nodes, and only they do before there is a
// cluster.
void Switchboard::look_at_nodes() {
  const Standing& own = founding_.own();
  std::vector<NodeNumber> come;
  for (NodeNumber node = 1; node <= nodes_max; ++node) {
    const Placement place = place_at(own, node);
    const bool is_first = node <= options_.nodes.size();
    const bool is_node = own.phase == Phase::founded ? store_at(own, node) != 0 : is_first;
    const std::string& said = place.address;
    addresses_[node - 1u] = !is_node ? "" : is_first ? options_.nodes[node - 1u] : said;
    if (is_node && !std::exchange(peer(node).is_node, is_node)) come.push_back(node);
    peer(node).is_node = is_node;
    state_->of(node).is_node = is_node;
    state_->of(node).counts = is_node && has_vote(place.role) && !place.is_joining;
  }
  {
    const std::lock_guard lock{state_->mutex};
    state_->standing = own;
    state_->addresses = addresses_now();
    state_->newcomers.clear();
    for (const auto& [at, newcomer] : newcomers_)
      if (node_of_store(own, newcomer.store) == 0) state_->newcomers.push_back(at);
  }
  if (own.phase == Phase::founded && place_at(own, options_.self).role == Role::gone)
    state_->is_removed = true;
  for (const NodeNumber node : come)
    if (node != options_.self) dial(node);
}

// Also of those that have moved since.
std::vector<std::string> Switchboard::addresses_now() const {
  std::vector<std::string> addresses = addresses_;
  for (std::size_t i = 0; i < peers_.size(); ++i)
    if (!addresses[i].empty() && !peers_[i].address.empty()) addresses[i] = peers_[i].address;
  return addresses;
}

void Switchboard::change(NodeChange what, Links::Done done) {
  const auto no = [&](Failure why, std::string words) {
    done(std::unexpected(Refusal{why, 0, std::move(words)}));
  };
  if (!founding_.is_founded())
    return no(Failure::unavailable, "the cluster is not bootstrapped yet");
  if (changes_.size() >= changes_max)
    return no(Failure::overloaded, "too many membership changes are in progress: retry later");
  changes_.push_back({Proposal{std::move(what), new_store_id(), now_ms()}, std::move(done)});
  pursue_changes();
}

void Switchboard::pursue_changes() {
  while (!changes_.empty()) {
    Change& first = changes_.front();
    auto outcome = propose(first.proposal);
    if (!outcome) return;
    const Change ended = std::move(first);
    changes_.pop_front();
    if (*outcome) newcomers_.erase(ended.proposal.change().address);
    if (*outcome && options_.inform)
      options_.inform(words_for(ended.proposal.change(), place_at(founding_.own(), **outcome)));
    ended.done(*std::move(outcome));
  }
}

NodesSeen Switchboard::nodes_seen() const {
  NodesSeen seen{options_.self, {}, addresses_now(), {}, {}};
  for (NodeNumber node = 1; node <= nodes_max; ++node) {
    const Peer& them = peers_[node - 1u];
    const bool knocks = now_ms() - them.newcomer_ms <= newcomer_ms_max;
    seen.are_connected.push_back(node == options_.self || is_heard(node));
    seen.returning.push_back(knocks ? them.newcomer : 0);
    if (knocks) seen.join_reports[them.newcomer] = them.newcomer_report;
  }
  for (const auto& [at, newcomer] : newcomers_) {
    seen.newcomers[at] = newcomer.store;
    seen.join_reports[newcomer.store] = newcomer.report;
  }
  for (const auto& [at, refused] : refused_) seen.refused[at] = refused.why;
  return seen;
}

void Switchboard::tell_standing() {
  const std::string told = standing_frame();
  each_other([&](NodeNumber, Peer& them) {
    if (const auto session = them.session) say(*session, WireKind::standing, told);
  });
}

void Switchboard::listen(PeerListener listener) {
  listener_ = std::move(listener);
  is_listening_ = true;
  tell_standing();
  advance();
}

// Requests are answered by them, so by whoever is asked.
void Switchboard::compare_settings(NodeNumber node, const Settings& theirs) {
  {
    const std::lock_guard lock{state_->mutex};
    state_->of(node).settings = theirs;
  }
  auto others = other_settings(options_.settings, theirs);
  if (others == peer(node).other_settings) return;
  std::string all;
  for (const auto& [name, value] : others) all += (all.empty() ? "" : ", ") + name + " = " + value;
  peer(node).other_settings = std::move(others);
  if (all.empty() && options_.inform)
    options_.inform(name_of(node) + " has the same settings as this node again");
  if (!all.empty() && options_.warn)
    options_.warn(name_of(node) + " has different settings from this node: " + all);
}

// ---- who knocks

void Switchboard::note_returning(const Greeting& theirs) {
  const Standing& standing = theirs.standing;
  if (theirs.node == 0 || theirs.node > nodes_max || standing.phase != Phase::unfounded ||
      !standing.contents.empty())
    return;
  const std::string& at = address_of(theirs.node);
  if (const auto why = mismatch(greeting(), theirs)) return note_refused(at, *why);
  refused_.erase(at);
  peer(theirs.node).newcomer = standing.store;
  peer(theirs.node).newcomer_report = theirs.report;
  peer(theirs.node).newcomer_ms = now_ms();
}

// It comes from a cluster of this name, which has a node at this place: one whose disk was lost.
// To found another would be to sell from an empty shop, at that node's address.
bool Switchboard::is_missed_by(const Greeting& theirs) {
  if (founding_.is_founded() || theirs.standing.phase != Phase::founded ||
      theirs.cluster != options_.cluster)
    return false;
  state_->missed_by = theirs.node;
  // An initial node takes part in the bootstrap, so it will be restored too. A later one will not.
  founds_from_ms_ = would_found_from_nothing() || theirs.node > options_.nodes.size()
                        ? std::numeric_limits<std::int64_t>::max()
                        : now_ms() + options_.greeting_ms_max + options_.pause_ms_max;
  return true;
}

// Last line of defence: the existing cluster was unreachable while this node bootstrapped its own.
void Switchboard::stop_if_split(const Greeting& theirs) {
  if (is_twin_ || theirs.cluster != options_.cluster || theirs.wanted != options_.self ||
      theirs.node == 0 || theirs.node > nodes_max || theirs.standing.phase != Phase::founded)
    return;
  peer(theirs.node).rival_stores = theirs.standing.stores;
  peer(theirs.node).rival_ms = now_ms();
  PeerView heard = 0;
  for (NodeNumber node = 1; node <= nodes_max; ++node)
    if (peer(node).rival_stores == theirs.standing.stores &&
        now_ms() - peer(node).rival_ms <= rival_ms_max)
      heard |= view_bit(node);
  if (!is_split_from(founding_.own(), options_.self, theirs.standing, heard)) return;
  is_twin_ = true;
  if (options_.condemn)
    options_.condemn(std::format(
        "{} belongs to an earlier cluster with the same name, and a quorum of it is running. Keep "
        "a copy of this data directory first: it may hold writes that exist nowhere else. If this "
        "node's cluster is the intended one, stop all nodes of the earlier cluster, remove the "
        "file old-copy from this data directory and restart. To rejoin the earlier cluster "
        "instead, restart with an empty data directory and run `usher cluster replace {}`",
        name_of(theirs.node), options_.self));
}

// For the operator who is about to give it a place, and does not read its log.
void Switchboard::note_refused(const std::string& at, const std::string& why) {
  if (at.empty() || (refused_.size() >= newcomers_max && !refused_.contains(at))) return;
  refused_[at] = {why, now_ms()};
}

// It is no node yet, or was made one since it knocked last.
void Switchboard::hear_newcomer(Connection& connection, const Greeting& theirs) {
  const auto no = [&](const std::string& why) {
    say(connection, WireKind::refusal, why);
    connection.stage = Stage::leaving;
  };
  const std::string& at = theirs.address;
  if (const auto why = mismatch(greeting(), theirs)) {
    note_refused(at, *why);
    return no(*why);
  }
  refused_.erase(at);
  if (!founding_.is_founded()) return no("the cluster is not bootstrapped yet");
  if (const NodeNumber node = node_of_store(founding_.own(), theirs.standing.store)) {
    Greeting ours = greeting();
    ours.wanted = node;
    say(connection, WireKind::greeting, encode(ours));
    connection.stage = Stage::leaving;
    return;
  }
  if (!theirs.standing.contents.empty() || at.empty())
    return no("a joining node needs an empty data directory and its own peer address");
  const std::string what =
      at + " is not a member of this cluster yet: say `usher cluster add " + at + "`";
  if (!newcomers_.contains(at)) {
    if (newcomers_.size() >= newcomers_max) return no("too many pending join requests");
    if (options_.inform) options_.inform(what);
  }
  newcomers_[at] = {theirs.standing.store, now_ms(), theirs.report};
  look_at_nodes();
  no(what);
  // So that it knocks at all of them, and an operator can ask any.
  Standing all = founding_.own();
  all.places.clear();
  const auto addresses = addresses_now();
  for (NodeNumber node = 1; node <= nodes_max; ++node)
    if (!addresses[node - 1u].empty())
      all.places.push_back({.node = node, .store = 0, .address = addresses[node - 1u]});
  say(connection, WireKind::standing, encode(StandingTold{std::move(all), false}));
}

void Switchboard::forget_newcomers() {
  const auto is_gone = [](const auto& one) {
    return now_ms() - one.second.knocked_ms > newcomer_ms_max;
  };
  std::erase_if(refused_, is_gone);
  if (std::erase_if(newcomers_, is_gone) > 0) look_at_nodes();
}

// The node has taken part with this store. If it is away now, its old request does not show that it
// still has the store, so a replacement must wait for a new one.
void Switchboard::forget_join_request(NodeNumber node) {
  const StoreId store = store_at(founding_.own(), node);
  if (peer(node).newcomer == store) peer(node).newcomer = 0;
  std::erase_if(newcomers_, [store](const auto& one) { return one.second.store == store; });
}

void Switchboard::take_farewell(const Standing& theirs) {
  if (const auto now = founding_.farewell(theirs); now && keep(*now)) advance();
}

}  // namespace usher::links

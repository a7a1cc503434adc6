#include "actors/cluster/transport/links.hpp"

#include <unistd.h>

#include <algorithm>
#include <caf/actor_system.hpp>
#include <caf/actor_system_config.hpp>
#include <caf/event_based_actor.hpp>
#include <caf/io/middleman.hpp>
#include <caf/send.hpp>
#include <chrono>
#include <format>
#include <future>
#include <thread>
#include <utility>

#include "actors/cluster/transport/addresses.hpp"
#include "actors/cluster/transport/link_state.hpp"
#include "actors/cluster/transport/switchboard.hpp"
#include "base/invariant.hpp"

namespace usher {
namespace {

void send_waiting(LinkState& state, NodeNumber to, const caf::actor& switchboard) {
  if (!state.of(to).line.try_to_send() && !state.is_woken.exchange(true))
    caf::anon_send(switchboard, SomethingWaits{});
}

// Asks and answers come one by one, and in bursts. The courier's turn is behind that of all actors
// who have work now: so what one commit answers is one record of TLS, one system call, and one
// wake-up over there; and nobody waits for a timer. It ends with the last handle of it.
caf::behavior courier(caf::event_based_actor* self, const std::shared_ptr<LinkState>& state,
                      const caf::actor& switchboard) {
  self->attach_functor([state] { state->has_failed = true; });  // before that, by an exception
  return {[state, switchboard](NodeNumber to) {
    state->of(to).is_courier_called.store(false);  // before looking: who comes behind calls again
    send_waiting(*state, to, switchboard);
  }};
}

}  // namespace

void load_links(caf::actor_system_config& config) {
  config.load<caf::io::middleman>();
  // Most of what comes is a frame, and has come whole: no second look at an empty socket.
  config.set("middleman.max-consecutive-reads", std::size_t{1});
}

std::expected<std::unique_ptr<Links>, std::string> Links::open(caf::actor_system& system,
                                                               LinkOptions options) {
  INVARIANT(options.self > 0 && options.self <= nodes_max);
  const std::string known =
      options.self <= options.nodes.size() ? options.nodes[options.self - 1u] : options.address;
  if (options.address.empty()) options.address = known;
  const auto at = resolve(options.listen.empty() ? known : options.listen, Names::looked_up);
  if (!at) return std::unexpected(at.error());
  const auto socket = listen_at(at->front());
  if (!socket) return std::unexpected(socket.error());
  auto state = std::make_shared<LinkState>(options.self, options.send);
  state->reports[options.self] = options.report;
  state->is_bootstrap_held = options.holds_bootstrap;
  auto switchboard = spawn_switchboard(system, state, std::move(options), *socket);
  while (!state->has_begun && !state->has_ended)
    std::this_thread::sleep_for(std::chrono::milliseconds{1});
  return std::unique_ptr<Links>{new Links(std::move(state), std::move(switchboard))};
}

Links::Links(std::shared_ptr<LinkState> state, caf::actor switchboard)
    : state_(std::move(state)),
      switchboard_(std::move(switchboard)),
      courier_(switchboard_->home_system().spawn<caf::hidden>(courier, state_, switchboard_)) {}

Links::~Links() { close(); }

void Links::close() {
  if (std::exchange(is_closed_, true)) return;
  auto done = std::make_shared<std::promise<void>>();
  auto is_done = done->get_future();
  caf::anon_send(switchboard_, HangUp{std::move(done)});
  // One that has ended by an exception neither takes the message nor lets go of it.
  constexpr std::chrono::milliseconds look{20};
  while (!state_->has_ended && is_done.wait_for(look) != std::future_status::ready) {
  }
}

bool Links::send(NodeNumber to, FrameKind kind, std::string frame) {
  if (to == 0 || to > nodes_max || to == state_->self) return false;
  LinkState::Peer& peer = state_->of(to);
  if (!peer.line.put(kind, std::move(frame))) return false;
  // Such a frame has all of a turn already, and a heartbeat must not wait for busy actors.
  if (kind == FrameKind::raft)
    send_waiting(*state_, to, switchboard_);
  else if (!peer.is_courier_called.exchange(true))
    caf::anon_send(courier_, to);
  return true;
}

void Links::listen(PeerListener listener) {
  caf::anon_send(switchboard_, ListenNow{std::move(listener)});
}

bool Links::is_founded() const { return state_->is_founded.load(); }

Standing Links::standing() const {
  const std::lock_guard lock{state_->mutex};
  return state_->standing;
}

std::vector<std::string> Links::addresses() const {
  const std::lock_guard lock{state_->mutex};
  return state_->addresses;
}

Settings Links::settings_of(NodeNumber node) const {
  const std::lock_guard lock{state_->mutex};
  return state_->of(node).settings;
}

std::vector<std::string> Links::newcomers() const {
  const std::lock_guard lock{state_->mutex};
  return state_->newcomers;
}

void Links::change(NodeChange what, Done done) {
  caf::anon_send(switchboard_, ChangeNodes{std::move(what), std::move(done)});
}

void Links::share_report(NodeReport report) {
  const std::lock_guard lock{state_->mutex};
  state_->reports[state_->self] = std::move(report);
  state_->has_new_report = true;
}

void Links::note_shards(std::shared_ptr<const ShardDirectory::View> shards,
                        NodeNumber metadata_leader) {
  const std::lock_guard lock{state_->mutex};
  state_->shards = std::move(shards);
  state_->metadata_leader = metadata_leader;
}

ClusterFacts LinkState::facts() {
  ClusterFacts known;
  const std::lock_guard lock{mutex};
  for (NodeNumber node = 1; node <= nodes_max; ++node) {
    if (!of(node).is_node) continue;
    known.connected.set(node, node == self || of(node).has_session);
    known.reports[node] = reports[node];
  }
  if (!shards) return known;
  known.shards = shards->shards;
  known.stored = shards->stored;
  return known;
}

ClusterFacts Links::facts() const { return state_->facts(); }

std::vector<Standing> Links::take_proposals() {
  std::vector<Standing> proposals;
  const std::lock_guard lock{state_->mutex};
  for (auto& [node, proposed] : std::exchange(state_->proposals, {}))
    proposals.push_back(std::move(proposed));
  return proposals;
}

void Links::adopt(Standing committed) {
  caf::anon_send(switchboard_, AdoptRevision{std::move(committed)});
}

bool Links::is_removed() const { return state_->is_removed.load(); }

bool Links::has_failed() const { return state_->has_failed.load(); }

std::optional<std::string> Links::not_joined_because() const {
  std::string missing, refusals;
  if (state_->is_removed.load()) return words_for_removed(state_->self);
  const std::vector<bool> are_here = state_->are_connected();
  for (std::size_t i = 0; i < state_->peers.size(); ++i) {
    const auto node = static_cast<NodeNumber>(i + 1);
    if (are_here[i] || !state_->peers[i]->counts.load()) continue;
    missing += (missing.empty() ? "node " : ", node ") + std::to_string(node);
    const std::lock_guard lock{state_->mutex};
    const auto& why = state_->peers[i]->refusal;
    if (refusals.find(why) == std::string::npos) refusals += "; " + why;  // most say the same
  }
  if (is_founded() && is_majority(standing(), are_here)) return std::nullopt;
  if (!is_founded() && missed_by() != 0)
    return std::format(
        "{} belongs to a running cluster that does not know this data directory. To rejoin, {}run "
        "`usher cluster replace {}` against a running member. To restore the whole cluster "
        "instead, stop all previous nodes and restart this one{}",
        name_of(missed_by()),
        standing().contents.empty() ? "" : "restart this node with an empty data directory and ",
        state_->self, refusals);
  if (is_bootstrap_held())
    return "This data comes from a larger cluster, whose other nodes may still be serving. To "
           "rejoin them, restart this node with an empty data directory and run `usher cluster "
           "replace 1`. If they are permanently stopped, run `usher cluster force` against this "
           "node";
  const std::string why = is_founded() ? "Too few nodes of the cluster are connected"
                                       : "The cluster is not bootstrapped yet";

  return why + (missing.empty() ? "" : ": waiting for " + missing) + refusals;
}

std::vector<bool> Links::are_connected() const { return state_->are_connected(); }

PeerViews Links::views() const {
  PeerViews all{};
  for (std::size_t i = 0; i < all.size(); ++i) all[i] = state_->peers[i]->view.load();
  return all;
}

NodeNumber Links::missed_by() const { return state_->missed_by.load(); }

bool Links::is_bootstrap_held() const { return state_->is_bootstrap_held.load(); }

void Links::allow_bootstrap() { state_->is_bootstrap_held = false; }

std::uint64_t Links::cuts() const { return state_->cuts.load(); }

bool Links::is_cut_off() const { return state_->is_cut_off.load(); }

std::optional<std::int64_t> Links::majority_ping_us() const {
  std::size_t nodes = 0;
  std::vector<std::int64_t> pings{0};  // of this one
  for (const auto& peer : state_->peers) {
    if (!peer->counts) continue;
    ++nodes;
    if (peer->has_session && peer->ping_us > 0) pings.push_back(peer->ping_us);
  }
  if (pings.size() <= nodes / 2) return std::nullopt;
  std::ranges::sort(pings);
  return pings[nodes / 2];
}

LinkFigures Links::figures() const {
  constexpr double us_per_second = 1e6;
  LinkFigures figures;
  figures.strangers = state_->strangers.load();
  for (std::size_t i = 0; i < state_->peers.size(); ++i) {
    const LinkState::Peer& from = *state_->peers[i];
    if (i + 1 == state_->self || !from.is_node.load()) continue;
    LinkFigures::Peer peer;
    peer.node = static_cast<NodeNumber>(i + 1);
    peer.has_session = from.has_session.load();
    peer.version = from.version.load();
    peer.sessions = from.sessions.load();
    peer.sent_bytes = from.line.sent_bytes();
    peer.received_bytes = from.received_bytes.load();
    for (std::size_t kind = 0; kind < SendQueue::kinds; ++kind)
      peer.dropped[kind] = from.line.queue().dropped(kind);
    peer.ping_s = static_cast<double>(from.ping_us.load()) / us_per_second;
    figures.peers.push_back(peer);
  }
  return figures;
}

}  // namespace usher

#include "actors/cluster/transport/switchboard.hpp"

#include <sched.h>
#include <sys/socket.h>

#include <algorithm>
#include <caf/actor_system.hpp>
#include <format>
#include <system_error>
#include <thread>

#include "actors/cluster/transport/switchboard_parts.hpp"
#include "base/bytes.hpp"

namespace usher {
namespace links {
namespace {

constexpr std::size_t read_bytes_max = 16 << 10;  // at once
constexpr std::size_t refusal_bytes_max = 1'024;
constexpr std::size_t said_max = 32;               // sentences about one node that are not repeated
constexpr DurationMs strangers_pause_ms = 60'000;  // between two lines about them

NodeNumber first_nodes_of(const LinkOptions& options) {
  const auto& stores = options.standing.stores;
  return static_cast<NodeNumber>(stores.empty() ? options.nodes.size() : stores.size());
}

// How the refusal of a second process begins; and where the first one is known to run still.
// Peers match these prefixes.
std::string words_for_twin(NodeNumber node) { return name_of(node) + " runs twice"; }
std::string words_for_proven_twin(NodeNumber node) {
  return words_for_twin(node) + ", with the same data: both answer, ";
}

}  // namespace

Switchboard::Switchboard(caf::io::broker* self, std::shared_ptr<LinkState> state,
                         LinkOptions options)
    : self_(self),
      state_(std::move(state)),
      options_(std::move(options)),
      key_(options_.secret),
      founding_(options_.self, first_nodes_of(options_), options_.standing),
      peers_(nodes_max),
      addresses_(nodes_max) {}

// It has hung up; or an exception has ended it, while other threads still send.
Switchboard::~Switchboard() {
  for (const auto& [handle, connection] : connections_)
    if (connection->stage == Stage::open) state_->of(connection->node).line.end();
}

void Switchboard::begin(int socket) {
  // Heartbeats must not wait for somebody's pause: what the other threads of a node do with each
  // other (server/serve.cpp) is not for this one.
  const sched_param no_priority{};
  ::sched_setscheduler(0, SCHED_OTHER, &no_priority);
  door_->switchboard = caf::actor_cast<caf::actor>(self_);
  self_->add_doorman(socket);
  // Members of an existing cluster get time to call, whether this store is empty or restored.
  founds_from_ms_ = now_ms() + options_.pause_ms_max + options_.dial_ms_max;
  advance();
  state_->has_begun = true;
  beat_due_ms_ = now_ms();
  beat();
}

// ---- connections come

ConnectionPtr Switchboard::add(Handle handle, SecureChannel::Side side) {
  auto connection = std::make_shared<Connection>(handle, key_, side);
  connections_[handle] = connection;
  give_up_after(static_cast<int>(handle.id()), options_.untaken_ms_max);
  next_turn([connection] { connection->is_settled = true; });
  self_->ack_writes(handle, true);
  self_->configure_read(handle, caf::io::receive_policy::at_most(read_bytes_max));
  flush(*connection);
  return connection;
}

void Switchboard::accept(Handle handle) {
  if (is_over()) return;
  std::vector<ConnectionPtr> strangers;
  for (const auto& [_, each] : connections_)
    if (each->node == 0) strangers.push_back(each);
  // A node proves itself within milliseconds: whoever has been here the longest is none.
  if (strangers.size() >= options_.strangers_max)
    end(**std::min_element(strangers.begin(), strangers.end(),
                           [](const auto& a, const auto& b) { return a->began_ms < b->began_ms; }),
        "", How::at_once);
  add(handle, SecureChannel::Side::answers);
}

void Switchboard::dial(NodeNumber node) {
  Peer& them = peer(node);
  if (is_over() || !them.is_node || them.session || them.dialled || them.is_looked_up) return;
  const std::string at = address_to_dial(node);
  if (const auto numbers = resolve(at, Names::not_looked_up)) return connect(node, *numbers);
  // A resolver may take its time: a thread waits for it that nobody else needs.
  const auto look_up = [at, node, door = door_] {
    LookedUp found{node, resolve(at, Names::looked_up)};
    const std::lock_guard lock{door->mutex};
    if (door->switchboard) caf::anon_send(door->switchboard, std::move(found));
  };
  try {
    std::thread{look_up}.detach();
    them.is_looked_up = true;
  } catch (const std::system_error&) {  // too many threads
    dial_later(node);
  }
}

void Switchboard::looked_up(LookedUp& found) {
  peer(found.node).is_looked_up = false;
  if (found.addresses) return connect(found.node, *found.addresses);
  inform_once(found.node, place_of(found.node) + " can't be reached: " + found.addresses.error());
  dial_later(found.node);
}

void Switchboard::connect(NodeNumber node, const std::vector<Address>& addresses) {
  Peer& them = peer(node);
  if (is_over() || them.session || them.dialled) return;
  const int socket = start_to_connect(addresses[them.next_address++ % addresses.size()]);
  if (socket < 0) {
    inform_once(node, place_of(node) + " can't be reached");
    return dial_later(node);
  }
  // The middleman can wait for a socket that is still connecting: what it has to write goes when
  // it is connected, and it ends when it can't be.
  them.dialled = add(self_->add_scribe(socket), SecureChannel::Side::dials);
  them.dialled->node = node;
}

void Switchboard::dial_later(NodeNumber node) {
  Peer& them = peer(node);
  if (!them.is_node || std::exchange(them.is_dial_due, true)) return;
  them.pause_ms = std::clamp(2 * them.pause_ms, options_.pause_ms_min, options_.pause_ms_max);
  tell_later(them.pause_ms, Dial{node});
}

void Switchboard::dial_due(NodeNumber node) {
  peer(node).is_dial_due = false;
  dial(node);
}

// ---- connections go

void Switchboard::closed(Handle handle) {
  const auto connection = find(handle);
  if (!connection) return;
  const bool is_answered = !connection->has_dialled || connection->heard_ms != 0;
  end(*connection, is_answered ? "was closed" : "was not accepted", How::by_them);
}

void Switchboard::end(Connection& connection, const std::string& why, How how) {
  const Stage stage = std::exchange(connection.stage, Stage::gone);
  if (stage == Stage::gone) return;
  const auto kept = connections_.extract(connection.handle);         // until this returns
  if (stage == Stage::open) state_->of(connection.node).line.end();  // nobody uses its socket now
  // Otherwise what a silent peer does not take would stay in memory for as long as TCP hopes.
  const bool is_closed_here = how != How::by_them && connection.is_settled;
  if (how == How::at_once || (how == How::politely && !is_closed_here))
    ::shutdown(static_cast<int>(connection.handle.id()), SHUT_RDWR);  // the middleman will notice
  if (is_closed_here) self_->close(connection.handle);
  if (connection.node == 0) return stranger_left(connection, how);

  const NodeNumber node = connection.node;
  Peer& them = peer(node);
  if (them.dialled.get() == &connection) {
    them.dialled = nullptr;
    if (!why.empty() && stage == Stage::proving)
      inform_once(node, place_of(node) + " can't be reached: the connection " + why);
    return dial_later(node);
  }
  if (them.session.get() != &connection) return;
  if (is_heard(node)) forget_join_request(node);
  them.session = nullptr;
  them.is_listening = false;
  state_->of(node).has_session = false;
  state_->of(node).view = 0;
  if (!is_majority(founding_.own(), state_->are_connected())) {
    state_->cuts.fetch_add(1);
    state_->is_cut_off = true;
    majority_since_ms_ = 0;
  }
  founding_.lose(node);
  if (options_.inform && !why.empty())
    options_.inform(std::format("session {} with {} has ended: the connection {}",
                                connection.number, name_of(node), why));
  if (std::exchange(them.is_told, false) && listener_.on_session) listener_.on_session(node, 0);
  dial_later(node);
}

void Switchboard::end_unproven(Connection& connection) {
  const bool has_other_key = connection.channel.end() == SecureChannel::End::other_key;
  if (connection.has_dialled)
    warn_once(connection.node,
              place_of(connection.node) + " " +
                  (has_other_key ? words_for_other_key : "did not complete the peer handshake"));
  end(connection, "", How::politely);
}

void Switchboard::stranger_left(const Connection& connection, How how) {
  // It had the key, and was refused or only knocked; or it went before it could prove anything, as
  // a node does that finds us slow.
  const bool went_early =
      how == How::by_them && connection.channel.end() == SecureChannel::End::not_yet;
  if (connection.channel.is_open() || went_early) return;
  state_->strangers.fetch_add(1);
  ++strangers_untold_;
  if (strangers_told_ms_ != 0 && now_ms() - strangers_told_ms_ < strangers_pause_ms) return;
  strangers_told_ms_ = now_ms();
  const std::uint64_t others = std::exchange(strangers_untold_, 0) - 1;
  // On a busy machine a node may take longer than we wait: nothing is wrong with its key.
  const std::string what =
      connection.channel.end() == SecureChannel::End::not_yet
          ? "did not finish the handshake in time: an overloaded node or an unrelated client"
          : "failed authentication: a different JWT_KEY or an unrelated client";
  if (options_.warn)
    options_.warn("a connection to the peer port " + what +
                  (others > 0 ? std::format("; {} more since the last report", others) : ""));
}

// ---- bytes

ConnectionPtr Switchboard::find(Handle handle) const {
  const auto found = connections_.find(handle);
  return found == connections_.end() ? nullptr : found->second;
}

// Of what is no session yet.
void Switchboard::flush(Connection& connection) {
  auto& out = self_->wr_buf(connection.handle);
  const std::size_t before = out.size();
  connection.channel.take(out);
  if (out.size() == before) return;
  connection.unsent += out.size() - before;
  self_->flush(connection.handle);
}

void Switchboard::pump(Connection& connection) {
  if (connection.stage != Stage::open) return;
  auto& out = self_->wr_buf(connection.handle);
  const std::size_t before = out.size();
  state_->of(connection.node).line.pump(out);
  if (out.size() != before) self_->flush(connection.handle);
}

void Switchboard::say(Connection& connection, WireKind kind, std::string_view body) {
  if (connection.stage == Stage::open) {
    state_->of(connection.node).line.put_first(kind, body);
    return pump(connection);
  }
  std::string frame;
  append_frame(frame, kind, body);
  connection.channel.say(frame);
  flush(connection);
}

void Switchboard::written(Handle handle, std::size_t unsent) {
  const auto connection = find(handle);
  if (!connection) return;
  connection->unsent = unsent;
  if (connection->stage != Stage::open) return;
  auto& line = state_->of(connection->node).line;
  line.set_unsent(unsent);
  if (!line.is_congested()) pump(*connection);
}

void Switchboard::send_what_waits() {
  state_->is_woken.store(false);  // before looking: who comes behind it wakes again
  each_other([&](NodeNumber, Peer& them) {
    if (const auto session = them.session) pump(*session);
  });
}

void Switchboard::read(Handle handle, const std::vector<char>& bytes) {
  const auto connection = find(handle);
  if (!connection || connection->stage == Stage::leaving) return;
  connection->heard_ms = now_ms();
  const std::string_view news{bytes.data(), bytes.size()};
  const bool is_session = connection->stage == Stage::open;
  const bool goes_on =
      is_session ? state_->of(connection->node).line.receive(news, connection->frames.input())
                 : connection->channel.receive(news, connection->frames.input());
  is_session ? pump(*connection) : flush(*connection);
  if (connection->stage == Stage::proving && connection->channel.is_open()) {
    connection->stage = Stage::greeting;
    if (connection->has_dialled) greet(*connection);
  }
  while (connection->stage != Stage::gone && connection->stage != Stage::leaving) {
    const auto frame = connection->frames.next();
    if (!frame) break;
    take(connection, *frame);
  }
  if (connection->stage == Stage::gone || connection->stage == Stage::leaving) return;
  if (connection->stage == Stage::proving && !goes_on) return end_unproven(*connection);
  if (connection->frames.is_broken())
    return end(*connection, "carried an invalid frame", How::at_once);
  if (!goes_on) end(*connection, "carried invalid TLS data", How::at_once);
}

// ---- what nodes say

void Switchboard::take(const ConnectionPtr& connection, const FrameReader::Frame& frame) {
  switch (connection->stage) {
    case Stage::greeting:
      if (frame.kind == WireKind::greeting) return hear_greeting(connection, frame.body);
      if (frame.kind == WireKind::refusal) return hear_refusal(*connection, frame.body);
      return end(*connection, "did not start with a handshake", How::at_once);
    case Stage::greeted:
      if (frame.kind == WireKind::refusal) return hear_refusal(*connection, frame.body);
      open(connection);
      [[fallthrough]];
    case Stage::open:
      return hear_in_session(*connection, frame);
    default:
      return;
  }
}

Greeting Switchboard::greeting() const {
  Greeting greeting;
  greeting.version = options_.version;
  greeting.cluster = options_.cluster;
  greeting.node = options_.self;
  greeting.nodes = first_nodes_of(options_);
  greeting.start = start_;
  greeting.agreements = options_.agreements;
  greeting.standing = founding_.own();
  greeting.address = options_.address;
  greeting.settings = options_.settings;
  if (!founding_.is_founded()) greeting.report = own_report().value_or(NodeReport{});
  greeting.report.records.clear();
  return greeting;
}

void Switchboard::greet(Connection& connection) {
  if (connection.has_dialled) connection.number = ++sessions_;
  Greeting ours = greeting();
  ours.wanted = connection.node;
  ours.session = connection.number;
  ours.is_knock = connection.has_dialled && options_.self < connection.node;
  say(connection, WireKind::greeting, encode(ours));
}

std::optional<std::string> Switchboard::why_not(const Connection& connection,
                                                const Greeting& theirs) const {
  if (auto why = mismatch(greeting(), theirs)) return why;
  if (auto why = founding_.refusal(theirs.node, theirs.standing)) return why;
  const auto& session = peers_[theirs.node - 1u].session;
  if (session && session->store != theirs.standing.store)
    return "two nodes claim to be " + name_of(theirs.node) +
           ": check cluster.node and cluster.first_nodes on both";
  // Whoever starts again was mostly closed before, or has been silent for as long as a machine
  // takes to start. But what a dead process has sent may come late: only a pong proves that it
  // runs.
  if (!session || session->start == theirs.start ||
      now_ms() - session->heard_ms > options_.session_silence_ms / 2)
    return std::nullopt;
  if (session->echoed_us <= session->rival_since_us)
    return words_for_twin(theirs.node) +
           ", or has just restarted: checking whether the first process is alive";
  return words_for_proven_twin(theirs.node) +
         other_side_of(static_cast<int>(session->handle.id())) + " is active, and " +
         other_side_of(static_cast<int>(connection.handle.id())) +
         " is refused. A data directory was copied or is shared: stop the duplicate process";
}

void Switchboard::note_rival(const Greeting& theirs) {
  if (theirs.node > nodes_max) return;
  const auto& session = peer(theirs.node).session;
  if (!session || session->start == theirs.start || session->rival == theirs.start) return;
  session->rival = theirs.start;
  session->rival_since_us = now_us();
}

void Switchboard::hear_greeting(const ConnectionPtr& connection, std::string_view bytes) {
  const auto theirs = decode_greeting(bytes);
  if (!theirs) return end(*connection, "carried an invalid handshake", How::at_once);
  if (theirs->node == 0) return hear_newcomer(*connection, *theirs);
  note_rival(*theirs);
  if (const auto why = why_not(*connection, *theirs)) {
    note_returning(*theirs);
    take_farewell(theirs->standing);
    // Who was away when it was removed hears of it, and ends.
    const bool has_gone =
        theirs->node <= nodes_max && place_at(founding_.own(), theirs->node).role == Role::gone;
    // And they hear of a new disk that does not know where they are.
    if ((is_missed_by(*theirs) || has_gone) && !connection->has_dialled) greet(*connection);
    refuse(*connection, theirs->node, *why);
    return stop_if_split(*theirs);
  }
  if (connection->has_dialled && theirs->node != connection->node)
    return refuse(*connection, connection->node,
                  name_of(theirs->node) + " answered at the address of a different node");
  if (stands_aside_for(theirs->node)) return end(*connection, "", How::politely);
  Peer& them = peer(theirs->node);
  const bool has_moved = !theirs->address.empty() && theirs->address != address_of(theirs->node);
  them.is_told_address = has_moved;
  them.address = has_moved ? theirs->address : "";
  if (theirs->is_knock) {
    end(*connection, "", How::politely);
    // A session with a process that is gone would only be noticed by its silence.
    if (them.session && them.session->start != theirs->start)
      end(*them.session, "was replaced after a restart of the peer", How::at_once);
    them.pause_ms = 0;
    return dial(theirs->node);
  }
  connection->start = theirs->start;
  connection->store = theirs->standing.store;
  connection->version = theirs->version;
  connection->settings = theirs->settings;
  connection->address = theirs->address;
  if (connection->has_dialled) return open(connection);
  connection->number = theirs->session;
  // Only who has no session dials: ours is over, they have noticed it first.
  if (const auto old = them.session) end(*old, "was replaced by the peer", How::at_once);
  connection->node = theirs->node;
  connection->stage = Stage::greeted;
  greet(*connection);
}

void Switchboard::tell_time(Connection& connection) {
  if (options_.clock_us)
    say(connection, WireKind::clock, ByteWriter{}.i64(options_.clock_us()).view());
}

void Switchboard::open(const ConnectionPtr& connection) {
  const NodeNumber node = connection->node;
  Peer& them = peer(node);
  if (const auto old = them.session) end(*old, "was replaced by the peer", How::at_once);
  if (them.dialled == connection) them.dialled = nullptr;
  // What knocks there has been heard.
  if (const auto knocking = them.dialled) end(*knocking, "", How::politely);
  connection->stage = Stage::open;
  connection->frames.allow(frame_bytes_max);
  them.session = connection;
  them.dials = 0;
  them.pause_ms = 0;
  them.twin_since_ms = 0;
  them.said.clear();
  auto& state = state_->of(node);
  state.line.begin(connection->channel, static_cast<int>(connection->handle.id()),
                   connection->unsent);
  state.has_session = true;
  state.version = connection->version;
  state.sessions.fetch_add(1);
  {
    const std::lock_guard lock{state_->mutex};
    state.refusal.clear();
    state_->reports[node].reset();
  }
  if (options_.inform)
    options_.inform(std::format("session {} with {} is open", connection->number, name_of(node)));
  compare_settings(node, connection->settings);
  tell_time(*connection);
  say(*connection, WireKind::standing, standing_frame());
  send_report(*connection);
}

void Switchboard::refuse(Connection& connection, NodeNumber node, const std::string& why) {
  if (node != 0 && node <= peers_.size() && node != options_.self) {
    warn_once(node, name_of(node) + " is refused: " + why);
    const std::lock_guard lock{state_->mutex};
    state_->of(node).refusal = why;
  } else if (options_.warn) {
    options_.warn("a node is refused: " + why);
  }
  say(connection, WireKind::refusal, why);
  if (connection.stage == Stage::open) return end(connection, "", How::politely);
  connection.stage = Stage::leaving;
}

void Switchboard::hear_refusal(Connection& connection, std::string_view why) {
  const std::string text{why.substr(0, refusal_bytes_max)};
  if (connection.node != 0) {
    warn_once(connection.node, name_of(connection.node) + " refuses this node: " + text);
    const std::lock_guard lock{state_->mutex};
    state_->of(connection.node).refusal = text;
  }
  const NodeNumber node = connection.node;
  const std::int64_t asked_ms = connection.began_ms;
  end(connection, "", How::politely);
  if (node != 0 && text.starts_with(words_for_twin(options_.self)))
    hear_of_twin(node, asked_ms, text);
}

// Nodes that reach only this process must not count on it: two majorities would have no store in
// common. So it has no sessions until that is cleared up. It ends when the other one is known to
// run, and has had as long to end as a session takes.
void Switchboard::hear_of_twin(NodeNumber node, std::int64_t asked_ms, const std::string& why) {
  // Who has been part of a majority for a while is the one that others count on.
  if (majority_since_ms_ != 0 && now_ms() - majority_since_ms_ > options_.greeting_ms_max) return;
  Peer& them = peer(node);
  them.pause_ms = 0;  // it asks again soon
  them.twin_last_ms = now_ms();
  if (them.twin_since_ms == 0) them.twin_since_ms = now_ms();
  is_twin_ = why.starts_with(words_for_proven_twin(options_.self)) &&
             asked_ms - them.twin_since_ms >= options_.session_silence_ms;
  for (const auto& [handle, each] : std::unordered_map{connections_})
    if (is_twin_ || (each->node != 0 && each->node != node)) end(*each, "", How::at_once);
  if (is_twin_ && options_.condemn) options_.condemn(why);
}

// Another one has just taken this process for the second of its node.
bool Switchboard::stands_aside_for(NodeNumber node) const {
  const auto doubts = [this](const Peer& them) {
    return them.twin_since_ms != 0 && now_ms() - them.twin_last_ms < options_.session_silence_ms;
  };
  return !doubts(peers_[node - 1u]) && std::ranges::any_of(peers_, doubts);
}

// What has waited in a socket while this node stood still would set its time back by as much.
void Switchboard::hear_clock(NodeNumber node, std::string_view bytes) {
  const DurationMs silence_ms = options_.session_silence_ms;
  const bool may_be_old =
      now_ms() - beat_due_ms_ > silence_ms || now_ms() < doubts_clocks_until_ms_;
  if (options_.hear_clock && !may_be_old && bytes.size() == sizeof(std::int64_t))
    options_.hear_clock(node, ByteReader{bytes}.i64());
}

void Switchboard::hear_standing(Connection& connection, std::string_view bytes) {
  auto told = decode_standing(bytes);
  if (!told || told->standing.store != connection.store)
    return end(connection, "carried invalid cluster metadata", How::at_once);
  if (const auto why = founding_.refusal(connection.node, told->standing)) {
    take_farewell(told->standing);
    if (state_->is_removed) return end(connection, "", How::politely);
    return refuse(connection, connection.node, *why);
  }
  peer(connection.node).told = told->standing;
  state_->of(connection.node).view = told->view;
  founding_.hear(connection.node, std::move(told->standing));
  peer(connection.node).is_listening = told->is_listening;
  advance();
  pursue_changes();
}

void Switchboard::hear_in_session(Connection& connection, const FrameReader::Frame& frame) {
  auto& state = state_->of(connection.node);
  state.received_bytes.fetch_add(frame.body.size() + frame_head_bytes, std::memory_order_relaxed);
  switch (frame.kind) {
    case WireKind::raft:
    case WireKind::answer:
    case WireKind::ask:
      if (peer(connection.node).is_told && listener_.on_frame)
        listener_.on_frame(connection.node, static_cast<FrameKind>(frame.kind),
                           std::string{frame.body});
      return;
    case WireKind::ping:
      // Who reads nothing must not make us remember its pings.
      if (frame.body.size() > sizeof(std::uint64_t) || state.line.is_congested()) return;
      return say(connection, WireKind::pong, frame.body);
    case WireKind::pong:
      connection.echoed_us = ByteReader{frame.body}.i64();
      state.ping_us = std::max<std::int64_t>(now_us() - connection.echoed_us, 0);
      return;
    case WireKind::clock:
      return hear_clock(connection.node, frame.body);
    case WireKind::standing:
      return hear_standing(connection, frame.body);
    case WireKind::proposal:
      return hear_proposal(connection.node, frame.body);
    case WireKind::report:
      return hear_report(connection.node, frame.body);
    case WireKind::refusal:
      return hear_refusal(connection, frame.body);
    default:
      return;  // of a newer version, which knows that we don't know it
  }
}

// ---- time

void Switchboard::beat() {
  const std::int64_t now = now_ms();
  // A beat that comes late says that this node stood still, not that the others were silent.
  const std::int64_t late = std::max<std::int64_t>(now - beat_due_ms_, 0);
  if (late > options_.session_silence_ms) doubts_clocks_until_ms_ = now + options_.ping_ms;
  const bool has_new_report = state_->has_new_report.exchange(false);
  std::vector<ConnectionPtr> all;
  all.reserve(connections_.size());
  for (const auto& [_, each] : connections_) all.push_back(each);
  for (const auto& each : all) {
    if (each->stage == Stage::gone) continue;
    if (each->stage != Stage::open) {
      const std::int64_t age = now - each->began_ms - late;
      if (each->has_dialled && each->heard_ms == 0 && age > options_.dial_ms_max)
        end(*each, "was not answered", How::at_once);
      else if (age > options_.greeting_ms_max)
        end(*each, "timed out during the handshake", How::at_once);
      continue;
    }
    if (now - each->heard_ms - late > options_.session_silence_ms) {
      end(*each, "timed out", How::at_once);
      continue;
    }
    if (!state_->of(each->node).line.is_congested()) {
      say(*each, WireKind::ping, ByteWriter{}.i64(now_us()).view());
      tell_time(*each);
      if (has_new_report) send_report(*each);
    }
  }
  forget_newcomers();
  share_view();
  if (founds_from_ms_ != 0 && now >= founds_from_ms_ && !state_->is_bootstrap_held) {
    founds_from_ms_ = 0;
    state_->missed_by = 0;
    advance();
  }
  pursue_changes();
  beat_due_ms_ = now + options_.ping_ms;
  tell_later(options_.ping_ms, Beat{});
}

void Switchboard::once(NodeNumber node, const std::string& text,
                       const std::function<void(const std::string&)>& log) {
  auto& said = peer(node).said;
  if (said.size() < said_max && said.insert(text).second && log) log(text);
}

void Switchboard::hang_up(std::shared_ptr<std::promise<void>> done) {
  send_what_waits();  // the last answers: the courier may not have had its turn
  listener_ = {};
  done_ = std::move(done);
  for (const Change& change : std::exchange(changes_, {}))
    change.done(std::unexpected(
        Refusal{Failure::unknown, 0, "this node is shutting down: retry on another node"}));
  {
    const std::lock_guard lock{door_->mutex};
    door_->switchboard = nullptr;
  }
  for (const auto& [handle, connection] : std::exchange(connections_, {})) {
    if (std::exchange(connection->stage, Stage::gone) == Stage::open)
      state_->of(connection->node).line.end();
    ::shutdown(static_cast<int>(handle.id()), SHUT_RDWR);
  }
  each_other([&](NodeNumber node, Peer& them) {
    them.session = them.dialled = nullptr;
    state_->of(node).has_session = false;
  });
  next_turn([self = caf::actor_cast<caf::actor>(self_)] { caf::anon_send(self, Farewell{}); });
}

void Switchboard::leave() {
  self_->quit();
  done_->set_value();
}

}  // namespace links

caf::actor spawn_switchboard(caf::actor_system& system, std::shared_ptr<LinkState> state,
                             LinkOptions options, int socket) {
  return system.middleman().spawn_broker([state = std::move(state), options = std::move(options),
                                          socket](caf::io::broker* self) -> caf::behavior {
    // By an exception: a node without links must not go on as if it had some.
    self->attach_functor([state](const caf::error& reason) {
      if (reason) state->has_failed = true;
      state->has_ended = true;
    });
    auto board = std::make_shared<links::Switchboard>(self, state, options);
    board->begin(socket);
    return {
        [=](const caf::io::new_connection_msg& news) { board->accept(news.handle); },
        [=](const caf::io::new_data_msg& news) { board->read(news.handle, news.buf); },
        [=](const caf::io::data_transferred_msg& news) {
          board->written(news.handle, news.remaining);
        },
        [=](const caf::io::connection_closed_msg& news) { board->closed(news.handle); },
        [=](const caf::io::acceptor_closed_msg&) { state->has_failed = true; },
        [=](SomethingWaits) { board->send_what_waits(); },
        [=](links::Beat) { board->beat(); },
        [=](links::Dial due) { board->dial_due(due.node); },
        [=](links::LookedUp& found) { board->looked_up(found); },
        [=](ListenNow& now) { board->listen(std::move(now.listener)); },
        [=](ChangeNodes& now) { board->change(std::move(now.what), std::move(now.done)); },
        [=](const AdoptRevision& now) { board->adopt(now.committed); },
        [=](const HangUp& now) { board->hang_up(now.done); },
        [=](links::Farewell) { board->leave(); },
    };
  });
}

}  // namespace usher

// What the switchboard is made of. Of switchboard.cpp, which has its connections, and
// switchboard_nodes.cpp, which has who there is.
#pragma once

#include <caf/actor.hpp>
#include <caf/actor_cast.hpp>
#include <caf/allowed_unsafe_message_type.hpp>
#include <caf/io/broker.hpp>
#include <caf/io/middleman.hpp>
#include <caf/send.hpp>
#include <chrono>
#include <cstdint>
#include <deque>
#include <functional>
#include <future>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

#include "actors/cluster/membership/membership.hpp"
#include "actors/cluster/membership/proposal.hpp"
#include "actors/cluster/transport/addresses.hpp"
#include "actors/cluster/transport/connection.hpp"
#include "actors/cluster/transport/link_state.hpp"
#include "actors/cluster/transport/secure_channel.hpp"

namespace usher::links {

struct Beat {};      // time passes
struct Farewell {};  // behind HangUp
struct Dial {
  NodeNumber node;
};
struct LookedUp {
  NodeNumber node;
  std::expected<std::vector<Address>, std::string> addresses;
};

// For threads that look up names: they may outlive the switchboard.
struct Door {
  std::mutex mutex;
  caf::actor switchboard;  // null: it has gone
};

class Switchboard {
 public:
  Switchboard(caf::io::broker* self, std::shared_ptr<LinkState> state, LinkOptions options);
  ~Switchboard();
  Switchboard(const Switchboard&) = delete;
  Switchboard& operator=(const Switchboard&) = delete;

  void begin(int socket);
  void accept(Handle handle);
  void read(Handle handle, const std::vector<char>& bytes);
  void written(Handle handle, std::size_t unsent);
  void closed(Handle handle);
  void beat();
  void dial(NodeNumber node);
  void dial_due(NodeNumber node);
  void looked_up(LookedUp& found);
  void send_what_waits();
  void listen(PeerListener listener);
  void change(NodeChange what, Links::Done done);
  void adopt(const Standing& committed);
  void hang_up(std::shared_ptr<std::promise<void>> done);
  void leave();

 private:
  enum class How : std::uint8_t { politely, at_once, by_them };  // a connection ends

  // Of the middleman, behind everything that this one has changed.
  template <class Function>
  void next_turn(Function function) {
    self_->parent().backend().post(std::move(function));
  }
  // Without a sender: a broker that has ended keeps what still comes (CAF 0.17.6), and would be
  // kept by it.
  template <class Message>
  void tell_later(DurationMs pause_ms, Message message) {
    caf::delayed_anon_send(caf::actor_cast<caf::actor>(self_), std::chrono::milliseconds(pause_ms),
                           std::move(message));
  }

  [[nodiscard]] bool is_over() const { return done_ || is_twin_; }
  void connect(NodeNumber node, const std::vector<Address>& addresses);
  void dial_later(NodeNumber node);

  ConnectionPtr add(Handle handle, SecureChannel::Side side);
  [[nodiscard]] ConnectionPtr find(Handle handle) const;
  void flush(Connection& connection);
  void pump(Connection& connection);
  void say(Connection& connection, WireKind kind, std::string_view body);

  void take(const ConnectionPtr& connection, const FrameReader::Frame& frame);
  [[nodiscard]] Greeting greeting() const;
  void greet(Connection& connection);
  void hear_greeting(const ConnectionPtr& connection, std::string_view bytes);
  void hear_refusal(Connection& connection, std::string_view why);
  void hear_of_twin(NodeNumber node, std::int64_t asked_ms, const std::string& why);
  [[nodiscard]] bool stands_aside_for(NodeNumber node) const;
  void hear_clock(NodeNumber node, std::string_view bytes);
  void hear_standing(Connection& connection, std::string_view bytes);
  void hear_in_session(Connection& connection, const FrameReader::Frame& frame);
  [[nodiscard]] std::optional<std::string> why_not(const Connection& connection,
                                                   const Greeting& theirs) const;
  void note_rival(const Greeting& theirs);
  // As the first nodes would, too, that have all lost their disks.
  [[nodiscard]] bool would_found_from_nothing() const { return options_.standing.contents.empty(); }
  [[nodiscard]] bool is_missed_by(const Greeting& theirs);
  void stop_if_split(const Greeting& theirs);
  void note_returning(const Greeting& theirs);
  void hear_newcomer(Connection& connection, const Greeting& theirs);
  void note_refused(const std::string& at, const std::string& why);
  void forget_newcomers();
  void forget_join_request(NodeNumber node);
  void take_farewell(const Standing& theirs);
  [[nodiscard]] std::optional<Standing> next_standing() const;
  [[nodiscard]] bool keep(const Standing& standing);
  void look_at_nodes();
  // Who has not told in this session what it knows may know of a later word than this node.
  [[nodiscard]] bool is_heard(NodeNumber node) const {
    return peers_[node - 1u].session && founding_.is_member(node);
  }
  [[nodiscard]] const std::string& address_of(NodeNumber node) const {
    return addresses_[node - 1u];
  }
  [[nodiscard]] NodesSeen nodes_seen() const;
  [[nodiscard]] std::vector<std::string> addresses_now() const;
  void pursue_changes();
  [[nodiscard]] std::optional<std::uint16_t> newer_version(const Standing& cluster) const;
  void log_revision(const Standing& before) const;
  // switchboard_metadata.cpp
  [[nodiscard]] std::optional<Answered<NodeNumber>> propose(Proposal& proposal);
  void hear_proposal(NodeNumber from, std::string_view bytes);
  [[nodiscard]] std::optional<NodeReport> own_report() const;
  void send_report(Connection& connection);
  void hear_report(NodeNumber from, std::string_view bytes);
  // switchboard_views.cpp
  [[nodiscard]] std::string standing_frame() const;
  void share_view();
  [[nodiscard]] std::string reported_address(NodeNumber node) const;
  [[nodiscard]] std::optional<Standing> with_reported_addresses() const;
  void follow_moves(const Standing& before);
  [[nodiscard]] std::string address_to_dial(NodeNumber node);

  void tell_time(Connection& connection);
  void open(const ConnectionPtr& connection);
  void refuse(Connection& connection, NodeNumber node, const std::string& why);
  void compare_settings(NodeNumber node, const Settings& theirs);

  // Whatever it was; `why` is for the log, empty if there is nothing to say.
  void end(Connection& connection, const std::string& why, How how);
  void end_unproven(Connection& connection);

  void advance();
  void tell_standing();
  void inform_once(NodeNumber node, const std::string& text) { once(node, text, options_.inform); }
  void warn_once(NodeNumber node, const std::string& text) { once(node, text, options_.warn); }
  void once(NodeNumber node, const std::string& text,
            const std::function<void(const std::string&)>& log);
  void stranger_left(const Connection& connection, How how);
  [[nodiscard]] Peer& peer(NodeNumber node) { return peers_[node - 1u]; }
  [[nodiscard]] std::string place_of(NodeNumber node) const {
    return name_of(node) + " (" + address_of(node) + ")";
  }
  template <class Visit>
  void each_other(Visit&& visit) {
    for (std::size_t i = 0; i < peers_.size(); ++i)
      if (i + 1 != options_.self) visit(static_cast<NodeNumber>(i + 1), peers_[i]);
  }

  caf::io::broker* self_;
  const std::shared_ptr<LinkState> state_;
  const LinkOptions options_;
  const ChannelKey key_;
  const std::uint64_t start_ = new_store_id();  // as random as that
  const std::shared_ptr<Door> door_ = std::make_shared<Door>();
  Founding founding_;
  std::int64_t founds_from_ms_ = 0;  // before that this node founds no cluster
  PeerListener listener_;
  bool is_listening_ = false;
  std::shared_ptr<std::promise<void>> done_;  // it hangs up
  bool is_twin_ = false;                      // LinkOptions::condemn
  std::unordered_map<Handle, ConnectionPtr> connections_;
  std::vector<Peer> peers_;             // by number - 1, this node among them
  std::vector<std::string> addresses_;  // likewise; empty: there is no such node
  struct Newcomer {
    StoreId store = 0;
    std::int64_t knocked_ms = 0;
    NodeReport report;
  };
  std::map<std::string, Newcomer> newcomers_;  // by address: who is no node yet
  struct Refused {
    std::string why;
    std::int64_t knocked_ms = 0;
  };
  std::map<std::string, Refused> refused_;  // likewise: who has an empty store, and does not fit
  struct Change {
    Proposal proposal;
    Links::Done done;
  };
  std::deque<Change> changes_;  // the first one is in progress, the others wait
  std::uint64_t sessions_ = 0;
  std::int64_t majority_since_ms_ = 0;  // 0: it has none
  std::int64_t beat_due_ms_ = 0;
  std::int64_t doubts_clocks_until_ms_ = 0;  // as it has stood still
  std::int64_t strangers_told_ms_ = 0;
  std::uint64_t strangers_untold_ = 0;
};

}  // namespace usher::links

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::links::Beat)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::links::Farewell)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::links::Dial)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::links::LookedUp)

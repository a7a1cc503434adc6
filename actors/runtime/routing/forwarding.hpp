// Brings an ask to whoever leads its shard, and the answer back (docs/decisions/0023):
//   led here       to the shard's actor, as on a node that is alone
//   led elsewhere  a frame to that node, whose shard's actor is asked as by a door of its own
//   led by nobody  held, and tried again
// Only the node that was asked first tries again: what certainly has not happened, and what may
// happen twice. Of any other command that may have been decided it says Failure::unknown.
//
// Any thread may call; callbacks come on any. The lock guards who is under way, and no aggregate.
#pragma once

#include <atomic>
#include <caf/actor.hpp>
#include <caf/fwd.hpp>
#include <caf/send.hpp>  // applications rely on door.hpp to provide caf::anon_send
#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

#include "actors/runtime/application.hpp"
#include "actors/runtime/codec/forms.hpp"
#include "actors/runtime/entities/any_request.hpp"
#include "actors/runtime/hosting.hpp"
#include "actors/runtime/messages.hpp"
#include "actors/runtime/routing/ask_frames.hpp"
#include "actors/runtime/runtime.hpp"
#include "base/log/kept_lines.hpp"
#include "base/trace.hpp"

namespace usher {

class Forwarding;

// An ask, a get or a question on its way. It is in one place at a time, and answered once.
class Errand : public std::enable_shared_from_this<Errand> {
 public:
  struct Manner {
    bool changes_nothing = false;
    bool is_repeatable = false;  // asked again though it may have been done
    // For more than its own command, such as a payment's outcome: that may take long, so these have
    // places of their own.
    bool waits = false;
    bool is_single_attempt = false;  // never held or resent: the caller tries another node
  };
  // `to`: that node, whatever it leads; 0: whoever leads the shard.
  Errand(ShardNumber shard, Manner manner, NodeNumber to = 0)
      : shard_(shard), manner_(manner), to_(to) {}
  virtual ~Errand() = default;
  Errand(const Errand&) = delete;
  Errand& operator=(const Errand&) = delete;

  [[nodiscard]] virtual AskFrame frame() const = 0;  // but for its number and its time
  virtual void ask_here(Forwarding& forwarding, TimeMs deadline) = 0;
  virtual void hear(Forwarding& forwarding, Answered<Told> answer) = 0;
  virtual void refuse(Refusal refusal) = 0;

 private:
  friend class Forwarding;
  const ShardNumber shard_;
  const Manner manner_;
  const NodeNumber to_;
  const Trace trace_ = current_trace();
  DurationMs ends_ms_ = 0;    // its deadline, by steady time
  DurationMs since_ms_ = 0;   // likewise: since when nobody has taken it
  DurationMs pause_ms_ = 0;   // before the last try
  DurationMs answer_ms_ = 0;  // how long it waits for an answer before it is asked again
  NodeNumber asked_ = 0;      // at the last try
  bool may_be_done_ = false;  // by an earlier try
};

// The session in which another node has asked. It waits for no answer once that has ended.
class Asker {
 public:
  explicit Asker(const std::atomic<std::uint64_t>& sessions)
      : sessions_(&sessions), own_(sessions) {}
  [[nodiscard]] bool is_gone() const { return *sessions_ != own_; }

 private:
  const std::atomic<std::uint64_t>* sessions_;  // how many with that node have ended
  std::uint64_t own_;
};

class Forwarding {
 public:
  // Asks an aggregate that is led here for another node: ask_here<App>.
  using AskHere = void (*)(const Runtime&, const AskFrame&, Asker, Callback<Told>);
  // Answers a question of another node's door, or of its own.
  using OnQuestion = std::function<void(std::string question, TimeMs deadline, Callback<Told>)>;
  // Hears what another node's application has told all (tell_others). Must not block.
  using OnNews = std::function<void(std::string news)>;

  Forwarding(const Runtime& runtime, caf::actor_system& system, AskHere ask_here,
             OnQuestion on_question, OnNews on_news);
  ~Forwarding();
  Forwarding(const Forwarding&) = delete;
  Forwarding& operator=(const Forwarding&) = delete;

  void forward(std::shared_ptr<Errand> errand, TimeMs deadline);
  // To the application's door on the node that leads the slot, for what is kept there and is no
  // aggregate's.
  void ask_door(Slot slot, std::string question, TimeMs deadline, bool is_repeatable,
                Callback<Told> done);
  void ask_door(Slot slot, std::string question, TimeMs deadline, const Errand::Manner& manner,
                Callback<Told> done);
  // That node itself, for `lines` or `records`. One that is not there, or does not know such asks,
  // is Failure::unavailable at once.
  void ask_node(NodeNumber node, AskFrame::What what, std::string body, TimeMs deadline,
                Callback<Told> done);
  // Sends a remote query to that node, which may be this one. Fails at once if it is not connected.
  void ask_replica(NodeNumber node, std::string query, TimeMs deadline, Callback<Told> done);
  // Call before the first frame arrives. Without a handler, queries are refused.
  void set_query_handler(OnQuestion handler) { on_query_ = std::move(handler); }
  // What that node's log has kept of the request (log::lines_of); likewise.
  void ask_for_lines(NodeNumber node, std::string request_id, TimeMs deadline,
                     Callback<std::vector<log::KeptLine>> done);
  // To the application on each node that is there now: a hint, which arrives once or never.
  void tell_others(const std::string& news);
  // What is asked of no aggregate, as this node answers it.
  void answer_here(const AskFrame& frame, TimeMs deadline, Callback<Told> done) const;

  // What an errand was answered instead of being done. False: that is its answer.
  [[nodiscard]] bool tries_again(const std::shared_ptr<Errand>& errand, Refusal& refusal);

  // ---- what the links hand on
  void on_ask(NodeNumber from, const std::string& bytes);
  void on_answer(NodeNumber from, const std::string& bytes);
  void on_session(NodeNumber node, std::uint16_t version);

  // ---- time, and the end
  // Once, before the first ask: who is sent a Tick when there is something to look after, and then
  // calls tick() until there is nothing any more.
  void set_ticker(caf::actor ticker) { ticker_ = std::move(ticker); }
  void begin();  // before the node has started nothing is held, as nobody would look at it
  [[nodiscard]] bool tick();           // false: there is nothing to look after
  void retire();                       // from now on nothing is held
  [[nodiscard]] bool is_idle() const;  // nothing is under way at other nodes, or for them
  void close();                        // everything is answered, and nothing leaves any more
  [[nodiscard]] bool is_connected(NodeNumber node) const { return versions_[node] != 0; }
  [[nodiscard]] DurationMs steady_ms() const;

 private:
  using ErrandPtr = std::shared_ptr<Errand>;
  struct Out {
    ErrandPtr errand;
    NodeNumber at = 0;
    DurationMs again_ms = 0;  // steady time: it is asked again then
  };
  struct Held {
    ErrandPtr errand;
    DurationMs until_ms = 0;
  };

  [[nodiscard]] NodeNumber whom_to_ask(const Errand& errand) const;
  [[nodiscard]] bool has_moved(const Errand& errand) const;  // its shard, since it was last sent
  void attempt(ErrandPtr errand);
  void send(ErrandPtr errand, NodeNumber to, DurationMs now);
  void hold(ErrandPtr errand, DurationMs now);
  void give_up(Errand& errand, Failure why) const;
  void lose(Errand& errand, DurationMs now) const;
  [[nodiscard]] ErrandPtr take(std::uint64_t number, NodeNumber from);
  // How many of its kind are out at that node; under the lock.
  [[nodiscard]] std::size_t& places_at(NodeNumber node, const Errand& errand) {
    return (errand.manner_.waits ? waits_at_ : out_at_)[node];
  }
  void note(const std::string& what) const;
  void look_after();

  const Runtime& runtime_;
  const caf::actor_clock& clock_;
  const AskHere ask_here_;
  const OnQuestion on_question_;
  const OnNews on_news_;
  OnQuestion on_query_;
  // By node: what it waits for here; and of that, what waits itself.
  std::vector<std::atomic<std::size_t>> asked_by_, waits_by_;
  std::vector<std::atomic<std::uint16_t>> versions_;  // by node: what it speaks; 0: it is not there
  std::vector<std::atomic<std::uint64_t>> sessions_ended_;  // by node
  std::atomic<bool> is_closed_{false};
  caf::actor ticker_;
  std::atomic<bool> is_ticking_{false};

  mutable std::mutex mutex_;  // of all below
  bool is_holding_ = false;   // from begin() to retire()
  // Begins at a time, so that no start gives a number again that somebody still works at.
  std::uint64_t next_number_;
  std::unordered_map<std::uint64_t, Out> out_;
  std::vector<std::size_t> out_at_, waits_at_;  // by node: places_at()
  std::vector<Held> held_;
};

// Ends with Stop when what is out has come back and others are answered, or soon.
caf::actor spawn_forwarding_actor(caf::actor_system& system, const Runtime& runtime);

// An ask of another node leaves a line in the log here, when it is answered. `what` has static
// storage.
[[nodiscard]] Callback<Told> noted(std::string_view what, ShardNumber shard, Callback<Told> done);

// ---- answers that travel

template <class A>
Answered<Told> told(const Answered<Seen<A>>& answer) {
  if (!answer) return std::unexpected(answer.error());
  return Told{answer->version, encode_state(*answer->state)};
}

struct AnswerFormat {
  AnyState (*decode)(std::string_view state);
  Rejection last;  // that the application knows
};
template <class A, class Why = Rejection>
AnswerFormat answer_format() {
  return {Compiled<A>::decode, last_of(Why{})};
}

// What can't be read is as good as no answer.
Answered<AnySeen> decode_told(Answered<Told> told, AnswerFormat format);
template <class A>
Answered<Seen<A>> seen_in(Answered<Told> told) {
  return seen_as<A>(decode_told(std::move(told), answer_format<A>()));
}

// ---- asks that travel

namespace detail {

// The typed steps of sending a request. `message` is an Ask<A> or a Get<A>.
struct Outbound {
  AnswerFormat answer;
  // One try: the errand keeps what another one needs.
  RequestPtr (*copy)(void* message, TimeMs deadline, SharedCallback done);
  // These two are for an Ask<A>.
  Errand::Manner (*manner)(void* message) = nullptr;
  void (*encode)(void* message, AskFrame& frame) = nullptr;
};
void route_request(const Runtime& runtime, Slot slot, RequestPtr request, const Outbound& typed);

// The typed steps of serving another node's request. The last two may return null.
struct Inbound {
  std::string_view name;
  std::string (*encode)(const void* state);
  RequestPtr (*parse)(const AskFrame& frame, TimeMs deadline, SharedCallback done);
  RequestPtr (*take_back)(std::string_view stream, const void* unheard, TimeMs deadline);
};
bool serve_request(const Runtime& runtime, Slot slot, const AskFrame& frame, Asker asker,
                   const Callback<Told>& done, const Inbound& typed);

template <class A>
std::string encode_any(const void* state) {
  return encode_state(*state_as<A>(state));
}

// "Ticket"
template <class A>
constexpr std::string_view name_of_type() {
  std::string_view name = __PRETTY_FUNCTION__;  // ... [with A = usher::Ticket; ...]
  name.remove_prefix(name.find("A = "));
  name = name.substr(0, name.find_first_of(";]"));
  return name.substr(name.find_last_of(": ") + 1);
}

template <class A>
RequestPtr take_back(std::string_view stream, const void* unheard, TimeMs deadline) {
  auto command = Hosted<A>::taking_back(*state_as<A>(unheard));
  if (!command) return nullptr;
  return Compiled<A>::erase(
      Ask<A>{*key_of<A>(stream), *std::move(command), {deadline, {}}, {}, relay_to<A>(nullptr)});
}

template <class A>
RequestPtr parse_request(const AskFrame& frame, TimeMs deadline, SharedCallback done) {
  Get<A> get{*key_of<A>(frame.to), deadline, relay_to<A>(std::move(done))};
  if (frame.what == AskFrame::What::get) return Compiled<A>::erase(std::move(get));
  auto command = decode_command<A>(frame.body);
  std::optional<typename Hosted<A>::Wait> until;
  if (frame.until)
    if (const auto wait = read_all<typename Hosted<A>::Wait>(*frame.until)) until = *wait;
  if (!command || until.has_value() != frame.until.has_value()) return nullptr;
  const AskOptions options{deadline, frame.if_version, frame.is_duty};
  return Compiled<A>::erase(Ask<A>{std::move(get.key), *std::move(command), options,
                                   std::move(until), std::move(get.done)});
}

}  // namespace detail

template <class A>
void Compiled<A>::send(const Runtime& runtime, Ask<A>&& ask) {
  const auto copy = [](void* message, TimeMs deadline, SharedCallback done) {
    const auto& sent = *static_cast<Ask<A>*>(message);
    Ask<A> one{sent.key, sent.command, sent.options, sent.until,
               detail::relay_to<A>(std::move(done))};
    one.options.deadline = deadline;
    return erase(std::move(one));
  };
  const auto manner = [](void* message) {
    const auto& sent = *static_cast<Ask<A>*>(message);
    // What was done once has made another version.
    const bool is_repeatable = !sent.options.if_version && Hosted<A>::is_repeatable(sent.command);
    return Errand::Manner{false, is_repeatable, sent.until.has_value()};
  };
  const auto encode = [](void* message, AskFrame& frame) {
    const auto& sent = *static_cast<Ask<A>*>(message);
    frame.body = encode_command(sent.command);
    if (!sent.until) return;
    ByteWriter out;
    put(out, *sent.until);
    frame.until = out.take();
  };
  const Slot slot = slot_of(ask.key);
  detail::route_request(runtime, slot, erase(std::move(ask)),
                        {answer_format<A>(), copy, manner, encode});
}
template <class A>
void Compiled<A>::send(const Runtime& runtime, Get<A>&& get) {
  const auto copy = [](void* message, TimeMs deadline, SharedCallback done) {
    return erase(
        Get<A>{static_cast<Get<A>*>(message)->key, deadline, detail::relay_to<A>(std::move(done))});
  };
  const Slot slot = slot_of(get.key);
  detail::route_request(runtime, slot, erase(std::move(get)), {answer_format<A>(), copy});
}

// False: it is not led here, or not understood.
template <class A>
bool Compiled<A>::serve(const Runtime& runtime, const AskFrame& frame, Asker asker,
                        const Callback<Told>& done) {
  static constexpr detail::Inbound typed{detail::name_of_type<A>(), detail::encode_any<A>,
                                         detail::parse_request<A>, detail::take_back<A>};
  if (!frame.to.starts_with(stream_kind<A>)) return false;
  const auto key = key_of<A>(frame.to);
  return key && detail::serve_request(runtime, slot_of(*key), frame, asker, done, typed);
}

// For RuntimeNode: what another node's door asks of an aggregate here. What is not led here, or not
// understood, is certainly not done.
template <class App>
void ask_here(const Runtime& runtime, const AskFrame& frame, Asker asker, Callback<Told> done) {
  const bool is_asked = [&]<class... As>(AggregateList<As...>) {
    return (Compiled<As>::serve(runtime, frame, asker, done) || ...);
  }(typename AllResidents<App>::List{});
  if (!is_asked) done(failed_with(Failure::unavailable));
}

// The one way to an aggregate from outside its shard: Ask<A> or Get<A>.
template <template <class> class Message, class A>
void send_to_leader(const Runtime& runtime, Message<A> message) {
  Compiled<A>::send(runtime, std::move(message));
}

}  // namespace usher

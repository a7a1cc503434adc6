#include "actors/runtime/routing/forwarding.hpp"

#include <algorithm>
#include <caf/actor_system.hpp>
#include <caf/event_based_actor.hpp>
#include <caf/response_promise.hpp>
#include <caf/stateful_actor.hpp>
#include <chrono>

#include "actors/runtime/exactly_once.hpp"
#include "actors/runtime/failures.hpp"
#include "actors/runtime/replication/comparison.hpp"
#include "actors/runtime/replication/replica_export.hpp"
#include "actors/runtime/roles.hpp"
#include "actors/runtime/steady_time.hpp"
#include "base/log/log.hpp"

namespace usher {
namespace log {

static auto fields(As<KeptLine> auto& x) { return std::tie(x.at_us, x.level, x.text); }

}  // namespace log

namespace {

// Before the same node is asked again; doubled from the one to the other. Another leader is asked
// at the next tick.
constexpr DurationMs pause_ms_min = 20;
constexpr DurationMs pause_ms_max = 200;
constexpr std::chrono::milliseconds forwarding_tick{pause_ms_min};
// An answer may be dropped where too many wait to be sent. So a read is asked again after this, and
// then after twice as long, as more asks mend no overload.
constexpr DurationMs answer_ms_min = 1'000;
constexpr DurationMs news_ms_max = 2'000;
// What is out when the node stops has so long to come back.
constexpr DurationMs farewell_ms = 1'000;

std::unexpected<Refusal> refused(Failure why) { return std::unexpected(Refusal{why, 0, {}}); }

// For a node itself, and for no aggregate.
class Question final : public Errand {
 public:
  Question(ShardNumber shard, Manner manner, NodeNumber to, AskFrame frame, Callback<Told> done)
      : Errand(shard, manner, to), frame_(std::move(frame)), done_(std::move(done)) {}

  [[nodiscard]] AskFrame frame() const override { return frame_; }
  void ask_here(Forwarding& forwarding, TimeMs deadline) override {
    forwarding.answer_here(frame_, deadline,
                           [this, self = shared_from_this(), &forwarding](Answered<Told> answer) {
                             hear(forwarding, std::move(answer));
                           });
  }
  void hear(Forwarding& forwarding, Answered<Told> answer) override {
    if (!answer && forwarding.tries_again(shared_from_this(), answer.error())) return;
    done_(std::move(answer));
  }
  void refuse(Refusal refusal) override { done_(std::unexpected(std::move(refusal))); }

 private:
  const AskFrame frame_;
  const Callback<Told> done_;
};

class AggregateErrand final : public Errand {
 public:
  AggregateErrand(const Runtime& runtime, Slot slot, RequestPtr request,
                  const detail::Outbound& typed)
      : Errand(runtime.shards.shard_of(slot),
               request->is_ask ? typed.manner(request->message()) : Manner{true, true, false}),
        runtime_(runtime),
        slot_(slot),
        request_(std::move(request)),
        typed_(typed) {}

  [[nodiscard]] AskFrame frame() const override {
    AskFrame frame;
    frame.what = request_->is_ask ? AskFrame::What::ask : AskFrame::What::get;
    frame.to = request_->stream;
    frame.if_version = request_->options().if_version;
    frame.is_duty = request_->options().is_duty;
    if (request_->is_ask) typed_.encode(request_->message(), frame);
    return frame;
  }
  void ask_here(Forwarding&, TimeMs deadline) override {
    send_request(nullptr, runtime_.shard_actor(slot_),
                 typed_.copy(request_->message(), deadline, {shared_from_this(), &finish_}));
  }
  void hear(Forwarding&, Answered<Told> answer) override {
    finish_(decode_told(std::move(answer), typed_.answer));
  }
  void refuse(Refusal refusal) override { request_->answer(std::unexpected(std::move(refusal))); }

 private:
  const Runtime& runtime_;
  const Slot slot_;
  const RequestPtr request_;
  const detail::Outbound typed_;
  const Callback<AnySeen> finish_ = [this](Answered<AnySeen>&& answer) {
    if (!answer && runtime_.forwarding->tries_again(shared_from_this(), answer.error())) return;
    request_->answer(std::move(answer));
  };
};

}  // namespace

Answered<AnySeen> decode_told(Answered<Told> told, AnswerFormat format) {
  if (!told) {
    const auto* rejection = std::get_if<Rejection>(&told.error().why);
    if (rejection && *rejection > format.last) return refused(Failure::unknown);
    return std::unexpected(std::move(told.error()));
  }
  auto state = format.decode(told->state);
  if (!state || told->version == 0) return refused(Failure::unknown);
  return AnySeen{told->version, std::move(state)};
}

void detail::route_request(const Runtime& runtime, Slot slot, RequestPtr request,
                           const Outbound& typed) {
  if (!runtime.forwarding)
    return send_request(nullptr, runtime.shard_actor(slot), std::move(request));
  const TimeMs deadline = request->deadline();
  runtime.forwarding->forward(
      std::make_shared<AggregateErrand>(runtime, slot, std::move(request), typed), deadline);
}

bool detail::serve_request(const Runtime& runtime, Slot slot, const AskFrame& frame, Asker asker,
                           const Callback<Told>& done, const Inbound& typed) {
  const ShardNumber shard = runtime.shards.shard_of(slot);
  if (runtime.leaders[shard].load(std::memory_order_acquire) != runtime.cluster.self) return false;
  auto answered = [&runtime, typed, shard, stream = frame.to, asker,
                   done = noted(typed.name, shard, done)](const Answered<AnySeen>& answer) {
    if (!answer) return done(std::unexpected(answer.error()));
    if (asker.is_gone()) {
      const TimeMs deadline = runtime.clock.now_ms() + runtime.options.stalled_append_ms;
      if (auto undo = typed.take_back(stream, answer->state.get(), deadline))
        send_request(nullptr, runtime.shard_actors[shard], std::move(undo));
    }
    done(Told{answer->version, typed.encode(answer->state.get())});
  };
  auto request = typed.parse(frame, runtime.clock.now_ms() + frame.left_ms,
                             std::make_shared<Callback<AnySeen>>(std::move(answered)));
  if (!request) return false;
  send_request(nullptr, runtime.shard_actors[shard], std::move(request));
  return true;
}

Forwarding::Forwarding(const Runtime& runtime, caf::actor_system& system, AskHere ask_here,
                       OnQuestion on_question, OnNews on_news)
    : runtime_(runtime),
      clock_(system.clock()),
      ask_here_(ask_here),
      on_question_(std::move(on_question)),
      on_news_(std::move(on_news)),
      asked_by_(nodes_max + std::size_t{1}),
      waits_by_(nodes_max + std::size_t{1}),
      versions_(nodes_max + std::size_t{1}),
      sessions_ended_(nodes_max + std::size_t{1}),
      next_number_(static_cast<std::uint64_t>(runtime.clock.now_us())),
      out_at_(nodes_max + std::size_t{1}),
      waits_at_(nodes_max + std::size_t{1}) {}

Forwarding::~Forwarding() = default;

DurationMs Forwarding::steady_ms() const {
  using namespace std::chrono;
  return duration_cast<milliseconds>(clock_.now().time_since_epoch()).count();
}

// ---- on the way

void Forwarding::forward(ErrandPtr errand, TimeMs deadline) {
  const DurationMs now = steady_ms();
  errand->since_ms_ = now;
  errand->ends_ms_ = now + std::min(deadline - runtime_.clock.now_ms(), ask_ms_max);
  attempt(std::move(errand));
}

void Forwarding::ask_door(Slot slot, std::string question, TimeMs deadline, bool is_repeatable,
                          Callback<Told> done) {
  ask_door(slot, std::move(question), deadline, Errand::Manner{.is_repeatable = is_repeatable},
           std::move(done));
}

void Forwarding::ask_door(Slot slot, std::string question, TimeMs deadline,
                          const Errand::Manner& manner, Callback<Told> done) {
  AskFrame frame;
  frame.what = AskFrame::What::question;
  frame.to = name_of_slot(slot);
  frame.body = std::move(question);
  forward(std::make_shared<Question>(runtime_.shards.shard_of(slot), manner, NodeNumber{0},
                                     std::move(frame), std::move(done)),
          deadline);
}

void Forwarding::ask_node(NodeNumber node, AskFrame::What what, std::string body, TimeMs deadline,
                          Callback<Told> done) {
  // The caller of these tries another replica.
  const bool reads_replica =
      what == AskFrame::What::query || what == AskFrame::What::replica_export;
  if ((reads_replica && is_closed_) || (node != runtime_.cluster.self && versions_.at(node) == 0))
    return done(refused(Failure::unavailable));
  AskFrame frame;
  frame.what = what;
  frame.body = std::move(body);
  const Errand::Manner manner{
      .changes_nothing = true, .is_repeatable = !reads_replica, .is_single_attempt = reads_replica};
  forward(
      std::make_shared<Question>(ShardNumber{0}, manner, node, std::move(frame), std::move(done)),
      deadline);
}

void Forwarding::ask_replica(NodeNumber node, std::string query, TimeMs deadline,
                             Callback<Told> done) {
  ask_node(node, AskFrame::What::query, std::move(query), deadline, std::move(done));
}

void Forwarding::ask_for_lines(NodeNumber node, std::string request_id, TimeMs deadline,
                               Callback<std::vector<log::KeptLine>> done) {
  ask_node(node, AskFrame::What::lines, std::move(request_id), deadline,
           [done = std::move(done)](const Answered<Told>& told) {
             if (!told) return done(std::unexpected(told.error()));
             auto lines = read_all<std::vector<log::KeptLine>>(told->state);
             if (!lines) return done(refused(Failure::unknown));
             done(*std::move(lines));
           });
}

void Forwarding::tell_others(const std::string& news) {
  AskFrame frame;
  frame.what = AskFrame::What::news;
  frame.body = news;
  const TimeMs deadline = runtime_.clock.now_ms() + news_ms_max;
  for (NodeNumber node = 1; node <= nodes_max; ++node)
    if (node != runtime_.cluster.self && is_connected(node))
      forward(std::make_shared<Question>(ShardNumber{0}, Errand::Manner{}, node, frame,
                                         [](const Answered<Told>&) {}),
              deadline);
}

NodeNumber Forwarding::whom_to_ask(const Errand& errand) const {
  return errand.to_ != 0 ? errand.to_
                         : runtime_.leaders[errand.shard_].load(std::memory_order_acquire);
}

bool Forwarding::has_moved(const Errand& errand) const {
  const NodeNumber leader = whom_to_ask(errand);
  return leader != 0 && leader != errand.asked_;
}

void Forwarding::attempt(ErrandPtr errand) {
  const DurationMs now = steady_ms();
  if (now > errand->ends_ms_) return give_up(*errand, Failure::timed_out);
  const NodeNumber leader = whom_to_ask(*errand);
  errand->asked_ = leader;
  if (leader == 0) return hold(std::move(errand), now);
  if (leader != runtime_.cluster.self) return send(std::move(errand), leader, now);
  Errand& here = *errand;
  const Tracing tracing{here.trace_};
  here.ask_here(*this, runtime_.clock.now_ms() + here.ends_ms_ - now);
}

void Forwarding::send(ErrandPtr errand, NodeNumber to, DurationMs now) {
  errand->answer_ms_ = std::max(answer_ms_min, 2 * errand->answer_ms_);
  const bool is_resent = errand->manner_.changes_nothing && !errand->manner_.is_single_attempt;
  const DurationMs again_ms = is_resent ? now + errand->answer_ms_ : errand->ends_ms_;
  std::uint64_t number = 0;
  {
    const std::lock_guard lock{mutex_};
    if (std::size_t& places = places_at(to, *errand); places < runtime_.options.peer_asks_max) {
      number = next_number_++;
      ++places;
      out_.emplace(number, Out{errand, to, again_ms});
    }
  }
  if (is_closed_) {  // if it came too late for close(), nobody else has it
    if (number == 0 || take(number, to)) give_up(*errand, Failure::unavailable);
    return;
  }
  if (number == 0) {
    // Who has waited for a leader goes on waiting; who is new is refused first.
    const bool is_new = errand->pause_ms_ == 0;
    return is_new ? give_up(*errand, Failure::overloaded) : hold(std::move(errand), now);
  }
  look_after();
  AskFrame frame = errand->frame();
  frame.number = number;
  frame.left_ms = errand->ends_ms_ - now;
  frame.trace = errand->trace_;
  frame.stamp = runtime_.journal.known_stamp();
  if (runtime_.cluster.peers->send(to, FrameKind::ask, encode(frame))) {
    runtime_.gauges.asks_forwarded.fetch_add(1, std::memory_order_relaxed);
  } else if (auto unsent = take(number, to)) {  // else its session has ended meanwhile
    hold(std::move(unsent), now);
  }
}

void Forwarding::hold(ErrandPtr errand, DurationMs now) {
  Failure why = Failure::unavailable;
  const RuntimeOptions& options = runtime_.options;
  const DurationMs wait_ms =
      runtime_.cluster.peers->is_cut_off() ? options.cut_off_wait_ms : options.leader_wait_ms;
  const bool is_hopeless = errand->to_ == 0 && runtime_.is_down(errand->shard_);
  if (!errand->manner_.is_single_attempt && !is_hopeless && now - errand->since_ms_ < wait_ms) {
    errand->pause_ms_ = std::clamp(2 * errand->pause_ms_, pause_ms_min, pause_ms_max);
    const std::lock_guard lock{mutex_};
    if (held_.size() >= options.asks_in_flight_max) {
      why = Failure::overloaded;
    } else if (is_holding_) {
      const DurationMs until = now + errand->pause_ms_;
      held_.push_back({std::move(errand), until});
      return look_after();
    }
  }
  give_up(*errand, why);
}

void Forwarding::look_after() {
  if (ticker_ && !is_ticking_.exchange(true)) caf::anon_send(ticker_, Tick{});
}

void Forwarding::give_up(Errand& errand, Failure why) const {
  errand.refuse({errand.may_be_done_ ? Failure::unknown : why, 0, {}});
}

// Nobody knows what has become of it at the node that was asked.
void Forwarding::lose(Errand& errand, DurationMs now) const {
  errand.may_be_done_ = !errand.manner_.changes_nothing;
  errand.since_ms_ = now;  // it had been taken
}

bool Forwarding::tries_again(const ErrandPtr& errand, Refusal& refusal) {
  const auto* failure = std::get_if<Failure>(&refusal.why);
  if (!failure) return false;  // it was decided
  const bool is_lost = *failure == Failure::unknown && errand->manner_.is_repeatable;
  const DurationMs now = steady_ms();
  if (is_lost) lose(*errand, now);
  if (is_lost || *failure == Failure::unavailable) {
    hold(errand, now);
    return true;
  }
  if (errand->may_be_done_) refusal.why = Failure::unknown;
  return false;
}

Forwarding::ErrandPtr Forwarding::take(std::uint64_t number, NodeNumber from) {
  const std::lock_guard lock{mutex_};
  const auto found = out_.find(number);
  if (found == out_.end() || found->second.at != from) return nullptr;
  ErrandPtr errand = std::move(found->second.errand);
  out_.erase(found);
  --places_at(from, *errand);
  return errand;
}

// ---- of the links

void Forwarding::on_ask(NodeNumber from, const std::string& bytes) {
  const std::uint64_t number = number_of_ask(bytes);
  if (from >= asked_by_.size() || number == 0)
    return note("a request with an invalid sender or ID");
  // Whoever waits for one that no link takes asks again, or hears that nobody knows.
  const auto send_back = [this, from, number](Answered<Told> told) {
    const AnswerFrame frame{number, std::move(told), runtime_.journal.known_stamp()};
    static_cast<void>(runtime_.cluster.peers->send(from, FrameKind::answer, encode(frame)));
  };
  if (is_closed_)
    return send_back(refused(Failure::unavailable));  // the links are there: they call
  const auto answer = [this, send_back](Answered<Told> told) {
    if (!is_closed_.load(std::memory_order_acquire)) send_back(std::move(told));
  };
  const auto frame = parse_ask(bytes);
  if (!frame) {
    note("a malformed request");
    return answer(refused(Failure::unavailable));
  }
  runtime_.journal.observe_stamp(frame->stamp);
  auto& waiting = (frame->until ? waits_by_ : asked_by_)[from];
  if (waiting.fetch_add(1, std::memory_order_relaxed) >= runtime_.options.peer_asks_max) {
    waiting.fetch_sub(1, std::memory_order_relaxed);
    return answer(refused(Failure::overloaded));
  }
  runtime_.gauges.asks_of_peers.fetch_add(1, std::memory_order_relaxed);
  const Tracing tracing{frame->trace};
  const Callback<Told> then = [answer, &waiting](Answered<Told> told) {
    answer(std::move(told));
    waiting.fetch_sub(1, std::memory_order_release);
  };
  // Where actors vanish, one may have decided it: another node would act upon "not done".
  auto done = exactly_once<Told>(runtime_, then, Failure::unknown);
  if (frame->what == AskFrame::What::ask || frame->what == AskFrame::What::get) {
    if (ask_here_)
      return ask_here_(runtime_, *frame, Asker{sessions_ended_[from]}, std::move(done));
    return done(refused(Failure::unavailable));
  }
  if (frame->what == AskFrame::What::question) {
    const ShardNumber shard = runtime_.shards.shard_of(*slot_in(frame->to));
    if (runtime_.leaders[shard].load() != runtime_.cluster.self)
      return done(refused(Failure::unavailable));
    done = noted("question", shard, std::move(done));
  }
  answer_here(*frame, runtime_.clock.now_ms() + frame->left_ms, std::move(done));
}

void Forwarding::answer_here(const AskFrame& frame, TimeMs deadline, Callback<Told> done) const {
  if (frame.what == AskFrame::What::lines) {
    ByteWriter out;
    put(out, log::lines_of(frame.body));
    return done(Told{0, out.take()});
  }
  if (frame.what == AskFrame::What::records)
    return answer_comparison(runtime_, frame.body, std::move(done));
  if (frame.what == AskFrame::What::replica_export)
    return answer_replica_export(runtime_, frame.body, std::move(done));
  if (frame.what == AskFrame::What::news) {
    if (on_news_) on_news_(frame.body);
    return done(Told{});
  }
  const OnQuestion& handler = frame.what == AskFrame::What::query ? on_query_ : on_question_;
  if (!handler) return done(refused(Failure::unavailable));
  handler(frame.body, deadline, std::move(done));
}

void Forwarding::on_answer(NodeNumber from, const std::string& bytes) {
  auto frame = parse_answer(bytes);
  if (!frame) return note("a malformed response");
  runtime_.journal.observe_stamp(frame->stamp);
  if (const auto errand = take(frame->number, from)) errand->hear(*this, std::move(frame->answer));
}

void Forwarding::on_session(NodeNumber node, std::uint16_t version) {
  versions_[node] = version;
  if (version != 0) return;
  ++sessions_ended_[node];
  std::vector<ErrandPtr> lost;
  {
    const std::lock_guard lock{mutex_};
    std::erase_if(out_, [&](const auto& numbered) {
      if (numbered.second.at != node) return false;
      lost.push_back(numbered.second.errand);
      --places_at(node, *lost.back());
      return true;
    });
  }
  const DurationMs now = steady_ms();
  for (auto& errand : lost) {
    lose(*errand, now);
    errand->manner_.is_repeatable ? attempt(std::move(errand)) : give_up(*errand, Failure::unknown);
  }
}

void Forwarding::note(const std::string& what) const {
  if (runtime_.log) runtime_.log("another node sent " + what);
}

Callback<Told> noted(std::string_view what, ShardNumber shard, Callback<Told> done) {
  using Steady = std::chrono::steady_clock;
  return [what, shard, began = Steady::now(), trace = current_trace(),
          done = std::move(done)](Answered<Told> told) {
    const Tracing tracing{trace};
    const auto took = std::chrono::duration_cast<std::chrono::microseconds>(Steady::now() - began);
    const auto* failure = told ? nullptr : std::get_if<Failure>(&told.error().why);
    log::debug("handled a forwarded request", {{"what", what},
                                               {"shard", shard},
                                               {"us", took.count()},
                                               {"outcome", told      ? "done"
                                                           : failure ? name_of(*failure)
                                                                     : "rejected"}});
    done(std::move(told));
  };
}

// ---- time, and the end

void Forwarding::begin() {
  const std::lock_guard lock{mutex_};
  is_holding_ = true;
}

bool Forwarding::tick() {
  const DurationMs now = steady_ms();
  std::vector<ErrandPtr> due;
  std::size_t lost = 0;  // of them: the first
  {
    const std::lock_guard lock{mutex_};
    std::erase_if(out_, [&](const auto& numbered) {
      const Out& out = numbered.second;
      // Who has lost its lead may have gone without a word; a read need not wait to find out.
      const bool is_overtaken = out.errand->manner_.changes_nothing && has_moved(*out.errand);
      if (!is_overtaken && now <= std::min(out.again_ms, out.errand->ends_ms_)) return false;
      due.push_back(out.errand);
      --places_at(out.at, *out.errand);
      return true;
    });
    lost = due.size();
    std::erase_if(held_, [&](const Held& held) {
      const Errand& errand = *held.errand;
      if (!has_moved(errand) && now < held.until_ms && now <= errand.ends_ms_) return false;
      due.push_back(held.errand);
      return true;
    });
    runtime_.gauges.asks_held.store(static_cast<std::int64_t>(held_.size()),
                                    std::memory_order_relaxed);
  }
  for (std::size_t i = 0; i < due.size(); ++i) {
    if (i < lost) lose(*due[i], now);
    attempt(std::move(due[i]));
  }
  const std::lock_guard lock{mutex_};  // who comes behind it wakes it again
  is_ticking_ = !out_.empty() || !held_.empty();
  return is_ticking_;
}

void Forwarding::retire() {
  std::vector<Held> held;
  {
    const std::lock_guard lock{mutex_};
    is_holding_ = false;
    held = std::exchange(held_, {});
  }
  for (auto& each : held) give_up(*each.errand, Failure::unavailable);
}

bool Forwarding::is_idle() const {
  const auto is_none = [](const auto& asks) { return asks.load() == 0; };
  if (!std::ranges::all_of(asked_by_, is_none) || !std::ranges::all_of(waits_by_, is_none))
    return false;
  const std::lock_guard lock{mutex_};
  return out_.empty();
}

void Forwarding::close() {
  is_closed_ = true;
  retire();
  std::unordered_map<std::uint64_t, Out> out;
  {
    const std::lock_guard lock{mutex_};
    out = std::exchange(out_, {});
    std::fill(out_at_.begin(), out_at_.end(), 0);
    std::fill(waits_at_.begin(), waits_at_.end(), 0);
  }
  const DurationMs now = steady_ms();
  for (auto& [number, each] : out) {
    lose(*each.errand, now);
    give_up(*each.errand, Failure::unavailable);
  }
}

// ---- the actor

namespace {

struct Farewells {
  caf::typed_response_promise<Stopped> stopped;
  DurationMs until_ms = 0;
};

caf::behavior forwarding_actor(caf::stateful_actor<Farewells>* self, const Runtime* runtime) {
  needs_a_restart(self, *runtime, "request forwarding");
  Forwarding& forwarding = *runtime->forwarding;
  const auto end_if_done = [self, &forwarding] {
    auto& [stopped, until_ms] = self->state;
    if (!stopped.pending() || !(forwarding.is_idle() || steady_ms(*self) > until_ms)) return false;
    forwarding.close();
    stopped.deliver(Stopped{});
    self->quit();
    return true;
  };
  return {
      [=, &forwarding](Tick) {
        const bool goes_on = forwarding.tick() || self->state.stopped.pending();
        if (!end_if_done() && goes_on) self->delayed_send(self, forwarding_tick, Tick{});
      },
      [=, &forwarding](Stop) -> caf::result<Stopped> {
        forwarding.retire();
        self->state.until_ms = steady_ms(*self) + farewell_ms;
        auto stopped = self->make_response_promise<Stopped>();
        self->state.stopped = stopped;
        if (!end_if_done()) self->send(self, Tick{});
        return stopped;
      },
  };
}

}  // namespace

caf::actor spawn_forwarding_actor(caf::actor_system& system, const Runtime& runtime) {
  return system.spawn(forwarding_actor, &runtime);
}

}  // namespace usher

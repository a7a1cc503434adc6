#include "actors/market/events/delivery/delivery_host.hpp"

#include <algorithm>
#include <caf/send.hpp>
#include <chrono>
#include <list>
#include <memory>
#include <optional>
#include <utility>
#include <variant>
#include <vector>

#include "actors/market/core/codec.hpp"
#include "actors/market/events/delivery/delivery_found.hpp"
#include "actors/market/events/delivery/delivery_parts.hpp"
#include "actors/market/events/delivery/delivery_reads.hpp"
#include "actors/market/events/delivery/remote_log.hpp"
#include "actors/market/events/delivery/subscription_hosting.hpp"
#include "actors/market/events/delivery/waiting_members.hpp"
#include "actors/market/events/delivery/webhook_calls.hpp"
#include "actors/market/events/subscription_log.hpp"
#include "actors/market/events/subscription_rows.hpp"
#include "actors/runtime/entities/typed_kind.hpp"
#include "actors/runtime/exactly_once.hpp"
#include "actors/runtime/failures.hpp"
#include "actors/runtime/messages.hpp"
#include "actors/runtime/outbox.hpp"
#include "actors/runtime/steady_time.hpp"

namespace usher {
namespace {

using Definition = std::shared_ptr<const Subscription::State>;

constexpr std::chrono::milliseconds tick{100};
constexpr DurationMs retry_ms = 1'000;     // after a read that failed, or a letter
constexpr DurationMs look_ms_max = 2'000;  // for somebody who does not wait
constexpr DurationMs lead_ms_min = 100;    // no shard has another leader sooner
// So long a member's place is its own. Nobody here hears when one hangs up, and a service that is
// started again and again would keep all places from itself.
constexpr DurationMs place_kept_ms = 5'000;
// Events of a webhook: in a crowd each reading waits for its turn, and would bring only a few.
constexpr std::size_t listed_ahead = 64;

// A member still has an event that went wrong before: others would go wrong with it. `ended`:
// places in `given`, in order.
bool has_one_alone(const std::vector<LeaseId>& given, const std::vector<std::size_t>& ended) {
  for (std::size_t place = 0; place < given.size(); ++place)
    if (given[place].delivery > 1 && !std::binary_search(ended.begin(), ended.end(), place))
      return true;
  return false;
}

class Host {
 public:
  using Place = AggregateHost<Delivery>::Place;

  Host(caf::event_based_actor* self, Place place)
      : self_(self),
        place_(std::move(place)),
        webhook_(runtime(), place_.key),
        reads_(self, runtime(), place_.key, place_.shard) {}

  void on_ask(Ask<Delivery> ask) {
    if (is_leaving_) return leave_unheard(std::move(ask));
    if (runtime().clock.now_ms() > ask.options.deadline) return refuse(ask, Failure::timed_out);
    if (std::holds_alternative<Delivery::Stay>(ask.command)) return answer_with({}, ask);
    if (std::holds_alternative<Delivery::Look>(ask.command)) {
      look();
      return answer_with({}, ask);
    }
    const auto* const next = std::get_if<Delivery::Next>(&ask.command);
    if (next && next->wait_ms == 0 && runtime().fence) return hear_behind_all(std::move(ask));
    held_.push_back(std::move(ask));
    if (!definition_) look();
    work();
  }

  void on_get(Get<Delivery>& get) {
    get.done(std::unexpected(Refusal{Rejection::not_found, 0, {}}));
  }

  // ---- what it needs to begin

  void on_defined(const Answered<Seen<Subscription>>& answer) {
    is_looking_ = false;
    if (std::exchange(look_again_, false)) return look();
    // What it knows holds until something else is found in the journal (is_newest).
    if (!answer && definition_ && std::holds_alternative<Failure>(answer.error().why))
      return rest();
    if (!answer || answer->state->is_deleted) {
      if (answer && definition_) forget_position();
      definition_ = nullptr;
      webhook_.redefine(nullptr);
      return end_dispatcher(answer ? Refusal{Rejection::not_found, 0, {}} : answer.error());
    }
    if (definition_ && version_ == answer->version) return work();
    const bool goes_on = definition_ && definition_->generation == answer->state->generation;
    definition_ = webhook_.with_time(answer->state);
    version_ = answer->version;
    rests_until_ = 0;
    if (!goes_on) end_dispatcher({});  // it begins anew
    webhook_.redefine(definition_);
    if (dispatcher_) {
      dispatcher_->redefine(definition_->definition);
      look_at_letters();
    }
    work();
  }

  void on_begun(Begun& begun) {
    if (begun.life != life_ || !definition_) return;
    is_beginning_ = false;
    if (!begun.found) return rest();
    const TimeMs at = runtime().clock.now_ms();
    pass_rests(begun.found->position, at);
    dispatcher_ =
        std::make_unique<Dispatcher>(definition_->definition, std::move(begun.found->position),
                                     std::move(begun.found->unsettled), now(),
                                     static_cast<std::uint64_t>(std::max(at, TimeMs{0})));
    send_again(std::move(begun.found->resent));
    look_at_letters();
    work();
  }

  // ---- what it has read

  void on_committed() {
    is_ringing_ = false;
    work();
  }

  void on_read(ReadOn& read) {
    if (read.life != life_) return;
    is_reading_ = false;
    if (read.version != version_) return work();
    if (!read.found) return rest_and_look();
    // What is not known here is there again at once.
    if (std::none_of(read.found->begin(), read.found->end(), [this](const Stretch& stretch) {
          return stretch.end > dispatcher_->marks()[stretch.shard];
        }))
      rest();
    for (const Stretch& stretch : *read.found) {
      const bool has_room =
          std::all_of(stretch.events.begin(), stretch.events.end(),
                      [this](const LoggedEvent& event) { return dispatcher_->pass(event); });
      if (has_room) dispatcher_->pass_to(stretch.shard, stretch.end);
      first_ = stretch.shard + 1;
    }
    work();
  }

  void on_found(FoundNext& next) {
    if (next.life != life_) return;
    is_finding_ = false;
    if (next.version != version_) return work();
    if (!next.found) {
      rest_and_look();
    } else {
      questions_.clear();
      for (const auto& [stream, event] : *next.found) dispatcher_->answer(stream, event);
    }
    work();
  }

  // Whoever leads the subscription may lack what another shard has: then it is not sent, and that
  // is said.
  void on_letter_read(LetterRead& letter) {
    if (letter.life != life_ || !letter.found || is_leaving_)
      return refuse(*letter.ask, Failure::unavailable);
    const auto revision = send_again(*std::move(letter.found));
    tell(std::max(revision, confirmed()), {}, std::move(*letter.ask));
    work();
  }

  void on_webhook(const WebhookSent& sent) {
    if (sent.life != life_) return;
    const LeaseId& lease = sent.lease.id;
    const auto end = webhook_.end(sent.found, sent.lease, sent.began, sent.url, now());
    switch (end.verdict) {
      case WebhookCalls::Verdict::acknowledge:
        static_cast<void>(dispatcher_->acknowledge(lease));
        break;
      case WebhookCalls::Verdict::refuse:
        static_cast<void>(dispatcher_->refuse(lease, end.pause_ms, now()));
        break;
      case WebhookCalls::Verdict::take_back:
        dispatcher_->take_back(lease);
        break;
      case WebhookCalls::Verdict::stop:
        dispatcher_->take_back(lease);
        dispatcher_->end_rests();  // whoever hears of the next server may not know this one
        stop();
        break;
    }
    work();
  }

  void on_letter(const LetterSent& letter) {
    if (letter.life != life_) return;
    if (letter.has_no_room) {
      dispatcher_->spare(letter.shard, letter.place, now());
    } else {
      dispatcher_->buried(letter.shard, letter.place, letter.is_written);
      if (!letter.is_written) letters_at_ = now() + retry_ms;
    }
    work();
  }

  void on_tick() {
    is_ticking_ = false;
    if (has_left_) return;
    refuse_overdue();
    // Who is not asked for a while leaves memory.
    if (dispatcher_ && dispatcher_->knows_more_than_its_row(now()) &&
        now() - stayed_at_ > runtime().options.passivate_idle_ms / 3) {
      stayed_at_ = now();
      Outbox{self_, runtime()}.tell_here<Delivery>(place_.key, Delivery::Stay{});
    }
    work();
  }

  // ---- the end

  void on(Passivate) {
    // Not in a stop, which would wait for nodes that may be stopping, too.
    if (dispatcher_ && !is_leaving_ && !parts().doorbell.is_closed()) {
      dispatcher_->close();
      write();
    }
    begin_to_leave();
  }
  void on(Deposed) { begin_to_leave(); }
  void on(Overdue) {}
  void on(Farewell) {
    self_->send(place_.shard_actor, Gone<Delivery>{place_.key, std::move(unheard_), {}});
    self_->quit();
  }
  void on_exception(const std::exception_ptr& error) {
    note_failure(runtime(), "a subscription", error);
    if (!has_left_) self_->send(place_.shard_actor, Leaving<Delivery>{place_.key});
    self_->send(place_.shard_actor, Gone<Delivery>{place_.key, std::move(unheard_), {}});
  }

  void work() {
    if (has_left_) return;
    if (!held_.empty() || !unheard_.empty()) tick_later();  // for as long as they may wait
    if (!dispatcher_) return begin();
    const TimeMs began = now();
    check_liveness(dispatcher_->pass_time(began));
    // Whoever was told that it is deleted or changed finds it so.
    if (!is_looking_)
      for (auto& ask : std::exchange(held_, {})) hear(ask);
    serve();
    send_webhooks();
    watch_other_nodes();
    read_on();
    find_next();
    send_letters();
    settle_letters();
    write();
    dismiss();
    leave_if_idle();
    // What was too early above may be due by now.
    const TimeMs last = std::max({rests_until_, letters_at_, webhook_.rests_until()});
    const bool needs_time =
        dispatcher_->needs_time(began) || !members_.empty() || !tellings_.empty() || last > began;
    if (needs_time) tick_later();
  }

 private:
  struct Telling {
    Dispatcher::Revision revision = 0;
    Delivery::State state;
    Ask<Delivery> ask;
  };

  const Runtime& runtime() const { return *place_.runtime; }
  DeliveryParts& parts() const { return delivery_parts(runtime()); }
  TimeMs now() const { return steady_ms(*self_); }
  caf::actor me() const { return caf::actor{self_}; }
  DeliveryReads::Known known() const { return {life_, definition_, version_}; }

  static void refuse(const Ask<Delivery>& ask, Failure failure) { ask.done(failed_with(failure)); }
  void answer_with(Delivery::State state, const Ask<Delivery>& ask) const {
    // What was leased or extended has its own: a longer wait holds only when it is durable.
    if (definition_ && state.ack_wait_ms == 0)
      state.ack_wait_ms = definition_->definition.ack_wait_ms;
    ask.done(Seen<Delivery>{1, std::make_shared<const Delivery::State>(std::move(state))});
  }

  void begin_to_leave() {
    is_leaving_ = true;
    for (auto& member : std::exchange(members_, {})) answer_with({}, member.ask);
    for (auto& ask : std::exchange(held_, {})) leave_unheard(std::move(ask));
    leave_if_idle();
  }
  // To its successor, who comes when the last row is durable.
  void leave_unheard(Ask<Delivery> ask) {
    unheard_.emplace_back(std::move(ask));
    tick_later();
  }

  // Most of the nodes may be away, for however long, and no row becomes durable meanwhile: whoever
  // asked here would wait for them, though others serve him already.
  void refuse_overdue() {
    const TimeMs at = runtime().clock.now_ms();
    const auto is_overdue = [at](const Ask<Delivery>& ask) { return at > ask.options.deadline; };
    const auto times_out = [&](const Ask<Delivery>& ask) {
      if (!is_overdue(ask)) return false;
      refuse(ask, Failure::timed_out);
      return true;
    };
    std::erase_if(held_, times_out);
    std::erase_if(unheard_,
                  [&](const auto& one) { return times_out(std::get<Ask<Delivery>>(one)); });
    std::erase_if(tellings_, [&](const Telling& telling) {
      if (!is_overdue(telling.ask)) return false;
      for (const Lease& lease : telling.state.leases) dispatcher_->take_back(lease.id);
      refuse(telling.ask, Failure::unknown);
      return true;
    });
  }

  void tick_later() {
    if (!std::exchange(is_ticking_, true)) self_->delayed_send(self_, tick, Tick{});
  }
  // Something could not be read: not at once again.
  void rest() {
    rests_until_ = now() + retry_ms;
    tick_later();
  }

  // Or it was read by subjects that hold no longer.
  void rest_and_look() {
    rest();
    if (!is_leaving_) look();
  }

  // ---- beginning

  void look() {
    if (std::exchange(is_looking_, true)) return static_cast<void>(look_again_ = true);
    Callback<Seen<Subscription>> done = [to = me()](Answered<Seen<Subscription>> answer) {
      caf::anon_send(to, Defined{std::move(answer)});
    };
    self_->send(place_.shard_actor,
                Get<Subscription>{place_.key, runtime().clock.now_ms() + background_deadline_ms,
                                  exactly_once(runtime(), std::move(done))});
  }

  void begin() {
    if (is_leaving_) return leave_if_idle();
    if (rests_until_ > now()) return tick_later();
    // The last row of the generation before has to be there.
    if (!definition_ || (held_.empty() && !webhook_.is_on()) || is_writing_) return;
    if (std::exchange(is_beginning_, true)) return;
    reads_.begin(known());
  }

  // Without a refusal it is there: members have nothing of before, and may ask again.
  void end_dispatcher(const std::optional<Refusal>& refusal) {
    ++life_;
    dispatcher_ = nullptr;
    webhook_.forget();
    is_beginning_ = is_reading_ = is_finding_ = false;
    questions_.clear();
    calls_.clear();
    const auto end = [&](const Ask<Delivery>& ask, Delivery::State state) {
      state.leases.clear();
      refusal ? ask.done(std::unexpected(*refusal)) : answer_with(std::move(state), ask);
    };
    for (auto& member : std::exchange(members_, {})) end(member.ask, {});
    for (auto& telling : std::exchange(tellings_, {})) end(telling.ask, std::move(telling.state));
    if (refusal)
      for (auto& ask : std::exchange(held_, {})) end(ask, {});
  }

  // ---- members

  // What others have committed may not be here yet, and whoever does not wait would hear that there
  // is nothing.
  void hear_behind_all(Ask<Delivery> ask) {
    std::get<Delivery::Next>(ask.command).wait_ms = 1;  // heard when it comes again
    const auto again = [shard = place_.shard_actor,
                        waiting = std::make_shared<Ask<Delivery>>(std::move(ask))] {
      caf::anon_send(shard, std::move(*waiting));
    };
    if (parts().log->is_needed()) return parts().log->verify(again);
    runtime().fence([again](bool) { again(); });
  }

  void hear(Ask<Delivery>& ask) {
    if (const auto* next = std::get_if<Delivery::Next>(&ask.command)) {
      if (members_.size() >= next->members_max && !dismiss_oldest())
        return refuse(ask, Failure::overloaded);
      const auto limit = next->limit;
      const auto until = now() + next->wait_ms;
      const auto heard_at =
          next->stream_opened_at != 0 ? next->stream_opened_at : runtime().clock.now_ms();
      members_.push_back({std::move(ask), limit, now(), until, heard_at});
      return liveness_.note_request(members_.back());
    }
    if (std::holds_alternative<Delivery::SendAgain>(ask.command)) return send_again(std::move(ask));
    Delivery::State state;
    if (std::holds_alternative<Delivery::Attempts>(ask.command)) state = webhook_.attempts();
    Dispatcher::Revision revision = confirmed();
    const auto each = [&](const std::vector<LeaseId>& leases, auto deal) {
      for (std::size_t i = 0; i < leases.size(); ++i)
        if (!deal(leases[i])) state.refused.push_back(i);
    };
    if (const auto* done = std::get_if<Delivery::Acknowledge>(&ask.command))
      each(done->leases, [&](const LeaseId& lease) {
        liveness_.note_acknowledged(lease);
        const auto since = dispatcher_->acknowledge(lease);
        if (since) revision = std::max(revision, *since);
        return since.has_value();
      });
    else if (const auto* refused = std::get_if<Delivery::Refuse>(&ask.command))
      each(refused->leases, [&](const LeaseId& lease) {
        liveness_.note_acknowledged(lease);
        return dispatcher_->refuse(lease, refused->pause_ms, now());
      });
    else if (const auto* extended = std::get_if<Delivery::Extend>(&ask.command))
      each(extended->leases, [&](const LeaseId& lease) {
        liveness_.note_acknowledged(lease);
        const auto wait_ms = dispatcher_->extend(lease, extended->lease_ms_max, now());
        if (wait_ms && (state.ack_wait_ms == 0 || *wait_ms < state.ack_wait_ms))
          state.ack_wait_ms = *wait_ms;
        return wait_ms.has_value();
      });
    else if (const auto* back = std::get_if<Delivery::TakeBack>(&ask.command))
      for (const LeaseId& lease : back->leases) dispatcher_->take_back(lease);
    tell(revision, std::move(state), std::move(ask));
  }

  // Where others could lead the shard, nobody is told anything before a write that began later has
  // shown that it is still led here. A node that is alone needs none.
  Dispatcher::Revision confirmed() { return runtime().has_rounds ? dispatcher_->touch() : 0; }
  void tell(Dispatcher::Revision revision, Delivery::State state, Ask<Delivery> ask) {
    if (revision <= dispatcher_->durable()) return answer_with(std::move(state), ask);
    tellings_.push_back({revision, std::move(state), std::move(ask)});
  }

  void count(const std::vector<Lease>& leases) const {
    for (const auto& lease : leases) {
      parts().handed_out.fetch_add(1, std::memory_order_relaxed);
      if (lease.id.delivery > 1) parts().handed_out_again.fetch_add(1, std::memory_order_relaxed);
    }
  }

  // ---- webhooks: the host is their member

  // Unless the subscription has changed, and that is not known here yet: then another server may be
  // meant, and this one is asked again if it is not.
  void stop() {
    auto ask = in_the_background<Subscription>(
        place_.key, Subscription::Stop{definition_->generation, "the webhook answered 410"},
        runtime().clock.now_ms());
    ask.options.if_version = version_;
    send_to_leader(runtime(), std::move(ask));
  }

  [[nodiscard]] std::size_t calls_left() const { return is_leaving_ ? 0 : webhook_.room(now()); }

  // A node that stood still would send what the one that leads meanwhile has sent already. So who
  // has not written for a while does that first.
  void send_webhooks() {
    const bool is_sure = now() - written_at_ < lead_ms_min;
    while (calls_left() > calls_.size()) {
      auto leases = dispatcher_->take(1, now());
      if (leases.empty()) break;
      calls_.emplace_back(is_sure ? 0 : confirmed(), std::move(leases[0]));
    }
    for (; !calls_.empty() && calls_.front().first <= dispatcher_->durable(); calls_.pop_front()) {
      const Lease& lease = calls_.front().second;
      const bool is_wanted = calls_left() > 0 && dispatcher_->ended({lease.id}).empty();
      is_wanted ? send(lease) : dispatcher_->take_back(lease.id);
    }
  }
  void send(const Lease& lease) {
    count({lease});
    find_out(self_, parts().workers, place_.key.service + '/' + place_.key.name,
             WebhookSent{life_, {}, lease, now(), definition_->definition.url},
             [call = webhook_.begin(lease)](Lookup<WebhookSent>& finding) {
               if (!call.may_begin()) return;
               finding.is(std::optional{WebhookOutcome{}});  // what throws from here on does count
               finding.is(std::optional{call.make()});
             });
  }

  void check_liveness(const std::vector<LeaseId>& expired) {
    if (expired.empty()) return;
    const DurationMs ack_wait_ms = definition_->definition.ack_wait_ms;
    for (const auto& idle : liveness_.start(members_, expired, ack_wait_ms, now()))
      answer_with({}, idle.ask);
  }

  void serve() {
    if (!liveness_.finish(members_, now())) return;
    for (auto behind = members_.begin(); behind != members_.end();) {
      const auto member = behind++;
      if (liveness_.passes_over(*member, members_, now())) {
        member->room = 0;
        continue;
      }
      const auto& next = std::get<Delivery::Next>(member->ask.command);
      Delivery::State state;
      state.refused = dispatcher_->ended(next.given);
      const std::size_t has = next.given.size() - state.refused.size();
      member->room =
          has_one_alone(next.given, state.refused) ? 0 : next.limit - std::min(next.limit, has);
      state.leases = dispatcher_->take(member->room, now(), has > 0);
      if (state.leases.empty() && member->room > 0 && has == 0) break;  // there is none for anybody
      if (state.leases.empty()) continue;
      asked_for_ = next.limit;
      count(state.leases);
      state.ack_wait_ms = state.leases.front().wait_ms;
      if (liveness_.follows_expiry(state.leases.front().id) &&
          liveness_.is_unproved_stream(*member))
        behind = share(state, behind);
      tell(confirmed(), std::move(state), std::move(member->ask));
      members_.erase(member);
    }
  }

  // Gives the answer to the idle unproved streams from `first` on. Returns the first member left.
  LivenessCheck::Members::iterator share(Delivery::State answer,
                                         LivenessCheck::Members::iterator first) {
    const auto before = std::prev(first);
    for (auto member = first; member != members_.end();) {
      const auto& given = std::get<Delivery::Next>(member->ask.command).given;
      answer.refused = dispatcher_->ended(given);
      if (answer.refused.size() < given.size() || !liveness_.is_unproved_stream(*member)) {
        ++member;
        continue;
      }
      liveness_.note_shared(answer.leases.front().id);
      tell(confirmed(), answer, std::move(member->ask));
      member = members_.erase(member);
    }
    return std::next(before);
  }

  // Who has waited long enough: behind all that work() begins, as that may bring something.
  void dismiss() {
    // An empty answer would hide the events of a shard that cannot be reached. (Forwarding would
    // repeat a request that is refused as unavailable, with its whole wait.)
    const bool is_unsure = parts().log->is_needed() && !parts().log->is_verified();
    const DurationMs more_ms = is_unsure || may_have_more() ? look_ms_max : 0;
    for (auto member = members_.begin(); member != members_.end();) {
      if (now() < member->until + more_ms && !parts().doorbell.is_closed()) {
        ++member;
        continue;
      }
      is_unsure ? refuse(member->ask, Failure::timed_out) : answer_with({}, member->ask);
      member = members_.erase(member);
    }
  }

  bool dismiss_oldest() {
    const auto oldest =
        std::min_element(members_.begin(), members_.end(),
                         [](const auto& a, const auto& b) { return a.since < b.since; });
    if (oldest == members_.end() || now() < oldest->since + place_kept_ms) return false;
    refuse(oldest->ask, Failure::overloaded);  // else it would be back at once
    members_.erase(oldest);
    return true;
  }

  // There may be something for whoever does not want to wait.
  bool may_have_more() const {
    return is_reading_ || is_writing_ || (is_behind() && dispatcher_->wants(1, now()) > 0);
  }

  // ---- the log

  // Commits on other nodes ring no doorbell here, so their ends are polled while somebody waits.
  void watch_other_nodes() {
    if (!parts().log->is_needed() || (members_.empty() && calls_left() == 0)) return;
    parts().log->refresh();
    tick_later();
  }

  void read_on() {
    // Who has events comes back for as many: they are listed meanwhile, so that he needs not wait.
    std::size_t limit = dispatcher_->in_flight() > 0 ? asked_for_ : 0;
    for (const auto& member : members_) limit += member.room;
    if (calls_left() > 0) limit += listed_ahead;
    limit = limit == 0 ? 0 : dispatcher_->wants(limit, now());
    if (limit == 0 || is_reading_ || rests_until_ > now()) return;
    if (!is_behind()) {
      if (!std::exchange(is_ringing_, true)) parts().doorbell.wait(me());
      if (!is_behind()) return;  // what comes from now on rings
    }
    is_reading_ = true;
    reads_.read_on(known(), dispatcher_->marks(), first_, limit);
  }
  bool is_behind() const {
    const auto& marks = dispatcher_->marks();
    for (std::size_t shard = 0; shard < marks.size(); ++shard)
      if (marks[shard] / 2 < parts().log->end_of(static_cast<ShardNumber>(shard))) return true;
    return false;
  }

  void find_next() {
    if (is_finding_ || rests_until_ > now()) return;
    for (auto& question : dispatcher_->questions()) questions_.push_back(std::move(question));
    if (questions_.empty()) return;
    is_finding_ = true;
    reads_.find_next(known(), questions_);
  }

  // ---- dead letters

  void send_letters() {
    if (letters_at_ > now()) return;
    for (auto& letter : dispatcher_->letters()) {
      letter.at = runtime().clock.now_ms();
      auto ask = in_the_background<Subscription>(
          place_.key, Subscription::Bury{definition_->generation, letter}, letter.at);
      Callback<Seen<Subscription>> done = [to = me(), life = life_,
                                           letter](const Answered<Seen<Subscription>>& answer) {
        const bool has_no_room =
            !answer && answer.error().why == decltype(Refusal::why){Rejection::already_exists};
        caf::anon_send(
            to, LetterSent{life, letter.shard, letter.place, answer.has_value(), has_no_room});
      };
      ask.done = exactly_once(runtime(), std::move(done));
      self_->send(place_.shard_actor, std::move(ask));
    }
  }
  void send_again(Ask<Delivery> ask) {
    const auto letter = std::get<Delivery::SendAgain>(ask.command);
    if (!definition_->find_letter(letter.shard, letter.place))
      return ask.done(std::unexpected(Refusal{Rejection::not_found, 0, {}}));
    reads_.read_letter(known(), letter, std::make_shared<Ask<Delivery>>(std::move(ask)));
  }
  // Those of them that still are letters.
  Dispatcher::Revision send_again(std::vector<LoggedEvent> letters) {
    Dispatcher::Revision revision = 0;
    for (auto& event : letters)
      if (const auto* known = definition_->find_letter(event.shard, event.place))
        revision = dispatcher_->send_again(std::move(event), known->deliveries);
    return revision;
  }
  // If the power goes before that is written it is a letter still, and comes by nobody's word.
  void settle_letters() {
    for (const auto& letter : dispatcher_->take_settled_letters())
      Outbox{self_, runtime()}.tell<Subscription>(place_.key,
                                                  Subscription::Settle{letter.shard, letter.place});
  }
  void look_at_letters() {
    dispatcher_->look_at_letters([this](std::uint64_t shard, usher::Place place) {
      return definition_->find_letter(shard, place) != nullptr;
    });
  }

  // ---- the row

  void write() {
    auto position = dispatcher_->write(now());
    if (!position) return;
    position->written_at = runtime().clock.now_ms();
    put_row(encode(*position), life_);
  }
  void forget_position() { put_row(std::nullopt, 0); }

  void put_row(std::optional<std::string> value, std::uint64_t life) {
    Append append;
    append.shard = place_.shard;
    append.epoch = place_.epoch;
    append.rows.push_back(
        {static_cast<std::uint8_t>(View::positions), row_key_of(place_.key), std::move(value)});
    is_writing_ = true;
    self_->request(runtime().journal_actor, caf::infinite, AppendRequest{std::move(append)})
        .then(
            [this, life, began = now()](const AppendAnswer& answer) {
              written_at_ = began;  // not now: this node may have stood still since
              on_written(answer.outcome, life);
            },
            [this, life](const caf::error&) {
              on_written(std::unexpected(StorageError::unavailable), life);
            });
  }

  void on_written(const std::expected<Appended, StorageError>& outcome, std::uint64_t life) {
    is_writing_ = false;
    if (!outcome) {
      // Another leads the shard, or nothing can be written any more. Whether the row is there is
      // known to who begins next.
      end_dispatcher(Refusal{Failure::unknown, 0, {}});
      is_leaving_ = true;
      return leave_if_idle();
    }
    if (life == life_ && dispatcher_) {
      dispatcher_->written();
      for (auto telling = tellings_.begin(); telling != tellings_.end();) {
        if (telling->revision > dispatcher_->durable()) {
          ++telling;
          continue;
        }
        answer_with(std::move(telling->state), telling->ask);
        telling = tellings_.erase(telling);
      }
    }
    work();
  }

  // Whoever begins next waits until what members have has ended.
  void leave_if_idle() {
    if (!is_leaving_ || has_left_ || is_writing_ || !tellings_.empty()) return;
    has_left_ = true;
    self_->send(place_.shard_actor, Leaving<Delivery>{place_.key});
  }

  caf::event_based_actor* self_;
  const Place place_;
  Definition definition_;                   // null: not looked at yet, or there is none
  Version version_ = 0;                     // of it
  std::unique_ptr<Dispatcher> dispatcher_;  // null: not begun
  std::uint64_t life_ = 1;
  std::list<Ask<Delivery>> held_;
  LivenessCheck liveness_;
  std::list<WaitingMember> members_;  // that wait for events: the first first
  std::list<Telling> tellings_;
  std::vector<Dispatcher::Question> questions_;
  std::size_t asked_for_ = 0;  // by the last member that got events
  WebhookCalls webhook_;
  const DeliveryReads reads_;
  // That begin when the row is durable as it is then.
  std::list<std::pair<Dispatcher::Revision, Lease>> calls_;
  std::size_t first_ = 0;  // the shard to read first: each has its turn
  bool is_looking_ = false, look_again_ = false, is_beginning_ = false;
  bool is_reading_ = false, is_finding_ = false, is_writing_ = false;
  bool is_ticking_ = false, is_ringing_ = false;
  TimeMs rests_until_ = 0, letters_at_ = 0, stayed_at_ = 0, written_at_ = 0;
  bool is_leaving_ = false, has_left_ = false;
  std::list<std::variant<Ask<Delivery>, Get<Delivery>>> unheard_;  // for its successor
};

}  // namespace

caf::behavior AggregateHost<Delivery>::make(caf::event_based_actor* self, Place place) {
  auto host = std::make_shared<Host>(self, std::move(place));
  self->set_exception_handler([host](caf::scheduled_actor*, std::exception_ptr& error) {
    host->on_exception(error);
    return caf::error{caf::exit_reason::unhandled_exception};
  });
  return {
      [host](Ask<Delivery>& ask) { host->on_ask(std::move(ask)); },
      [host](Get<Delivery>& get) { host->on_get(get); },
      [](const Watch<Delivery>& watch) { watch.done(failed_with(Failure::unavailable)); },
      [host](const Defined& defined) { host->on_defined(defined.subscription); },
      [host](Begun& begun) { host->on_begun(begun); },
      [host](ReadOn& read) { host->on_read(read); },
      [host](FoundNext& next) { host->on_found(next); },
      [host](LetterRead& letter) { host->on_letter_read(letter); },
      [host](const WebhookSent& sent) { host->on_webhook(sent); },
      [host](const LetterSent& letter) { host->on_letter(letter); },
      [host](Committed) { host->on_committed(); },
      [host](Tick) { host->on_tick(); },
      [host](const Notice& notice) {
        std::visit([host](const auto& what) { host->on(what); }, notice);
      },
  };
}

template struct Compiled<Delivery>;

}  // namespace usher

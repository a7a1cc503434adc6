#include "actors/market/shows/waiting_room/room_host.hpp"

#include "actors/market/core/codec.hpp"
#include "actors/market/core/options.hpp"
#include "actors/market/domain/rejection.hpp"
#include "actors/market/shows/waiting_room/visitor_line.hpp"
#include "actors/runtime/entities/typed_kind.hpp"
#include "actors/runtime/steady_time.hpp"

namespace usher {
namespace {

class RoomHost {
 public:
  RoomHost(caf::event_based_actor* self, AggregateHost<WaitingRoom>::Place place)
      : self_(self),
        place_(std::move(place)),
        clock_offset_(place_.runtime->clock.now_ms() - steady_ms(*self)),
        line_(clock_offset_ + place_.runtime->opened_ms.load()) {}

  void on_ask(Ask<WaitingRoom> ask) {
    if (has_left_) {
      unheard_.emplace_back(std::move(ask));
      return;
    }
    const auto& visit = std::get<WaitingRoom::Visit>(ask.command);
    const auto reply = line_.visit(visit, now(), is_backlogged(visit.rules));
    if (!reply) return ask.done(failed_with(Failure::overloaded));
    ask.done(Seen<WaitingRoom>{1, std::make_shared<const WaitingRoom::State>(*reply)});
  }

  void on_notice(const Notice& notice) {
    if (std::holds_alternative<Passivate>(notice) || std::holds_alternative<Deposed>(notice))
      leave();
    if (!std::holds_alternative<Farewell>(notice)) return;
    report_gone();
    self_->quit();
  }

  void on_exception(const std::exception_ptr& error) {
    note_failure(*place_.runtime, "a waiting room", error);
    leave();
    report_gone();
  }

 private:
  // Admissions pause while this many seconds' worth of them wait for the gateway or to sign in.
  static constexpr std::int64_t backlog_seconds_max = 5;

  // The wall clock, except that it keeps running when that is set back.
  TimeMs now() {
    const DurationMs steady = steady_ms(*self_);
    clock_offset_ = std::max(clock_offset_, place_.runtime->clock.now_ms() - steady);
    return clock_offset_ + steady;
  }

  [[nodiscard]] bool is_backlogged(const WaitingRoom::Rules& rules) const {
    const auto& gauges = static_cast<const MarketGauges&>(place_.runtime->gauges);
    return std::max(gauges.gateway_queue.load(), gauges.password_queue.load()) >
           backlog_seconds_max * static_cast<std::int64_t>(rules.per_second);
  }

  void leave() {
    if (!std::exchange(has_left_, true))
      self_->send(place_.shard_actor, Leaving<WaitingRoom>{place_.key});
  }
  void report_gone() {
    self_->send(place_.shard_actor, Gone<WaitingRoom>{place_.key, std::move(unheard_), {}});
  }

  caf::event_based_actor* self_;
  const AggregateHost<WaitingRoom>::Place place_;
  DurationMs clock_offset_;
  VisitorLine line_;
  bool has_left_ = false;
  decltype(Gone<WaitingRoom>::unheard) unheard_;
};

}  // namespace

caf::behavior AggregateHost<WaitingRoom>::make(caf::event_based_actor* self, Place place) {
  auto host = std::make_shared<RoomHost>(self, std::move(place));
  self->set_exception_handler([host](caf::scheduled_actor*, std::exception_ptr& error) {
    host->on_exception(error);
    return caf::error{caf::exit_reason::unhandled_exception};
  });
  return {
      [host](Ask<WaitingRoom>& ask) { host->on_ask(std::move(ask)); },
      [](const Get<WaitingRoom>& get) { get.done(failed_with(Failure::unavailable)); },
      [host](const Notice& notice) { host->on_notice(notice); },
  };
}

template struct Compiled<WaitingRoom>;

}  // namespace usher

#include "tests/sim/shop/client.hpp"

#include <algorithm>
#include <limits>

#include "base/invariant.hpp"

namespace usher::sim::shop {
namespace {

constexpr DurationMs retry_ms = 200;

}  // namespace

Client::Attempt::Attempt(Client& client, std::shared_ptr<Request> request)
    : client_(client), request_(std::move(request)), index_(client.spans_.size()) {
  client_.spans_.emplace_back(client_.now_, std::numeric_limits<TimeMs>::max());
}

Client::Attempt::~Attempt() {
  const Refusal lost{Failure::unknown, 0, {}};
  if (request_) answer(&lost, {});
}

// This may run inside a node, also while that is being destroyed, so it only schedules.
void Client::Attempt::answer(const Refusal* refusal, std::function<void()> deliver) {
  INVARIANT(request_ != nullptr);
  auto request = std::exchange(request_, nullptr);
  const TimeMs answered_by = client_.now_ + retry_ms;
  client_.spans_[index_].second = answered_by;
  const Rejection* rejection = refusal ? std::get_if<Rejection>(&refusal->why) : nullptr;
  if (refusal && !rejection) {
    request->doubtful_until = answered_by + step_ms;
    return client_.attempt_in(retry_ms, std::move(request));
  }
  if (rejection && client_.spans_[index_].first <= request->doubtful_until) {
    const DurationMs wait_ms = request->doubtful_until + 1 - client_.now_;
    return client_.attempt_in(wait_ms, std::move(request));
  }
  if (rejection) client_.world_.count(std::string{name_of(*rejection)});
  client_.schedule(0, std::move(deliver));
}

void Client::attempt_in(DurationMs delay_ms, std::shared_ptr<Request> request) {
  schedule(delay_ms, [this, request = std::move(request)] {
    Market* market = world_.market();
    if (!market) return attempt_in(retry_ms, request);
    request->send({*market, request->caller, step_ms}, std::make_shared<Attempt>(*this, request));
  });
}

void Client::schedule(DurationMs delay_ms, std::function<void()> action) {
  due_.emplace(now_ + std::max<DurationMs>(delay_ms, 0), std::move(action));
}

void Client::run_what_is_due() {
  now_ = world_.now();
  while (!due_.empty() && due_.begin()->first <= now_) due_.extract(due_.begin()).mapped()();
}

Story Client::sleep(DurationMs ms) {
  return from_callback<Done>(
      [this, ms](const Callback<Done>& done) { schedule(ms, [done] { done(Done{}); }); });
}

Story Client::both(Story one, Story other) {
  return from_callback<Done>(
      [one = std::move(one), other = std::move(other)](const Callback<Done>& done) mutable {
        const auto join = [done, left = std::make_shared<int>(2)](const Answered<Done>& ended) {
          INVARIANT(ended.has_value());
          if (--*left == 0) done(Done{});
        };
        std::move(one).start(join);
        std::move(other).start(join);
      });
}

// A story fails only if it throws.
void Client::start(Story story) {
  ++stories_;
  std::move(story).start([this](const Answered<Done>& ended) {
    INVARIANT(ended.has_value());
    --stories_;
  });
}

TimeMs Client::oldest_request_at(TimeMs moment) const {
  for (const auto& [from, until] : spans_)
    if (until >= moment) return std::min(from, moment);
  return moment;
}

}  // namespace usher::sim::shop

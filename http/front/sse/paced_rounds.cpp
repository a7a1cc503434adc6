#include "http/front/sse/paced_rounds.hpp"

#include <algorithm>
#include <asio/post.hpp>
#include <asio/steady_timer.hpp>
#include <utility>

namespace usher::http {

PacedRounds::PacedRounds(Pace pace, Members members, asio::any_io_executor executor)
    : pace_(pace), members_(std::move(members)), executor_(std::move(executor)) {}

void PacedRounds::go_now() {
  if (begin()) step();
}

void PacedRounds::go_soon() {
  if (begin()) return step_later();
  round_->is_urgent = true;
}

// False: when the one that is under way has ended.
bool PacedRounds::begin() {
  if (round_) {
    round_->is_followed = true;
    return false;
  }
  round_ = Round{members_.count()};
  return true;
}

void PacedRounds::step() {
  ++round_->steps;
  for (std::size_t work = 0; work < pace_.step_work;) {
    round_->left = std::min(round_->left, members_.count());
    if (round_->left == 0) return rest();
    try {
      work += members_.visit(--round_->left);
    } catch (...) {
      step_later();
      throw;
    }
  }
  step_later();
}

void PacedRounds::step_later() {
  asio::post(executor_, [weak = weak_from_this()] {
    if (const auto rounds = weak.lock()) rounds->step();
  });
}

// For each step but the last, which was a short one.
void PacedRounds::rest() {
  if (round_->steps == 1 && (round_->is_urgent || pace_.rest_min.count() == 0)) return end();
  const auto pause =
      std::max<std::chrono::milliseconds>((round_->steps - 1) * pace_.step_rest, pace_.rest_min);
  // Not a member: this may outlive its executor.
  const auto timer = std::make_shared<asio::steady_timer>(executor_, pause);
  timer->async_wait([timer, weak = weak_from_this()](asio::error_code) {
    if (const auto rounds = weak.lock()) rounds->end();
  });
}

void PacedRounds::end() {
  if (std::exchange(round_, std::nullopt)->is_followed) go_soon();
}

}  // namespace usher::http

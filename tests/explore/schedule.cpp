#include "tests/explore/schedule.hpp"

#include <algorithm>

#include "tests/explore/whole_number.hpp"

namespace usher::explore {
namespace {

constexpr std::size_t depth_max = 1'000;
constexpr std::uint32_t step_mark = 0x8000'0000;

Seed mixed(Seed seed, std::uint64_t with) {
  seed = (seed ^ (with + 0x9E3779B97F4A7C15ULL)) * 0xBF58476D1CE4E5B9ULL;
  return seed ^ (seed >> 29);
}

}  // namespace

std::optional<Schedule> parse_schedule(std::string_view text) {
  using Kind = Schedule::Kind;
  if (text == "random") return Schedule{Kind::random, 0};
  if (text == "fifo") return Schedule{Kind::fifo, 0};
  const auto colon = text.find(':');
  if (colon == std::string_view::npos) return std::nullopt;
  const auto name = text.substr(0, colon);
  const auto depth = whole_number(text.substr(colon + 1), depth_max);
  if (!depth) return std::nullopt;
  if (name == "delay") return Schedule{Kind::delay, *depth};
  if (name == "pct" && *depth > 0) return Schedule{Kind::pct, *depth};
  return std::nullopt;
}

std::string to_string(const Schedule& schedule) {
  switch (schedule.kind) {
    case Schedule::Kind::random:
      return "random";
    case Schedule::Kind::fifo:
      return "fifo";
    case Schedule::Kind::pct:
      return "pct:" + std::to_string(schedule.depth);
    case Schedule::Kind::delay:
      return "delay:" + std::to_string(schedule.depth);
  }
  return "?";
}

std::size_t steps_of(const Script& script) {
  return static_cast<std::size_t>(std::count_if(
      script.begin(), script.end(), [](const Step& step) { return step.number != the_end; }));
}

Script read_tape(std::span<const std::uint32_t> words) {
  Script script;
  for (const std::uint32_t word : words) {
    if ((word & step_mark) != 0)
      script.push_back({word & ~step_mark, {}});
    else if (!script.empty())
      script.back().turns.push_back(word);
  }
  return script;
}

Guide::Guide(Schedule schedule, Seed seed, std::uint32_t steps, std::size_t turns_expected)
    : schedule_(schedule), seed_(seed), steps_(steps), dice_(mixed(seed, the_end + 1ULL)) {
  const bool is_pct = schedule.kind == Schedule::Kind::pct;
  for (std::size_t i = is_pct ? 1 : 0; i < schedule.depth; ++i)
    interventions_.push_back(1 + dice_.below(std::max<std::size_t>(turns_expected, 1)));
}

Guide::Guide(const Script& script, Seed seed) : script_(&script), seed_(seed), dice_(0) {}

bool Guide::next_step() {
  bool is_step = false;
  if (script_ == nullptr) {
    is_step = number_ < steps_;
    number_ = is_step ? number_ + 1 : the_end;
  } else {
    repeated_ = place_ < script_->size() ? &(*script_)[place_++] : nullptr;
    turn_ = 0;
    number_ = repeated_ != nullptr ? repeated_->number : the_end;
    is_step = number_ != the_end;
  }
  write(number_ | step_mark);
  return is_step;
}

test::Dice Guide::dice_of_step() const { return test::Dice{mixed(seed_, number_)}; }

std::size_t Guide::pick(std::span<const Runner> ready) {
  const std::size_t place = script_ == nullptr ? draw(ready) : repeat(ready.size());
  write(static_cast<std::uint32_t>(place));
  return place;
}

bool Guide::one_in(std::size_t count) {
  const bool is_true = script_ == nullptr ? dice_.one_in(count) : repeat(2) == 1;
  write(is_true ? 1 : 0);
  return is_true;
}

std::size_t Guide::repeat(std::size_t options) {
  if (repeated_ == nullptr || turn_ >= repeated_->turns.size()) return 0;
  return repeated_->turns[turn_++] % options;
}

std::size_t Guide::draw(std::span<const Runner> ready) {
  ++turn_;
  const bool intervenes =
      std::find(interventions_.begin(), interventions_.end(), turn_) != interventions_.end();
  switch (schedule_.kind) {
    case Schedule::Kind::random:
      return dice_.below(ready.size());
    case Schedule::Kind::fifo:
    case Schedule::Kind::delay:
      return oldest(ready, intervenes);
    case Schedule::Kind::pct:
      return most_urgent(ready, intervenes);
  }
  return 0;
}

std::size_t Guide::oldest(std::span<const Runner> ready, bool is_delayed) {
  const auto place_of = [&](Runner runner) {
    return std::find(ready.begin(), ready.end(), runner) - ready.begin();
  };
  std::erase_if(queue_, [&](Runner runner) { return place_of(runner) == std::ssize(ready); });
  for (const Runner runner : ready)
    if (std::find(queue_.begin(), queue_.end(), runner) == queue_.end()) queue_.push_back(runner);
  if (is_delayed) std::rotate(queue_.begin(), queue_.begin() + 1, queue_.end());
  const Runner first = queue_.front();
  queue_.erase(queue_.begin());  // if it can go on, it queues again
  return static_cast<std::size_t>(place_of(first));
}

std::size_t Guide::most_urgent(std::span<const Runner> ready, bool is_lowered) {
  const auto priority = [&](Runner runner) -> std::int64_t& {
    const auto known = std::find_if(priorities_.begin(), priorities_.end(),
                                    [&](const Priority& each) { return each.runner == runner; });
    if (known != priorities_.end()) return known->value;
    // Drawn when it is seen for the first time, above all that were lowered.
    return priorities_.emplace_back(Priority{runner, std::int64_t(dice_.bits() >> 2) + 1}).value;
  };
  const auto find = [&] {
    std::size_t best = 0;
    for (std::size_t i = 1; i < ready.size(); ++i)
      if (priority(ready[i]) > priority(ready[best])) best = i;
    return best;
  };
  if (is_lowered) priority(ready[find()]) = --lowest_;
  return find();
}

}  // namespace usher::explore

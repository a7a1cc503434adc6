// Who has the next turn, when several could: by a policy that draws, or by a script that repeats
// what was drawn. Knows neither actors nor races; docs/lab/explore.md says what each policy is good
// at.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "tests/support/dice.hpp"

namespace usher::explore {

using test::Seed;

struct Schedule {
  enum class Kind : std::uint8_t {
    random,  // anybody
    fifo,    // who has waited longest
    pct,     // who has the highest priority; `depth` - 1 times the one whose turn it is gets the
             // lowest (Burckhardt, Kothari, Musuvathi, Nagarakatte, ASPLOS 2010)
    delay,   // as fifo, but `depth` times the first one has to queue again (Emmi, Qadeer,
             // Rakamaric, POPL 2011)
  };
  Kind kind = Kind::random;
  std::size_t depth = 0;
  bool operator==(const Schedule&) const = default;
};

// "random", "fifo", "pct:D" with D from 1, "delay:D" with D from 0, each to 1,000; else nothing.
[[nodiscard]] std::optional<Schedule> parse_schedule(std::string_view text);
[[nodiscard]] std::string to_string(const Schedule& schedule);

// What a run is made of: its steps by their numbers, and in each, by their places, those who had a
// turn. A step's number stands for all else that is drawn in it, so that a step that is left out
// changes nothing in the others. Turns that are missing at the end of a step are of place 0.
struct Step {
  std::uint32_t number = 0;
  std::vector<std::uint32_t> turns;
  bool operator==(const Step&) const = default;
};
using Script = std::vector<Step>;
// What comes when there are no more steps: all is brought to its end.
inline constexpr std::uint32_t the_end = 0x7fff'ffff;

[[nodiscard]] std::size_t steps_of(const Script& script);  // without the end

// A script, word by word: so it survives a process that stops itself half-way.
class Tape {
 public:
  virtual ~Tape() = default;
  virtual void write(std::uint32_t word) = 0;
};
[[nodiscard]] Script read_tape(std::span<const std::uint32_t> words);

class Guide {
 public:
  // One who can have a turn; the same number in every run.
  using Runner = std::uint64_t;

  // Draws. `turns_expected`: among so many the moments are drawn at which pct and delay intervene.
  Guide(Schedule schedule, Seed seed, std::uint32_t steps, std::size_t turns_expected);
  // Repeats; `script` must outlive it.
  Guide(const Script& script, Seed seed);
  void record(Tape* tape) { tape_ = tape; }

  // False: there is no further step, and the end begins.
  bool next_step();
  // For all that is drawn in the step and is no turn.
  [[nodiscard]] test::Dice dice_of_step() const;
  // The place of the one who has the turn, below ready.size(), which is not 0.
  std::size_t pick(std::span<const Runner> ready);
  // A choice that the seed makes, whatever the policy. A script has it as a turn: 1 for true.
  bool one_in(std::size_t count);

 private:
  std::size_t repeat(std::size_t options);
  std::size_t draw(std::span<const Runner> ready);
  std::size_t oldest(std::span<const Runner> ready, bool is_delayed);
  std::size_t most_urgent(std::span<const Runner> ready, bool is_lowered);
  void write(std::uint32_t word) {
    if (tape_ != nullptr) tape_->write(word);
  }

  Schedule schedule_;
  const Script* script_ = nullptr;
  Seed seed_;
  std::uint32_t steps_ = 0;  // to draw
  test::Dice dice_;          // for turns
  Tape* tape_ = nullptr;
  std::uint32_t number_ = 0;
  std::size_t place_ = 0;           // of the next step in the script
  const Step* repeated_ = nullptr;  // null: the script says nothing about this step
  std::size_t turn_ = 0;            // of the run; while repeating, of the step
  std::vector<std::size_t> interventions_;
  std::vector<Runner> queue_;  // fifo, delay: who has waited longest stands first
  struct Priority {
    Runner runner;
    std::int64_t value;
  };
  std::vector<Priority> priorities_;
  std::int64_t lowest_ = 0;
};

}  // namespace usher::explore

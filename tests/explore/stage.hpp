// A race as a play: each part is a coroutine, and one of them goes on at a time, from one co_await
// to the next. So all that can go wrong is the order of the turns; there is no undefined behaviour,
// and a script repeats it.
#pragma once

#include <coroutine>
#include <cstdint>
#include <exception>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "tests/explore/diagram.hpp"
#include "tests/explore/schedule.hpp"

namespace usher::explore {

class Subject;

class Part {
 public:
  struct promise_type {
    Part get_return_object() {
      return Part{std::coroutine_handle<promise_type>::from_promise(*this)};
    }
    std::suspend_always initial_suspend() noexcept { return {}; }
    std::suspend_always final_suspend() noexcept { return {}; }
    void return_void() {}
    void unhandled_exception() { std::terminate(); }
  };
  explicit Part(std::coroutine_handle<promise_type> handle) : handle_(handle) {}
  Part(Part&& other) noexcept : handle_(std::exchange(other.handle_, nullptr)) {}
  Part& operator=(Part&&) = delete;
  ~Part() {
    if (handle_) handle_.destroy();
  }
  void go_on() { handle_.resume(); }
  [[nodiscard]] bool is_done() const { return handle_.done(); }

 private:
  std::coroutine_handle<promise_type> handle_;
};

class Stage {
 public:
  Stage();
  ~Stage();
  Stage(const Stage&) = delete;
  Stage& operator=(const Stage&) = delete;

  // ---- for a race

  // Something that the parts share. Lives as long as the stage.
  template <class T>
  T& share(T value = {}) {
    auto kept = std::make_shared<T>(std::move(value));
    shared_.push_back(kept);
    return *kept;
  }
  void enter(std::string name, Part part);
  // A part that may still be waiting at the end, such as a timer that is no longer needed.
  void enter_in_background(std::string name, Part part);
  // Asked when all parts have come to their end; says what is wrong, or nothing.
  void at_the_end(std::function<std::string()> check) { check_ = std::move(check); }

  // ---- for a part: what stands behind the co_await is done in one turn

  struct Turn : std::suspend_always {};
  // `what` is done next; `touched`: to which shared thing.
  Turn turn(const char* what, const char* touched = "") { return when({}, what, touched); }
  // Gets no turn before `condition` holds.
  Turn when(std::function<bool()> condition, const char* what, const char* touched = "");
  // Adds to what the turn is called.
  void say(const std::string& detail) { story_.back().text += ": " + detail; }
  // A promise is broken. The run ends behind this turn.
  void fail(std::string what) {
    if (finding_.empty()) finding_ = std::move(what);
  }

  // ---- for the network (tests/explore/network.hpp), about the part whose turn it is

  [[nodiscard]] bool has_fault();  // the schedule chooses
  [[nodiscard]] bool is_in_background() const { return players_[current_].is_in_background; }
  // Its next turn ends it, and runs none of its code.
  void crash();
  void touch(const char* touched) { story_.back().touched = touched; }

  // ---- for who watches

  void play(Guide& guide);
  [[nodiscard]] const std::string& finding() const { return finding_; }
  [[nodiscard]] const Story& story() const { return story_; }
  // For each choice of the run, how many options it had.
  [[nodiscard]] const std::vector<std::size_t>& options() const { return options_; }

 private:
  struct Player {
    std::string name;
    Part part;
    std::function<bool()> condition;  // none: can go on
    std::string what, touched;
    bool is_in_background = false, is_crashing = false, has_crashed = false;
    [[nodiscard]] bool has_ended() const { return has_crashed || part.is_done(); }
  };
  [[nodiscard]] std::vector<std::uint64_t> ready() const;
  void take_turn(std::size_t player);
  [[nodiscard]] std::string who_waits() const;

  std::vector<std::shared_ptr<void>> shared_;  // outlives the parts
  std::vector<Player> players_;
  std::size_t current_ = 0;
  Guide* guide_ = nullptr;  // during play()
  std::vector<std::size_t> options_;
  std::function<std::string()> check_;
  std::string finding_;
  Story story_;
};

struct Race {
  std::string name;
  std::string meaning;  // what has to hold
  void (*set)(Stage& stage);
  bool is_right = false;  // the twin without the defect
};
// In the order of their names.
[[nodiscard]] const std::vector<Race>& races();
[[nodiscard]] const Race* find_race(const std::string& name, bool is_right = false);

// At namespace scope in the race's file.
struct RaceRegistration {
  explicit RaceRegistration(Race race);
};

[[nodiscard]] std::unique_ptr<Subject> subject_of(const Race& race);

struct Search {
  std::uint64_t schedules = 0;  // that were run
  bool is_complete = false;     // there is no other, and none has failed
  std::optional<Script> failing{};
};
// Runs every order of turns with every choice of faults, depth first, until one fails.
[[nodiscard]] Search search_exhaustively(const Race& race, std::uint64_t schedules_max);

}  // namespace usher::explore

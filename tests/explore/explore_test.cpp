// The tool itself, on the workbook's races: policies, scripts, shortening, pictures. The simulated
// node is explored by tests/sim/sim_test.cpp.
#include <doctest/doctest.h>

#include <algorithm>
#include <chrono>
#include <set>

#include "tests/explore/network.hpp"
#include "tests/explore/script_file.hpp"
#include "tests/explore/shrink.hpp"
#include "tests/explore/stage.hpp"
#include "tests/explore/subject.hpp"

using namespace usher::explore;

namespace {

constexpr auto time_max = std::chrono::seconds{60};
const Schedule random_turns{}, fifo{Schedule::Kind::fifo, 0}, pct{Schedule::Kind::pct, 3},
    delay{Schedule::Kind::delay, 2};
constexpr std::uint64_t seeds_max = 20'000;

struct Found {
  Seed seed;
  Seen seen;
};
std::optional<Found> find(const Race& race, const Schedule& schedule, Seed from = 1) {
  const auto subject = subject_of(race);
  const auto seed = subject->find(schedule, from, seeds_max);
  if (!seed) return std::nullopt;
  return Found{*seed, subject->run({.seed = *seed, .schedule = schedule})};
}

std::vector<Race> wrong_races() {
  std::vector<Race> wrong;
  for (const Race& race : races())
    if (!race.is_right) wrong.push_back(race);
  return wrong;
}

// Until it finds the race, on the median of so many tries; more than seeds_max: never.
Seed seeds_needed(const Race& race, const Schedule& schedule, std::size_t tries) {
  constexpr Seed apart = 1'000'000;
  std::vector<Seed> needed;
  for (std::size_t i = 0; i < tries; ++i) {
    const auto seed = subject_of(race)->find(schedule, 1 + i * apart, seeds_max);
    needed.push_back(seed ? *seed - i * apart : seeds_max + 1);
  }
  const auto middle = needed.begin() + std::ptrdiff_t(tries / 2);
  std::nth_element(needed.begin(), middle, needed.end());
  return *middle;
}

std::vector<Guide::Runner> turns_of(Guide guide, std::size_t count) {
  const std::vector<Guide::Runner> ready{10, 11, 12};
  std::vector<Guide::Runner> turns;
  for (std::size_t i = 0; i < count; ++i) turns.push_back(ready[guide.pick(ready)]);
  return turns;
}

Part take_three_turns(Stage& stage) {
  for (int i = 0; i < 3; ++i) co_await stage.turn("works");
}

Part ask_twice(Network& network) {
  for (int i = 0; i < 2; ++i) co_await network.ask("slot", "asks", [] { return true; });
}

template <Faults Allowed>
std::uint64_t schedules_of_two_requests() {
  const auto set = [](Stage& stage) {
    stage.enter("caller", ask_twice(Network::on(stage, Allowed)));
  };
  return search_exhaustively({"requests", "", set}, seeds_max).schedules;
}

}  // namespace

TEST_CASE("a schedule is named as it is written") {
  for (const auto* text : {"random", "fifo", "pct:3", "delay:0", "delay:1000"})
    CHECK(to_string(parse_schedule(text).value()) == text);
  for (const auto* text : {"", "lifo", "pct", "pct:", "pct:0", "pct:x", "delay:-1", "delay:1001"})
    CHECK_FALSE(parse_schedule(text).has_value());
}

TEST_CASE("fifo takes turns, and a delay lets one queue again") {
  using Turns = std::vector<Guide::Runner>;
  CHECK(turns_of(Guide{fifo, 1, 1, 10}, 6) == Turns{10, 11, 12, 10, 11, 12});
  // One moment of one: the first turn.
  CHECK(turns_of(Guide{{Schedule::Kind::delay, 1}, 1, 1, 1}, 5) == Turns{11, 12, 10, 11, 12});
}

TEST_CASE("pct lets one go on until it is lowered") {
  std::size_t lowered = 0;
  for (Seed seed = 1; seed <= 20; ++seed) {
    const auto turns = turns_of(Guide{{Schedule::Kind::pct, 2}, seed, 1, 10}, 30);
    std::size_t switches = 0;
    for (std::size_t i = 1; i < turns.size(); ++i) switches += turns[i] != turns[i - 1] ? 1 : 0;
    CHECK(switches <= 1);  // none, if it was lowered before its first turn
    lowered += switches;
  }
  CHECK(lowered >= 10);
}

TEST_CASE("each race has a twin without its defect") {
  CHECK(wrong_races().size() == 14);
  for (const Race& race : wrong_races()) CHECK(find_race(race.name, true) != nullptr);
}

TEST_CASE("every race is found, and repeated by its script") {
  for (const Race& race : wrong_races()) {
    CAPTURE(race.name);
    const auto found = find(race, pct);
    REQUIRE(found.has_value());
    const auto subject = subject_of(race);
    for (int i = 0; i < 100; ++i) {
      const Seen again = subject->run({.seed = found->seed, .script = &found->seen.script});
      REQUIRE(again.finding == found->seen.finding);
      REQUIRE(again.hash == found->seen.hash);
    }
  }
}

TEST_CASE("no schedule finds anything in the twins") {
  for (const Race& race : races())
    for (const Schedule& schedule : {random_turns, fifo, pct, delay}) {
      if (!race.is_right) continue;
      CAPTURE(race.name);
      CAPTURE(to_string(schedule));
      CHECK_FALSE(subject_of(race)->find(schedule, 1, 10'000).has_value());
    }
}

TEST_CASE("an exhaustive search runs each interleaving once, and says if it has stopped early") {
  const Race race{"two parts", "", [](Stage& stage) {
                    stage.enter("A", take_three_turns(stage));
                    stage.enter("B", take_three_turns(stage));
                  }};
  const Search all = search_exhaustively(race, 20);  // 3 of 6 turns are A's
  CHECK(all.schedules == 20);
  CHECK(all.is_complete);
  CHECK_FALSE(search_exhaustively(race, 19).is_complete);
}

TEST_CASE("an exhaustive search tries each fault at each request, up to the limit") {
  CHECK(schedules_of_two_requests<Faults{.at_most = 0, .crashes = true}>() == 1);
  CHECK(schedules_of_two_requests<Faults{.at_most = 2, .crashes = true}>() == 1 + 2);
  CHECK(schedules_of_two_requests<Faults{.at_most = 1, .lost_messages = true}>() == 1 + 2 * 2);
  CHECK(schedules_of_two_requests<Faults{.at_most = 2, .lost_messages = true}>() == 3 * 3);
  // A late first request arrives before or after the second one.
  CHECK(schedules_of_two_requests<Faults{.at_most = 1, .timeouts = true}>() == 1 + 2 + 1);
}

TEST_CASE("an exhaustive search finds every race, and nothing in its twin") {
  for (const Race& race : races()) {
    CAPTURE(race.name);
    const Search search = search_exhaustively(race, 1'000'000);
    CHECK(search.is_complete == race.is_right);
    CHECK(search.failing.has_value() != race.is_right);
  }
}

TEST_CASE("six races or more are such that taking turns never shows them") {
  std::size_t missed = 0;
  for (const Race& race : wrong_races())
    missed += subject_of(race)->find(fifo, 1, 1'000).has_value() ? 0 : 1;
  CHECK(missed >= 6);
}

TEST_CASE("three races or more are found by priorities with a third of chance's seeds") {
  constexpr std::size_t tries = 20;
  std::size_t sooner = 0;
  for (const Race& race : wrong_races())
    sooner += 3 * seeds_needed(race, pct, tries) <= seeds_needed(race, random_turns, tries) ? 1 : 0;
  CHECK(sooner >= 3);
}

TEST_CASE("a failing script becomes shorter, and says the same") {
  for (const Race& race : wrong_races()) {
    CAPTURE(race.name);
    const auto subject = subject_of(race);
    const auto found = find(race, random_turns);
    REQUIRE(found.has_value());
    const auto kind = kind_of_finding(found->seen.finding);
    const auto still_fails = [&](const Script& script) {
      return kind_of_finding(subject->run({.script = &script}).finding) == kind;
    };
    const auto shrunk = shrink(found->seen.script, still_fails, time_max);
    CHECK(shrunk.is_minimal);
    CHECK(still_fails(shrunk.script));
    std::size_t interruptions = 0;
    for (const Step& step : shrunk.script)
      for (const auto turn : step.turns) interruptions += turn != 0 ? 1 : 0;
    CHECK(interruptions <= 5);
  }
}

TEST_CASE("what the failure does not need is left out") {
  Script script;
  for (std::uint32_t number = 1; number <= 600; ++number) script.push_back({number, {1, 2, 0}});
  // Fails when step 77 comes before step 400, and there somebody has his turn out of order.
  const auto fails = [](const Script& tried) {
    bool has_77 = false;
    for (const Step& step : tried) {
      if (step.number == 77) has_77 = true;
      if (step.number == 400 && has_77) return !step.turns.empty() && step.turns[0] > 0;
    }
    return false;
  };
  const auto shrunk = shrink(script, fails, time_max);
  CHECK(shrunk.script == Script{{77, {}}, {400, {1}}});
  CHECK(shrunk.runs < 500);
}

TEST_CASE("a script comes back from its file as it was") {
  const ScriptFile file{{{"race", "aba"}, {"seed", "7"}, {"finding", "P4: a = b"}},
                        {{1, {0, 2}}, {17, {}}, {the_end, {1}}}};
  CHECK(parse_script(to_text(file)).value() == file);
}

TEST_CASE("a file reads the same with a byte order mark, CRLF and trailing spaces") {
  CHECK(parse_script("\xEF\xBB\xBFusher schedule 1\r\nseed = 7 \r\n\t\r\n5: 1\r\n").value() ==
        parse_script("usher schedule 1\nseed = 7\n5: 1\n").value());
}

TEST_CASE("a file that is none is refused by its line") {
  const std::string opening = "usher schedule 1\n";
  const auto error = [](const std::string& text) { return parse_script(text).error(); };
  CHECK(error("") == "line 1 is not \"usher schedule 1\"");
  CHECK(error("usher schedule 2\n") == "line 1 is not \"usher schedule 1\"");
  CHECK(error(opening + "seed = 1\n5: 1 x\n").starts_with("line 3 is neither"));
  CHECK(error(opening + "5: -1\n").starts_with("line 2 is neither"));
  CHECK(error(opening + "99999999999: 1\n").starts_with("line 2 is neither"));
  CHECK(error(opening + "end: 1\n5: 1\n") == "line 3 stands behind the end");
}

TEST_CASE("a picture of many lanes is small, and no text stands on another") {
  Story story;
  for (std::size_t i = 0; i < 2'000; ++i) {
    const std::string lane = "Actor" + std::to_string(i % 5) + " #" + std::to_string(i % 40);
    story.push_back(
        {lane, std::string(300, 'W'), i > 9 ? std::optional<std::size_t>{i - 9} : std::nullopt});
  }
  const auto svg = to_svg(story, "2,000 moments <of> 40 actors");
  CHECK(svg.size() < 200'000);
  CHECK(svg.find("<of>") == std::string::npos);
  // By its height each text of a moment is alone; the lanes' names stand in columns of their own.
  std::set<std::string> places;
  std::size_t texts = 0;
  for (auto at = svg.find("<text class='"); at != std::string::npos;
       at = svg.find("<text", at + 1)) {
    const auto x = svg.find(" x='", at), end = svg.find('>', at);
    const auto y = svg.find(" y='", at);
    const bool is_head = std::stoi(svg.substr(y + 4)) < 74;
    places.insert(is_head ? svg.substr(x, end - x) : svg.substr(y, end - y));
    ++texts;
  }
  CHECK(places.size() == texts);
}

TEST_CASE("a log for ShiViz has vector clocks that follow the messages") {
  const Story story{{"a", "sends"}, {"b #2", "works"}, {"b #2", "gets it", 0}};
  CHECK(to_shiviz(story) ==
        "a {\"a\":1}\nsends\n"
        "b#2 {\"b#2\":1}\nworks\n"
        "b#2 {\"a\":1, \"b#2\":2}\ngets it\n");
}

// The table of docs/lab/workbook_solutions.md: explore_tests -ns -tc="*how many seeds*"
TEST_CASE("how many seeds does each race need?" * doctest::skip()) {
  for (const Race& race : wrong_races()) {
    std::string row = "| `" + race.name + "` |";
    for (const auto* name : {"fifo", "random", "delay:2", "pct:2", "pct:3"}) {
      const Seed median = seeds_needed(race, *parse_schedule(name), 20);
      row += median > seeds_max ? " never |" : " " + std::to_string(median) + " |";
    }
    MESSAGE(row);
  }
}

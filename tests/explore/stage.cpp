#include "tests/explore/stage.hpp"

#include <algorithm>
#include <tuple>

#include "tests/explore/subject.hpp"

namespace usher::explore {
namespace {

constexpr std::size_t turns_max = 2'000;
// Among so many turns pct and delay intervene: about as many as a race has.
constexpr std::size_t turns_expected = 30;
constexpr std::size_t fault_one_in = 8;

std::vector<Race>& registered() {
  static std::vector<Race> races;  // filled before main()
  return races;
}

std::uint64_t hash_of(const Story& story) {
  std::uint64_t hash = 0xcbf29ce484222325ULL;
  for (const Moment& moment : story)
    for (const auto* text : {&moment.lane, &moment.text})
      for (const char c : *text + '\n')
        hash = (hash ^ static_cast<unsigned char>(c)) * 0x100000001b3ULL;
  return hash;
}

class RaceSubject final : public Subject {
 public:
  explicit RaceSubject(const Race& race) : race_(race) {}

  Seen run(const Run& run) const override {
    struct Recorder final : Tape {
      void write(std::uint32_t word) override { words.push_back(word); }
      std::vector<std::uint32_t> words;
    } recorder;
    Guide guide = run.script != nullptr ? Guide{*run.script, run.seed}
                                        : Guide{run.schedule, run.seed, 1, turns_expected};
    guide.record(&recorder);
    static_cast<void>(guide.next_step());  // all turns of a race are one step
    Stage stage;
    race_.set(stage);
    stage.play(guide);
    if (run.print)
      for (const Moment& moment : stage.story())
        run.print((moment.is_finding ? "finding:" : moment.lane) + " " + moment.text);
    if (run.on_story) run.on_story(stage.story());
    return {stage.finding(), hash_of(stage.story()), stage.story().size(),
            read_tape(recorder.words)};
  }
  Header header() const override {
    return {{"race", race_.name}, {"version", race_.is_right ? "right" : "wrong"}};
  }

 private:
  const Race race_;
};

}  // namespace

// Not inline, because races are compiled without optimisation and a search sets a stage each run.
Stage::Stage() { story_.reserve(turns_expected); }
Stage::~Stage() = default;

void Stage::enter(std::string name, Part part) {
  players_.push_back({std::move(name), std::move(part), {}, {}, {}});
}

void Stage::enter_in_background(std::string name, Part part) {
  enter(std::move(name), std::move(part));
  players_.back().is_in_background = true;
}

Stage::Turn Stage::when(std::function<bool()> condition, const char* what, const char* touched) {
  Player& player = players_[current_];
  player.condition = std::move(condition);
  player.what = what;
  player.touched = touched;
  return {};
}

bool Stage::has_fault() {
  options_.push_back(2);
  return guide_->one_in(fault_one_in);
}

void Stage::crash() {
  turn("crashes");
  players_[current_].is_crashing = true;
}

// Who had the last turn stands first, so that place 0 means: nobody interrupts.
std::vector<std::uint64_t> Stage::ready() const {
  std::vector<std::uint64_t> ready;
  for (std::size_t i = 0; i < players_.size(); ++i) {
    const Player& player = players_[i];
    if (player.has_ended() || (player.condition && !player.condition())) continue;
    ready.insert(i == current_ ? ready.begin() : ready.end(), i);
  }
  return ready;
}

void Stage::take_turn(std::size_t player) {
  current_ = player;
  Player& current = players_[player];
  story_.push_back({current.name, current.what, {}, current.touched});
  current.has_crashed = current.is_crashing;
  if (!current.has_crashed) current.part.go_on();
}

std::string Stage::who_waits() const {
  std::string names;
  for (const Player& player : players_)
    if (!player.has_ended() && !player.is_in_background)
      names += (names.empty() ? "" : "; ") + player.name + " waits to do this: " + player.what;
  return names;
}

void Stage::play(Guide& guide) {
  guide_ = &guide;
  // To its first co_await no part does anything.
  for (current_ = 0; current_ < players_.size(); ++current_) players_[current_].part.go_on();
  current_ = 0;
  while (finding_.empty()) {
    const auto runners = ready();
    if (runners.empty()) break;
    options_.push_back(runners.size());
    take_turn(runners[guide.pick(runners)]);
    if (story_.size() >= turns_max) fail("it does not come to an end");
  }
  const auto waiting = who_waits();
  if (finding_.empty() && !waiting.empty()) fail("nobody can go on: " + waiting);
  if (finding_.empty() && check_) fail(check_());
  if (finding_.empty() || story_.empty()) return;
  story_.push_back({story_.back().lane, finding_, {}, {}, true});
}

RaceRegistration::RaceRegistration(Race race) {
  auto& races = registered();
  const auto key = [](const Race& each) { return std::tie(each.name, each.is_right); };
  races.insert(std::find_if(races.begin(), races.end(),
                            [&](const Race& other) { return key(race) < key(other); }),
               std::move(race));
}

const std::vector<Race>& races() { return registered(); }

const Race* find_race(const std::string& name, bool is_right) {
  for (const Race& race : races())
    if (race.name == name && race.is_right == is_right) return &race;
  return nullptr;
}

std::unique_ptr<Subject> subject_of(const Race& race) {
  return std::make_unique<RaceSubject>(race);
}

// A coroutine cannot be copied, so each schedule is run from the start.
Search search_exhaustively(const Race& race, std::uint64_t schedules_max) {
  Search search;
  Script script{{1, {}}};
  auto& choices = script.front().turns;
  while (!search.is_complete && search.schedules < schedules_max) {
    Guide guide{script, 0};
    static_cast<void>(guide.next_step());
    Stage stage;
    race.set(stage);
    stage.play(guide);
    ++search.schedules;
    if (!stage.finding().empty()) return {search.schedules, false, script};
    // As in an odometer, the last choice that has another option takes it.
    const auto& options = stage.options();
    choices.resize(options.size());
    while (!choices.empty() && ++choices.back() == options[choices.size() - 1]) choices.pop_back();
    search.is_complete = choices.empty();
  }
  return search;
}

}  // namespace usher::explore

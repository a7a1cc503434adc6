// usher-explore: searches the schedules of the simulated node, or of a race from the workbook, for
// one that finds something; then shortens, replays and draws it (docs/lab/explore.md).
// usher-workbook is the same program without the node.
#include <CLI/CLI.hpp>
#include <algorithm>
#include <chrono>
#include <exception>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <sstream>
#include <thread>

#include "tests/explore/node.hpp"
#include "tests/explore/script_file.hpp"
#include "tests/explore/shrink.hpp"
#include "tests/explore/slot/mutations.hpp"
#include "tests/explore/stage.hpp"
#include "tests/explore/subject.hpp"
#include "tests/explore/whole_number.hpp"

namespace {

using namespace usher::explore;

constexpr int exit_clean = 0, exit_found = 1, exit_usage = 2;
constexpr int exit_node_is_missing = 3;  // ./dev then runs usher-explore
constexpr std::uint64_t schedules_max = 1'000'000;

struct Options {
  std::string race, schedule = "random", mutation = "none";
  bool is_right = false, is_slot = false, is_exhaustive = false;
  std::uint64_t seeds = 1'000, from = 1;
  std::size_t steps = 600;
  unsigned jobs = std::max(1u, std::thread::hardware_concurrency());
  double shrink_seconds = 30;
  std::filesystem::path out = "build/explore";

  std::string file, svg, shiviz;  // replay
  unsigned times = 1;
  bool is_traced = false;
};

[[noreturn]] void refuse_unknown(const std::string& kind, const std::string& name,
                                 const std::string& listing = "./dev explore list") {
  throw CLI::ValidationError(kind, "'" + name + "' is unknown; see: " + listing);
}

std::uint64_t number_of(const std::string& name, const std::string& text) {
  if (const auto number = whole_number(text)) return *number;
  throw CLI::ValidationError(name, "'" + text + "' is not a whole number of at most 64 bits");
}

const Race& race_of(const Options& options) {
  const Race* race = find_race(options.race, options.is_right);
  if (race == nullptr) refuse_unknown("race", options.race);
  return *race;
}

std::unique_ptr<Subject> subject_of(const Options& options) {
  if (!options.race.empty()) return usher::explore::subject_of(race_of(options));
  if (options.is_slot) {
    auto subject = slot_subject(options.steps, options.mutation);
    if (!subject) refuse_unknown("mutation", options.mutation);
    return subject;
  }
  auto subject = node_subject(options.steps, options.mutation, options.jobs);
  if (!subject) refuse_unknown("mutation", options.mutation, "usher-sim --list-mutations");
  return subject;
}

// What a file says of its subject.
std::unique_ptr<Subject> subject_of(const Subject::Header& header, unsigned jobs) {
  const auto value = [&](const std::string& name, const std::string& otherwise) {
    const auto found = header.find(name);
    return found == header.end() ? otherwise : found->second;
  };
  Options options;
  options.race = value("race", "");
  options.is_right = value("version", "") == "right";
  options.is_slot = value("subject", "") == "slot";
  options.mutation = value("mutation", "none");
  options.steps = number_of("steps", value("steps", "0"));
  options.jobs = jobs;
  return subject_of(options);
}

bool write_file(const std::filesystem::path& path, const std::string& text) {
  std::ofstream out{path, std::ios::binary};
  out << text;
  if (out.flush()) return true;
  std::cerr << path.string() << " cannot be written\n";
  return false;
}

std::size_t turns_of_others(const Script& script) {
  std::size_t count = 0;
  for (const Step& step : script)
    for (const auto turn : step.turns) count += turn != 0 ? 1 : 0;
  return count;
}

void draw(const Subject& subject, Run run, const std::string& title, const std::string& svg,
          const std::string& shiviz) {
  run.on_story = [&](const Story& story) {
    if (!svg.empty()) write_file(svg, to_svg(story, title));
    if (!shiviz.empty()) write_file(shiviz, to_shiviz(story));
  };
  static_cast<void>(subject.run(run));
}

// `name`: of the files, without a suffix.
int shorten_and_save(const Options& options, const Subject& subject, Seed seed, const Seen& found,
                     const std::string& name) {
  const std::string kind = kind_of_finding(found.finding);
  const auto still_fails = [&](const Script& script) {
    return kind_of_finding(subject.run({.seed = seed, .script = &script}).finding) == kind;
  };
  const auto shrunk =
      shrink(found.script, still_fails,
             std::chrono::milliseconds(static_cast<std::int64_t>(options.shrink_seconds * 1'000)));
  const Run again{.seed = seed, .script = &shrunk.script};
  const Seen shorter = subject.run(again);
  std::cout << "shortened: ";
  if (steps_of(found.script) > 1)  // a race is always one step
    std::cout << "steps from " << steps_of(found.script) << " to " << steps_of(shrunk.script)
              << ", ";
  std::cout << "turns out of order from " << turns_of_others(found.script) << " to "
            << turns_of_others(shrunk.script) << " (runs: " << shrunk.runs
            << (shrunk.is_minimal ? ")\n" : "; the time was up)\n");

  ScriptFile file{subject.header(), shrunk.script};
  file.header["seed"] = std::to_string(seed);
  file.header["finding"] = shorter.finding;
  file.header["hash"] = std::to_string(shorter.hash);
  std::filesystem::create_directories(options.out);
  const auto path = (options.out / (name + ".schedule")).string();
  const auto picture = (options.out / (name + ".svg")).string();
  if (!write_file(path, to_text(file))) return exit_usage;
  draw(subject, again, name + ": " + shorter.finding, picture, {});
  std::cout << "schedule: " << path << "\npicture:  " << picture
            << "\nreplay it: ./dev explore replay " << path << " --trace\n";
  return exit_found;
}

int explore_seeds(const Options& options) {
  const auto schedule = parse_schedule(options.schedule);
  if (!schedule) throw CLI::ValidationError("schedule", "random, fifo, pct:DEPTH or delay:DEPTH");
  const auto subject = subject_of(options);
  const auto began = std::chrono::steady_clock::now();
  const auto seconds = [&] {
    return std::chrono::duration<double>(std::chrono::steady_clock::now() - began).count();
  };
  const auto seed = subject->find(*schedule, options.from, options.seeds);
  if (!seed) {
    std::cout << options.seeds << " seeds by " << options.schedule << " in " << seconds()
              << " s: nothing found\n";
    return exit_clean;
  }
  const Seen found = subject->run({.seed = *seed, .schedule = *schedule});
  std::cout << "seed " << *seed << " by " << options.schedule << " found after " << seconds()
            << " s:\n  " << found.finding << "\n";
  if (found.finding.empty()) {
    std::cerr << "but not when it was run again: please report this\n";
    return exit_usage;
  }
  const std::string simulated = options.is_slot ? "slot-" + options.mutation : "node";
  const std::string name =
      (options.race.empty() ? simulated : options.race) + "-" + std::to_string(*seed);
  return shorten_and_save(options, *subject, *seed, found, name);
}

int explore_exhaustively(const Options& options) {
  const Search search = search_exhaustively(race_of(options), schedules_max);
  if (search.is_complete) {
    std::cout << "all " << search.schedules << " schedules: nothing found\n";
    return exit_clean;
  }
  if (!search.failing) {
    std::cerr << "nothing found in the first " << search.schedules
              << " schedules, but there are more: shorten the race, or search with --seeds\n";
    return exit_usage;
  }
  const auto subject = subject_of(options);
  const Run run{.script = &*search.failing};
  const Seen found = subject->run(run);
  std::cout << "schedule " << search.schedules << " fails:\n  " << found.finding << "\n";
  return shorten_and_save(options, *subject, run.seed, found, options.race + "-exhaustive");
}

int replay(const Options& options) {
  std::ostringstream text;
  std::ifstream in{options.file, std::ios::binary};
  text << in.rdbuf();
  if (!in) throw CLI::ValidationError(options.file, "cannot be read");
  const auto file = parse_script(text.str());
  if (!file) throw CLI::ValidationError(options.file, file.error());
  const auto& header = file->header;
  if (!header.contains("seed")) throw CLI::ValidationError(options.file, "says no seed");
  const auto subject = subject_of(header, options.jobs);
  const Run run{.seed = number_of("seed", header.at("seed")), .script = &file->script};

  unsigned alike = 0;
  Seen seen;
  std::string first;  // hash
  for (unsigned i = 0; i < options.times; ++i) {
    Run each = run;
    if (options.is_traced && i == 0)
      each.print = [](const std::string& line) { std::cout << line << '\n' << std::flush; };
    seen = subject->run(each);
    if (i == 0) first = std::to_string(seen.hash);
    alike += std::to_string(seen.hash) == first ? 1 : 0;
  }
  if (!options.svg.empty() || !options.shiviz.empty())
    draw(*subject, run, options.file + ": " + seen.finding, options.svg, options.shiviz);
  const bool is_as_said = header.contains("hash") && header.at("hash") == first;
  std::cout << (seen.finding.empty() ? "nothing found" : seen.finding) << '\n';
  if (header.contains("hash") && !is_as_said)
    std::cout << "this is not the run that was written down: the file or the program has changed\n";
  std::cout << alike << " of " << options.times << " runs were as "
            << (is_as_said ? "the file says" : "the first") << ", byte for byte\n";
  if (alike < options.times) return exit_usage;
  return seen.finding.empty() ? exit_clean : exit_found;
}

int list() {
  for (const Race& race : races())
    if (!race.is_right) std::cout << race.name << "\n    " << race.meaning << '\n';
  std::cout << "\nmutations for --slot:";
  for (const auto name : slot::mutation_names) std::cout << ' ' << name;
  std::cout << '\n';
  return exit_clean;
}

}  // namespace

int main(int argc, char** argv) {
  Options options;
  CLI::App app{
      "Searches schedules for one that breaks a promise: of a simulated node, or of a race."};
  app.require_subcommand(0, 1);
  app.add_option("--race", options.race, "a race of the workbook (see: list); none: the node");
  app.add_flag("--right", options.is_right, "its twin without the defect");
  app.add_flag("--slot", options.is_slot, "the node sells a show through slot transactions")
      ->excludes("--race");
  app.add_option("--schedule", options.schedule, "random, fifo, pct:DEPTH, delay:DEPTH")
      ->capture_default_str();
  app.add_option("--seeds", options.seeds, "how many")
      ->check(CLI::Range(1, 1'000'000'000))
      ->capture_default_str();
  app.add_option("--from", options.from, "the first")
      ->check(CLI::Range(0L, 1'000'000'000'000L))
      ->capture_default_str();
  app.add_flag("--exhaustive", options.is_exhaustive, "run every schedule of the race")
      ->needs("--race")
      ->excludes("--schedule", "--seeds", "--from");
  app.add_option("--steps", options.steps, "of the node, before its end")
      ->check(CLI::Range(1, 1'000'000))
      ->capture_default_str();
  app.add_option("--mutation", options.mutation, "switch on a defect of the node")
      ->capture_default_str();
  app.add_option("--jobs", options.jobs, "processes")->check(CLI::Range(1, 64));
  app.add_option("--shrink", options.shrink_seconds, "seconds to shorten what was found")
      ->check(CLI::Range(0.0, 86'400.0))
      ->capture_default_str();
  app.add_option("--out", options.out, "folder for what is found")->capture_default_str();
  auto* replaying = app.add_subcommand("replay", "run what a file says");
  replaying->add_option("FILE", options.file)->required();
  replaying->add_option("--times", options.times, "run it so often, and compare")
      ->check(CLI::Range(1, 1'000'000));
  replaying->add_flag("--trace", options.is_traced, "print every step");
  replaying->add_option("--svg", options.svg, "draw it");
  replaying->add_option("--shiviz", options.shiviz, "write it for ShiViz");
  auto* listing = app.add_subcommand("list", "name the races, and the mutations for --slot");
  try {
    app.parse(argc, argv);
    if (*replaying) return replay(options);
    if (*listing) return list();
    return options.is_exhaustive ? explore_exhaustively(options) : explore_seeds(options);
  } catch (const CLI::ParseError& error) {
    return app.exit(error) == 0 ? exit_clean : exit_usage;
  } catch (const NodeIsMissing&) {
    std::cerr << "the simulated node needs the server's code, which is in usher-explore\n";
    return exit_node_is_missing;
  } catch (const std::exception& error) {  // such as a folder that cannot be created
    std::cerr << error.what() << '\n';
    return exit_usage;
  }
}

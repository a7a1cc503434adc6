// usher-consensus-sim: runs seeds of a cluster of consensus cores, and replays one
// (docs/internals/testing.md).
#include <CLI/CLI.hpp>
#include <iostream>
#include <thread>

#include "tests/consensus/campaign.hpp"
#include "tests/consensus/scale.hpp"
#include "tests/consensus/scenes.hpp"
#include "tests/support/built_files.hpp"

namespace {

using namespace usher::consensus;
using namespace usher::consensus::sim;

int trace(Plan plan, u64 seeds) {
  for (const u64 end = plan.seed + seeds; plan.seed < end; ++plan.seed) {
    const Outcome outcome = run_seed(plan);
    std::cout << "seed " << plan.seed << " trace " << std::hex << outcome.trace << std::dec << '\n';
    if (outcome.finding.empty()) continue;
    std::cout << outcome.finding << '\n';
    return 1;
  }
  return 0;
}

int play_scenes(const Plan& plan) {
  int failed = 0;
  for (const Scene& scene : scenes()) {
    const std::string finding = play(scene, plan);
    std::cout << (finding.empty() ? std::string{scene.name} + ": passed" : finding) << '\n';
    failed = finding.empty() ? failed : 1;
  }
  return failed;
}

void print(const Report& report) {
  std::cout << report.seeds << " seeds, "
            << static_cast<u64>(static_cast<double>(report.seeds) / report.seconds * 60)
            << " a minute; all " << std::hex << report.trace << std::dec << ";";
  for (const auto& [what, times] : report.counts) std::cout << ' ' << what << ' ' << times << ';';
  std::cout << '\n';
}

template <class Number>
void add_number(CLI::App& app, const char* name, Number& number, long least, long most,
                const char* what) {
  app.add_option(name, number, what)->check(CLI::Range(least, most))->capture_default_str();
}

void add_domain(CLI::App& app, const char* name, Domain& domain, const char* what) {
  static const std::map<std::string, Domain> domains = {
      {"node", Domain::node}, {"rack", Domain::rack}, {"region", Domain::region}};
  const auto take = [&domain](const std::string& word) { domain = domains.at(word); };
  app.add_option_function<std::string>(name, take, what)->check(CLI::IsMember(domains));
}

CLI::App& add_scale(CLI::App& app, Study& study) {
  CLI::App& scale = *app.add_subcommand(
      "scale", "many nodes with a part of the shards each, a loss, its repair (docs/lab/scale.md)");
  // The other options mean nothing to it, and should not seem to.
  for (CLI::Option* option : app.get_options())
    if (option->get_name() != "--library") scale.excludes(option);
  add_number(scale, "--seed", study.seed, 0, 1'000'000'000'000, "of time-outs, ticks and writes");
  add_number(scale, "--nodes", study.layout.nodes, 3, 200, "nodes");
  add_number(scale, "--racks", study.layout.racks, 1, 200, "racks, in all regions together");
  add_number(scale, "--regions", study.layout.regions, 1, 200, "regions");
  add_number(scale, "--shards", study.shards, 1, 16'384, "shards");
  add_number(scale, "--replicas", study.replicas, 3, 9, "replicas of each shard");
  add_domain(scale, "--apart", study.apart, "the largest that placement knows of (region)");
  add_domain(scale, "--lose", study.lost, "what is lost (rack)");
  add_number(scale, "--near-ms", study.delays.near_ms, 1, 100, "one way, within a region");
  add_number(scale, "--far-ms", study.delays.far_ms, 1, 100, "one way, between regions");
  add_number(scale, "--writes", study.writes_per_second, 0, 100'000, "a second, in all");
  add_number(scale, "--moves", study.moves_at_once, 1, 1'000, "to one node at a time");
  return scale;
}

int study_scale(const Study& study) {
  if (study.replicas > static_cast<std::size_t>(study.layout.nodes)) {
    std::cerr << "more replicas than nodes\n";
    return 2;
  }
  try {
    print(std::cout, measure(study));
    return 0;
  } catch (const Finding& finding) {
    std::cout << finding.what() << '\n';
    return 1;
  }
}

}  // namespace

int main(int argc, char** argv) {
  CLI::App app{"Simulates a cluster of consensus cores, deterministically, seed by seed."};
  Campaign campaign;
  campaign.plan.library = usher::testing::built::raft_for_simulations;
  campaign.processes = std::max(1u, std::thread::hardware_concurrency());
  std::string mutant;
  bool is_alone = false;
  bool is_traced = false;
  bool plays_scenes = false;
  bool keeps_logs = false;
  app.add_option("--seeds", campaign.seeds, "how many seeds")
      ->check(CLI::Range(1, 1'000'000'000))
      ->capture_default_str();
  app.add_option("--from", campaign.plan.seed, "the first seed")
      ->check(CLI::Range(0L, 1'000'000'000'000L))
      ->capture_default_str();
  app.add_option("--nodes", campaign.plan.nodes, "nodes: 1, or 3 to 7")->capture_default_str();
  app.add_option("--jobs", campaign.processes, "processes")
      ->check(CLI::Range(1, 1'024))
      ->capture_default_str();
  app.add_flag("--slow-syncs", campaign.plan.syncs_are_slow,
               "syncs last 0.5 to 1.5 s now and then");
  app.add_flag("--calm", campaign.plan.is_calm, "nothing else happens: nobody may be deposed");
  app.add_flag("--keep-logs", keeps_logs, "no log is trimmed");
  app.add_flag("--alone", is_alone, "one node, with the core of a node that is alone");
  app.add_option("--mutation", mutant, "a thing that the caller forgets");
  app.add_flag("--trace", is_traced, "print each seed's trace hash");
  app.add_flag("--scenes", plays_scenes, "play the directed scenes instead");
  app.add_option("--library", campaign.plan.library, "another build of the library");
  Study study;
  const CLI::App& scale = add_scale(app, study);
  CLI11_PARSE(app, argc, argv);

  study.library = campaign.plan.library;
  if (scale.parsed()) return study_scale(study);

  Plan& plan = campaign.plan;
  if (is_alone) {
    plan.kind = CoreKind::alone;
    plan.nodes = 1;
  }
  if (plan.nodes < 1 || plan.nodes == 2 || plan.nodes > nodes_max) {
    std::cerr << "1 node, or 3 to " << nodes_max << '\n';
    return 2;
  }
  plan.trims = !keeps_logs;
  for (const auto& [value, name] : mutant_names)
    if (name == mutant) plan.mutant = value;
  if (!mutant.empty() && plan.mutant == Mutant::none) {
    std::cerr << "no mutation '" << mutant << "'\n";
    return 2;
  }
  if (plan.syncs_are_slow) plan.election_ticks = slow_election_ticks;
  if (plays_scenes) return play_scenes(plan);
  if (is_traced) return trace(plan, campaign.seeds);
  const Report report = run(campaign);
  print(report);
  if (report.finding.empty()) return 0;
  std::cout << report.finding << "\nreplay it: " << replay_command(plan, report.failed_seed)
            << '\n';
  return 1;
}

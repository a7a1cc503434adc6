// `usher cluster roll`: restarts the nodes one after the other, by a command of the operator's, and
// each only while the others can do without it.
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <chrono>
#include <csignal>
#include <cstdio>
#include <cstring>
#include <format>
#include <nlohmann/json.hpp>
#include <optional>
#include <thread>
#include <utility>

#include "cli/cluster/asking.hpp"
#include "cli/cluster/wholeness.hpp"
#include "cli/commands.hpp"
#include "config/units.hpp"
#include "service/process/output.hpp"

namespace usher::cli {
namespace {

using Json = nlohmann::json;
using Steady = std::chrono::steady_clock;
using std::chrono::milliseconds;

constexpr std::chrono::seconds look_interval{1};
constexpr int looks_per_remark = 10;
// Between two nodes of another roll all are there for a moment.
constexpr int looks_of_calm = 5;
// A link that has just gone silent takes over a second to be reported.
constexpr int looks_before_first = 3;

std::string with(std::string text, const std::string& name, const std::string& value) {
  for (auto at = text.find(name); at != std::string::npos; at = text.find(name, at + value.size()))
    text.replace(at, name.size(), value);
  return text;
}

// Empty: it has ended with 0 before that time. Else why not, in words. `output`: its standard one.
std::string run_program(std::vector<std::string> words, int output, Steady::time_point deadline) {
  std::vector<char*> arguments;
  arguments.reserve(words.size() + 1);
  for (auto& word : words) arguments.push_back(word.data());
  arguments.push_back(nullptr);
  pid_t pid = -1;
  posix_spawn_file_actions_t files;
  ::posix_spawn_file_actions_init(&files);
  ::posix_spawn_file_actions_adddup2(&files, output, STDOUT_FILENO);
  const int error = ::posix_spawnp(&pid, arguments[0], &files, nullptr, arguments.data(), environ);
  ::posix_spawn_file_actions_destroy(&files);
  if (error != 0) return "can't run " + words[0] + ": " + std::strerror(error);
  int status = 0;
  while (::waitpid(pid, &status, WNOHANG) != pid) {
    if (Steady::now() > deadline) {
      ::kill(pid, SIGTERM);
      return "the command timed out";
    }
    std::this_thread::sleep_for(milliseconds{20});
  }
  if (WIFEXITED(status) && WEXITSTATUS(status) == 0) return {};
  return WIFEXITED(status) ? std::format("the command exited with status {}", WEXITSTATUS(status))
                           : std::format("the command was killed by signal {}", WTERMSIG(status));
}

class Roll {
 public:
  explicit Roll(const Rolling& rolling) : rolling_(rolling) {}

  int run() {
    if (!look()) return refuse(complaint_);
    if (!next_from(rolling_.from))
      return refuse(std::format("--from {}: no node has this or a higher number", rolling_.from));
    if (seen_.nodes.size() < 3)
      say("warning: with fewer than three nodes, each restart interrupts the service\n");
    say("checking that a node can be stopped safely\n");
    if (!wait_until_whole(Steady::now() + milliseconds{rolling_.wait_ms_max}, nullptr))
      return give_up(rolling_.from, complaint_);
    whole_ = seen_;
    for (auto node = next_from(rolling_.from); node; node = next_from(node->number + 1))
      if (!restart(*node)) return give_up(node->number, complaint_);
    report({{"done", true}});
    return out_.finish(0);
  }

 private:
  // As it was when somebody looked last.
  [[nodiscard]] std::optional<NodeSeen> next_from(std::uint64_t number) const {
    for (const NodeSeen& node : seen_.nodes)
      if (node.number >= number) return node;
    return std::nullopt;
  }

  bool look() {
    auto seen = look_at_cluster(rolling_.node);
    if (!seen) return complaint_ = std::move(seen.error()), false;
    seen_ = *std::move(seen);
    return true;
  }

  // `restarted`: as it was before.
  std::string missing(const NodeSeen* restarted) {
    if (!look()) return complaint_;
    if (restarted)
      for (const NodeSeen& node : seen_.nodes)
        if (node.number == restarted->number && node.starts == restarted->starts)
          return std::format("node {} has not restarted yet", node.number);
    return wholeness_.missing(seen_);
  }

  bool wait_until_whole(Steady::time_point deadline, const NodeSeen* restarted) {
    int calm = 0;
    for (int looks = 1;; ++looks) {
      complaint_ = missing(restarted);
      const bool is_whole = complaint_.empty();
      calm = is_whole ? calm + 1 : 0;
      const bool was_always_whole = calm == looks;
      if (is_whole &&
          (restarted || calm == (was_always_whole ? looks_before_first : looks_of_calm)))
        return true;
      if (is_whole) complaint_ = "waiting for the cluster to stay healthy";
      if (!was_always_whole && Steady::now() > deadline) return false;
      if (looks % looks_per_remark == 0) say("  still waiting: " + complaint_ + "\n");
      std::this_thread::sleep_for(look_interval);
    }
  }

  bool restart(const NodeSeen& node) {
    const auto begun = Steady::now();
    const auto deadline = begun + milliseconds{rolling_.wait_ms_max};
    const std::string name = std::format("node {}", node.number);
    std::vector<std::string> words;
    std::string line;
    for (const auto& word : rolling_.command) {
      words.push_back(
          with(with(word, "{node}", std::to_string(node.number)), "{host}", host_of(node.address)));
      line += " " + words.back();
    }
    say(name + ":" + line + "\n");
    complaint_ =
        run_program(std::move(words), rolling_.json ? STDERR_FILENO : STDOUT_FILENO, deadline);
    wholeness_ = {};
    if (!complaint_.empty() || !wait_until_whole(deadline, &node)) return false;
    if (const auto other = started_again(whole_, seen_, node.number); other != 0) {
      complaint_ = std::format(
          "node {} restarted unexpectedly: it crashed, or another restart is in progress", other);
      return false;
    }
    whole_ = seen_;
    const auto took = std::chrono::duration_cast<std::chrono::seconds>(Steady::now() - begun);
    restarted_.push_back({{"node", node.number}, {"seconds", took.count()}});
    say(std::format("  restarted and caught up after {} s\n", took.count()));
    return true;
  }

  int refuse(const std::string& why) {
    report({{"done", false}, {"error", why}});
    return out_.finish(fail(why));
  }

  int give_up(std::uint64_t node, const std::string& why) {
    report({{"done", false}, {"error", why}, {"from", node}});
    return out_.finish(fail(std::format("{}. Fix this, then resume with: --from {}", why, node)));
  }

  void report(Json end) {
    end["restarted"] = restarted_;
    if (rolling_.json) out_.print(end.dump(-1, ' ', false, Json::error_handler_t::replace) + "\n");
  }

  void say(const std::string& text) {
    if (rolling_.json) return void(std::fputs(text.c_str(), stderr));
    out_.print(text);
    (void)out_.flush();  // the command may write there, too
  }

  const Rolling& rolling_;
  Output out_;
  Wholeness wholeness_;
  ClusterSeen seen_;
  ClusterSeen whole_;  // as it was when it could do without a node last
  std::string complaint_;
  Json restarted_ = Json::array();
};

}  // namespace

int roll(const Rolling& rolling) { return Roll{rolling}.run(); }

}  // namespace usher::cli

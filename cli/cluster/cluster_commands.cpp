// `usher cluster ...`: what an operator sees of a running cluster, and what he changes.
#include <algorithm>
#include <chrono>
#include <format>
#include <functional>
#include <nlohmann/json.hpp>
#include <optional>
#include <thread>
#include <utility>

#include "actors/cluster/membership/greeting.hpp"
#include "base/hex.hpp"
#include "cli/cluster/asking.hpp"
#include "cli/cluster/goal.hpp"
#include "cli/commands.hpp"
#include "service/process/output.hpp"

namespace usher::cli {
namespace {

using Json = nlohmann::json;
using Answer = std::expected<std::string, std::string>;

// ---- answers in words. These throw when it is something else's.

std::string text_of_node(const Json& node, const Json& status) {
  const std::string state = node.value("state", "member"), zone = node.value("zone", "");
  std::string text =
      "node " + node.at("node").dump() + "  " + node.at("address").get<std::string>() + "  " +
      (zone.empty() ? "" : "zone " + zone + "  ") + (state == "member" ? "" : state + ", ") +
      (node.at("isConnected").get<bool>() ? "connected" : "NOT CONNECTED") + ", leads " +
      node.at("leads").dump() + " and votes in " + node.at("votesIn").dump() + " of " +
      status.at("shards").dump() + " shards";
  const bool is_placed = status.value("isPlaced", false);
  if (is_placed && node.at("holds") != node.at("assigned"))
    text +=
        ", stores " + node.at("holds").dump() + " and should store " + node.at("assigned").dump();
  if (node.at("behind") != 0)
    text += ", " + node.at("behind").dump() + (is_placed ? " records behind" : " entries behind");
  if (const int version = node.value("version", 0); version > status.value("version", 0))
    text += std::format(", supports protocol version {}", version);
  text += "\n";
  const Json others = node.value("otherSettings", Json::object());
  for (const auto& [name, value] : others.items())
    text += "        setting differs from the queried node: " + name + " = " +
            value.get<std::string>() + "\n";
  return text;
}

std::string numbers_text(const Json& numbers) {
  std::string text;
  for (const Json& number : numbers) text += (text.empty() ? "" : ", ") + number.dump();
  return text;
}

std::string replica_set_text(const Json& shard) {
  std::string text = "nodes " + numbers_text(shard.at("voters"));
  if (shard.at("isMoving").get<bool>()) text += "; moving to " + numbers_text(shard.at("target"));
  return shard.at("isUnderReplicated").get<bool>() ? text + "; UNDER-REPLICATED" : text;
}

// One line for each range of shards that are in the same state.
std::string text_of_placement(const Json& status) {
  const Json& replicas = status.at("replicas");
  const Json& shards = status.at("placement");
  std::string text = "replicas: " + (replicas.is_number() ? replicas.dump() : "all");
  if (replicas.is_number() && !shards.empty() &&
      shards.front().at("target").size() > replicas.get<std::size_t>())
    text +=
        ", but every node holds all shards because the zones cannot share that number safely; "
        "see `usher cluster replicas`";
  text += "\n";
  for (std::size_t first = 0, last = 0; last < shards.size(); ++last) {
    const std::string nodes = replica_set_text(shards[last]);
    if (last + 1 < shards.size() && replica_set_text(shards[last + 1]) == nodes) continue;
    text += first == last ? std::format("  shard {}: {}\n", last, nodes)
                          : std::format("  shards {}-{}: {}\n", first, last, nodes);
    first = last + 1;
  }
  if (const auto count = status.at("shardsUnderReplicated").dump(); count != "0")
    text += count + " shards are under-replicated\n";
  return text;
}

std::string trade_offs_text(const std::string& replicas) {
  return "With more than " + replicas +
         " nodes, no node needs to hold all data. This means:\n"
         "  - the cluster tolerates " +
         (replicas == "3" ? "one failed node" : "two failed nodes") +
         ", however many it has\n"
         "  - an isolated node serves stale reads of its own shards only, and no lists\n"
         "  - numeric feed cursors other than 0 get 410 once they are no longer in memory\n"
         "  - a full backup needs a running cluster: `usher backup --node`\n";
}

bool are_all_votes_told(const Json& status) {
  if (status.value("isPlaced", false)) return true;
  const Json& nodes = status.at("nodes");
  return std::any_of(nodes.begin(), nodes.end(),
                     [&](const Json& node) { return node.at("votesIn") == status.at("shards"); });
}

std::string text_of_cluster(const Json& status) {
  std::string text;
  for (const auto& node : status.at("nodes")) text += text_of_node(node, status);
  text += text_of_placement(status);
  if (const auto seen = cluster_in(status.dump())) {
    if (const auto moves = moves_text(*seen); !moves.empty()) text += moves + "\n";
    if (!seen->broken_links.empty()) text += broken_links_text(*seen) + "\n";
    for (const NodeSeen& node : seen->nodes)
      if (const auto blockers = removal_blockers_text(*seen, node.number); !blockers.empty())
        text += blockers + "\n";
  }
  for (const auto& knocking : status.value("knocking", Json::array())) {
    const auto from = knocking.get<std::string>();
    text += from + "  is waiting to join: `usher cluster add " + from + "`\n";
  }
  if (status.value("isBalanced", false)) text += "leadership balancing is enabled\n";
  for (const auto& moved : status.value("moved", Json::array()))
    text += "shard " + moved.at("shard").dump() + " is pinned to node " + moved.at("node").dump() +
            "\n";
  for (const auto& zone : status.value("vitalZones", Json::array()))
    text += "without zone " + zone.get<std::string>() + " there would be no quorum\n";
  if (const auto missing = status.at("shardsWithoutLeader").dump(); missing != "0")
    text += missing + " shards have no leader; their voters are not counted\n";
  else if (!are_all_votes_told(status))
    text += "voter counts are incomplete: leaders report them once a second\n";
  if (!status.value("hasMajority", true))
    text +=
        "NO MAJORITY: this node cannot serve until it reaches more nodes. If they are permanently "
        "lost, run `usher cluster force`\n";
  if (status.contains("hasMajority"))  // the cluster is bootstrapped
    if (const auto why = why_cluster_too_old(status.at("version").get<std::uint16_t>()))
      text += *why + "\n";
  return text;
}

std::string text_of_request(const Json& request) {
  std::string text;
  for (const auto& line : request.at("lines")) {
    auto what = line.at("text").get<std::string>();
    what.resize(std::min(what.rfind(" id="), what.size()));  // it is known whose it is
    text += line.at("time").get<std::string>() + "  node " + line.at("node").dump() + "  " +
            line.at("level").get<std::string>() + "  " + what + "\n";
  }
  if (text.empty()) text = "no node has this request in memory: search their log files\n";
  for (const auto& node : request.at("silent"))
    text += "node " + node.dump() + " is unreachable: search its log file\n";
  return text;
}

std::string node_in(const Json& answer) { return "node " + answer.at("node").dump(); }
std::string shard_in(const Json& answer) { return "shard " + answer.at("shard").dump(); }

using TextOf = std::function<std::string(const Json&)>;

// As the node has answered it, or in words.
Answer shown(const Answer& answer, const std::string& node, bool json, const TextOf& text_of) {
  if (!answer) return answer;
  if (json) return *answer + "\n";
  try {
    return text_of(Json::parse(*answer));
  } catch (const Json::exception&) {
    return std::unexpected(node + " returned no cluster status");
  }
}

int print(const Answer& text) { return text ? print_only(*text) : fail(text.error()); }

// ---- changes

// Says `first`, and then what is left whenever that is something else.
int follow(const Changing& changing, const std::string& first, Goal goal) {
  using Clock = std::chrono::steady_clock;
  const auto deadline = Clock::now() + std::chrono::milliseconds{changing.wait_ms_max};
  Output out;
  out.print(first);
  for (std::string said;;) {
    (void)out.flush();
    std::this_thread::sleep_for(std::chrono::seconds{1});  // nodes show themselves so often
    const auto seen = look_at_cluster(changing.node);
    const std::string left = seen ? goal.what_is_left(*seen) : seen.error();
    const std::string line = "  " + (left.empty() ? "done" : left) + "\n";
    if (!changing.json && std::exchange(said, line) != line) out.print(line);
    if (left.empty()) return out.finish(0);
    if (Clock::now() > deadline)
      return out.finish(fail("timed out waiting; the change is still in progress: " + left));
  }
}

// `goal`: what it comes to; nullopt: nothing that could be waited for.
int report(const Changing& changing, const Answer& answer, std::optional<Goal::Kind> goal,
           const TextOf& text_of) {
  const bool waits = goal && changing.wait_ms_max > 0;
  const char* end = goal && !waits ? "; follow the progress with `usher cluster status`\n" : "\n";
  const Answer text = shown(answer, changing.node, changing.json,
                            [&](const Json& changed) { return text_of(changed) + end; });
  if (!text || !waits) return print(text);
  const auto changed = Json::parse(*answer, nullptr, /*allow_exceptions=*/false);
  if (!changed.is_object()) return fail(changing.node + " returned no cluster status");
  return follow(changing, *text,
                Goal{*goal, changed.value("node", 0u), changed.value("shard", 0u)});
}

Answer post(const Changing& changing, const std::string& path, const Json& body = Json::object()) {
  return post_to_cluster(changing.node, path,
                         body.dump(-1, ' ', false, Json::error_handler_t::replace));
}

std::string path_of(std::uint16_t node) { return std::format("/nodes/{}", node); }

}  // namespace

std::expected<ClusterSeen, std::string> look_at_cluster(const std::string& node) {
  const auto answer = ask_cluster(node);
  if (!answer) return std::unexpected(answer.error());
  auto seen = cluster_in(*answer);
  if (!seen) return std::unexpected(node + " returned no cluster status");
  return *std::move(seen);
}

int cluster_status(const std::string& address, bool json) {
  return print(shown(ask_cluster(address), address, json, text_of_cluster));
}

int explain_request(const std::string& address, const std::string& id, bool json) {
  const Answer lines = ask_cluster(address, "/requests/" + percent_encoded(id));
  return print(shown(lines, address, json, text_of_request));
}

int add_node(const Changing& changing, const std::string& added) {
  return report(changing, post(changing, "/nodes", {{"address", added}}), Goal::Kind::joined,
                [&](const Json& answer) {
                  return added + " was added as " + node_in(answer) +
                         " and will copy the data from its peers";
                });
}

int replace_node(const Changing& changing, std::uint16_t number) {
  return report(changing, post(changing, path_of(number) + "/replace"), Goal::Kind::joined,
                [](const Json& answer) {
                  if (answer.value("unchanged", false))
                    return "nothing was changed: " + node_in(answer) +
                           " is already a member with its current data directory";
                  return node_in(answer) + " will copy the data from its peers";
                });
}

int drain_node(const Changing& changing, std::uint16_t number) {
  const std::string path = path_of(number) + "/drain";
  if (changing.undo)
    return report(changing, delete_of_cluster(changing.node, path), Goal::Kind::placed,
                  [](const Json& answer) { return node_in(answer) + " may lead shards again"; });
  return report(changing, post(changing, path), Goal::Kind::drained, [](const Json& answer) {
    return node_in(answer) +
           " will transfer its shard leadership, and any replicas that others can take";
  });
}

int remove_node(const Changing& changing, std::uint16_t number) {
  // That it answers no longer may as well be a crash, with its votes still needed.
  if (changing.wait_ms_max > 0)
    if (const auto seen = look_at_cluster(changing.node); seen && seen->asked == number)
      return fail(
          std::format("nothing was changed: node {} cannot confirm its own removal. With --wait, "
                      "pass another node as --node",
                      number));
  return report(changing, delete_of_cluster(changing.node, path_of(number)), Goal::Kind::gone,
                [&](const Json& answer) {
                  const auto seen = look_at_cluster(changing.node);
                  const std::string blockers = seen ? removal_blockers_text(*seen, number) : "";
                  return node_in(answer) + " is marked for removal" +
                         (blockers.empty() ? "" : "; " + blockers);
                });
}

int set_replicas(const Changing& changing, const std::string& replicas) {
  return report(changing, post(changing, "/replicas", {{"replicas", replicas}}), Goal::Kind::placed,
                [&](const Json&) -> std::string {
                  if (replicas == "all") return "every node will hold every shard";
                  return trade_offs_text(replicas) + "each shard will be on up to " + replicas +
                         " nodes";
                });
}

int balance_leads(const Changing& changing) {
  if (changing.undo)
    return report(changing, delete_of_cluster(changing.node, "/balance"), Goal::Kind::placed,
                  [](const Json&) { return "leader placement is automatic again"; });
  return report(changing, post(changing, "/balance"), Goal::Kind::balanced,
                [](const Json&) { return "leadership balancing is enabled"; });
}

int move_shard(const Changing& changing, const std::string& shard, std::uint16_t to) {
  const std::string path = "/shards/" + percent_encoded(shard) + "/move";
  if (changing.undo)
    return report(changing, delete_of_cluster(changing.node, path), Goal::Kind::placed,
                  [](const Json& answer) { return shard_in(answer) + " is no longer pinned"; });
  return report(changing, post(changing, path, {{"node", to}}), Goal::Kind::moved,
                [](const Json& answer) {
                  return node_in(answer) + " is now the preferred leader of " + shard_in(answer);
                });
}

int force_node(const Changing& changing, bool accepts_loss) {
  return report(changing, post(changing, "/force", {{"acceptLoss", accepts_loss}}), std::nullopt,
                [](const Json& answer) {
                  if (!answer.value("restarts", true))
                    return answer.at("loss").get<std::string>() +
                           ".\nThe node may now bootstrap a new cluster from this data";
                  return answer.at("loss").get<std::string>() +
                         ".\nThe node exits now and serves alone after a restart. Then start each "
                         "other node with an empty data directory and run `usher cluster replace`, "
                         "or drop it with `usher cluster remove`";
                });
}

}  // namespace usher::cli

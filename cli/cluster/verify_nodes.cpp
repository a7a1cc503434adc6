// `usher cluster verify`: whether the nodes hold the same records, while they run and take more.
// What is there of a shard never changes, so as many as all have are compared, by their hashes.
#include <algorithm>
#include <format>
#include <nlohmann/json.hpp>
#include <optional>
#include <set>

#include "base/host_port.hpp"
#include "cli/cluster/asking.hpp"
#include "cli/cluster/wholeness.hpp"
#include "cli/commands.hpp"
#include "persistence/wal/dropped_shards.hpp"
#include "service/process/output.hpp"
#include "service/process/progress.hpp"

namespace usher::cli {
namespace {

using Json = nlohmann::json;
using Nodes = std::vector<std::string>;  // their addresses

struct Holder {
  std::string address;
  std::uint64_t node = 0;
  std::vector<std::uint64_t> records;  // how many it has, by shard
  std::uint64_t history = 0;           // of its cluster; 0: it does not say
  std::optional<ShardSet> held = {};   // nullopt: every shard
  [[nodiscard]] bool holds(std::size_t shard) const {
    return shard < records.size() && (!held || has_shard(*held, shard));
  }
};

// Records of a shard that were hashed as one: up to where they were asked for, or fewer.
struct Piece {
  std::uint64_t until = 0;
  std::string hash;
  bool operator==(const Piece&) const = default;
};

struct Difference {
  std::size_t shard = 0;
  std::uint64_t one = 0, other = 0;  // nodes
  std::uint64_t offset = 0;          // of the first record that they hold differently
};

struct Comparison {
  std::size_t nodes = 0;
  std::uint64_t compared = 0, not_on_all = 0;  // records
  std::vector<Difference> differences;
  bool is_partial = false;  // some node lacks some shard
  ShardSet uncompared;      // fewer than two of the nodes hold these
};

// What `read` makes of the answer; nullopt after saying why there is none.
template <class Read>
auto read_records(const std::string& node, const std::string& path, Read read) {
  std::optional<decltype(read(Json{}))> found;
  const auto answer = ask_cluster(node, "/records" + path);
  try {
    if (answer)
      found = read(Json::parse(*answer));
    else
      fail(answer.error());
  } catch (const Json::exception&) {
    fail(node + " returned an invalid records response");
  }
  return found;
}

std::optional<Holder> holder_at(const std::string& node) {
  return read_records(node, "", [&](const Json& answer) {
    Holder holder{node, answer.at("node"), answer.at("records"),
                  answer.value("history", std::uint64_t{0})};
    if (answer.contains("held")) holder.held = answer.at("held").get<ShardSet>();
    return holder;
  });
}

std::optional<Piece> piece_of(const Holder& holder, std::size_t shard, std::uint64_t from,
                              std::uint64_t until) {
  const std::string path = std::format("/{}/{}/{}", shard, from, until);
  return read_records(holder.address, path, [](const Json& answer) {
    return Piece{answer.at("until"), answer.at("hash")};
  });
}

// The first record that the two hold differently: one of those from `from` up to `until`.
std::optional<std::uint64_t> first_unlike(const Holder& one, const Holder& other, std::size_t shard,
                                          std::uint64_t from, std::uint64_t until) {
  while (until - from > 1) {
    const std::uint64_t middle = from + (until - from) / 2;
    const auto here = piece_of(one, shard, from, middle);
    const auto there = piece_of(other, shard, from, middle);
    if (!here || !there) return std::nullopt;
    if (*here == *there && here->until > from)
      from = here->until;
    else
      until = middle;
  }
  return from;
}

// Nodes that have a machine each listen at the same port, so the address of one gives those of all.
// None after saying why not.
Nodes all_beside(const std::string& node) {
  const auto answer = ask_cluster(node);
  const auto seen = answer ? cluster_in(*answer) : std::nullopt;
  if (!seen) return fail(answer ? node + " returned no cluster status" : answer.error()), Nodes{};
  const BaseUrl asked = base_url(completed_url(node)).value_or(BaseUrl{});
  const std::string scheme = asked.is_secure ? "https://" : "http://";
  Nodes all;
  for (const NodeSeen& each : seen->nodes)
    all.push_back(scheme + HostPort{host_of(each.address), asked.at.port}.text());
  if (std::set<std::string>{all.begin(), all.end()}.size() == all.size()) return all;
  return fail("several nodes are on one machine: list them all with --node URL,URL,..."), Nodes{};
}

// Where the others differ from the first, within the first `count` records of a shard. nullopt: one
// of them does not say.
std::optional<std::vector<Difference>> differences_in(const std::vector<Holder>& holders,
                                                      std::size_t shard, std::uint64_t count) {
  const Holder& first = holders.front();
  std::vector<Difference> found;
  for (std::uint64_t from = 0; from < count && found.empty();) {
    const auto piece = piece_of(first, shard, from, count);
    if (!piece) return std::nullopt;
    for (const Holder& other : holders) {
      if (&other == &first) continue;
      const auto theirs = piece_of(other, shard, from, count);
      if (!theirs) return std::nullopt;
      if (*theirs == *piece) continue;
      const auto at =
          first_unlike(first, other, shard, from, std::max(piece->until, theirs->until));
      if (!at) return std::nullopt;
      found.push_back({shard, first.node, other.node, *at});
    }
    from = std::max(piece->until, from + 1);
  }
  return found;
}

// False after saying why it has not come to the end; what was found until then is in `comparison`.
bool compare(const std::vector<Holder>& nodes, Comparison& comparison) {
  Progress progress{"verify"};
  const std::size_t shards = nodes.front().records.size();
  for (std::size_t shard = 0; shard < shards; ++shard) {
    std::vector<Holder> holders;
    for (const Holder& each : nodes)
      if (each.holds(shard)) holders.push_back(each);
    if (holders.size() < nodes.size()) comparison.is_partial = true;
    if (holders.size() < std::min<std::size_t>(2, nodes.size())) {
      comparison.uncompared.push_back(static_cast<ShardNumber>(shard));
      continue;
    }
    std::uint64_t count = holders.front().records[shard], most = count;
    for (const Holder& each : holders) {
      const std::uint64_t theirs = each.records[shard];
      count = std::min(count, theirs);
      most = std::max(most, theirs);
    }
    const auto found = differences_in(holders, shard, count);
    if (!found) return false;
    comparison.differences.insert(comparison.differences.end(), found->begin(), found->end());
    comparison.compared += count;
    comparison.not_on_all += most - count;
    progress.at(shard + 1, shards);
  }
  return true;
}

// False after saying so. What one of two clusters has beyond the other is not "not on all yet".
bool are_of_one_cluster(const std::vector<Holder>& holders) {
  for (const Holder& one : holders)
    for (const Holder& other : holders)
      if (one.history != 0 && other.history != 0 && one.history != other.history)
        return fail(one.address + " and " + other.address +
                    " belong to two clusters: one was forced or bootstrapped without the other"),
               false;
  return true;
}

std::string text_of(const Comparison& comparison, bool is_clean) {
  const auto& [nodes, compared, not_on_all, differences, is_partial, uncompared] = comparison;
  if (is_clean && is_partial)
    return std::format(
        "the replicas on {} nodes hold the same {} records{}\n", nodes, compared,
        not_on_all == 0 ? "" : std::format("; {} were not on all replicas yet", not_on_all));
  if (is_clean)
    return std::format(
        "{} nodes hold the same {} records{}\n", nodes, compared,
        not_on_all == 0 ? "" : std::format("; {} were not on all nodes yet", not_on_all));
  std::string text;
  if (!uncompared.empty())
    text += "shards " + shard_ranges(uncompared) +
            " were not compared, because fewer than two of these nodes hold them: list all nodes\n";
  for (const auto& [shard, one, other, offset] : differences)
    text += std::format("shard {}: {} and {} hold different records from offset {} on\n", shard,
                        name_of(one), name_of(other), offset);
  return text;
}

std::string json_of(const Comparison& comparison, bool is_clean) {
  Json differences = Json::array();
  for (const auto& [shard, one, other, offset] : comparison.differences)
    differences.push_back({{"shard", shard}, {"nodes", {one, other}}, {"offset", offset}});
  Json report{{"clean", is_clean},
              {"nodes", comparison.nodes},
              {"records", comparison.compared},
              {"notOnAllYet", comparison.not_on_all},
              {"differences", differences}};
  if (comparison.is_partial) report["uncomparedShards"] = comparison.uncompared;
  return report.dump() + "\n";
}

}  // namespace

int verify_nodes(const std::vector<std::string>& nodes, bool json) {
  std::vector<Holder> holders;
  std::set<std::uint64_t> named;
  for (const auto& node : nodes.size() == 1 ? all_beside(nodes.front()) : nodes) {
    auto holder = holder_at(node);
    if (!holder) return 1;
    if (!named.insert(holder->node).second)
      return fail(node + " is " + name_of(holder->node) + ", which is listed twice");
    holders.push_back(*std::move(holder));
  }
  if (holders.empty()) return 1;
  Comparison comparison;
  comparison.nodes = holders.size();
  const bool is_one = are_of_one_cluster(holders);
  const bool is_clean = compare(holders, comparison) && comparison.differences.empty() &&
                        comparison.uncompared.empty() && is_one;
  return print_only(json ? json_of(comparison, is_clean) : text_of(comparison, is_clean),
                    is_clean ? 0 : 1);
}

}  // namespace usher::cli

#include "tests/consensus/placement.hpp"

#include <algorithm>
#include <map>
#include <tuple>

#include "tests/consensus/model.hpp"

namespace usher::consensus::sim {
namespace {

class Placer {
 public:
  Placer(const Layout& layout, Domain apart, const NodeSet& lost) : layout_(layout), apart_(apart) {
    for (int node = 1; node <= layout.nodes; ++node)
      if (!lost.contains(node)) candidates_.push_back(node);
  }

  void count(const Holders& holders) {
    for (const int node : holders) ++replicas_[node];
  }

  void fill(Holders& holders, std::size_t group, std::size_t wanted) {
    while (holders.size() < std::min(wanted, candidates_.size())) {
      const int best = *std::min_element(candidates_.begin(), candidates_.end(), [&](int a, int b) {
        return rank(a, holders, group) < rank(b, holders, group);
      });
      holders.push_back(best);
      ++replicas_[best];
    }
  }

 private:
  using Rank = std::tuple<int, int, int, int, u64>;

  [[nodiscard]] int neighbours(Domain domain, int node, const Holders& holders) const {
    if (domain > apart_) return 0;
    return static_cast<int>(std::count_if(holders.begin(), holders.end(), [&](int holder) {
      return layout_.number_of(domain, holder) == layout_.number_of(domain, node);
    }));
  }

  // Ties are broken by a hash. By number, the same few nodes would share all their groups, and
  // those few would inherit every lead and send every copy when one of them is lost.
  Rank rank(int node, const Holders& holders, std::size_t group) {
    return {neighbours(Domain::node, node, holders), neighbours(Domain::region, node, holders),
            neighbours(Domain::rack, node, holders), replicas_[node],
            mix(mix(0, group), mix(0, static_cast<u64>(node)))};
  }

  Layout layout_;
  Domain apart_;
  std::vector<int> candidates_;
  std::map<int, int> replicas_;  // by node
};

void spread_leads(Placement& placement) {
  std::map<int, int> leads;
  for (Holders& holders : placement) {
    const auto fewest = std::min_element(holders.begin(), holders.end(),
                                         [&](int a, int b) { return leads[a] < leads[b]; });
    std::iter_swap(holders.begin(), fewest);
    ++leads[holders.front()];
  }
}

}  // namespace

int Layout::number_of(Domain domain, int node) const {
  if (domain == Domain::node) return node - 1;
  const int rack = (node - 1) % racks;
  return domain == Domain::rack ? rack : rack % regions;
}

NodeSet Layout::around(Domain domain, int node) const {
  NodeSet all;
  for (int other = 1; other <= nodes; ++other)
    if (number_of(domain, other) == number_of(domain, node)) all.insert(other);
  return all;
}

Placement place(const Layout& layout, Domain apart, std::size_t groups, std::size_t replicas) {
  Placer placer{layout, apart, {}};
  Placement placement(groups);
  for (std::size_t group = 0; group < groups; ++group)
    placer.fill(placement[group], group, replicas);
  spread_leads(placement);
  return placement;
}

Placement without(const NodeSet& lost, const Layout& layout, Domain apart, Placement placement) {
  Placer placer{layout, apart, lost};
  for (const Holders& holders : placement) placer.count(holders);
  for (std::size_t group = 0; group < placement.size(); ++group) {
    Holders& holders = placement[group];
    if (!keeps_majority(holders, lost)) continue;
    const std::size_t wanted = holders.size();
    std::erase_if(holders, [&](int node) { return lost.contains(node); });
    placer.fill(holders, group, wanted);
  }
  return placement;
}

bool keeps_majority(const Holders& holders, const NodeSet& lost) {
  const auto left =
      std::count_if(holders.begin(), holders.end(), [&](int node) { return !lost.contains(node); });
  return 2 * static_cast<std::size_t>(left) > holders.size();
}

std::size_t at_risk(const Placement& placement, const Layout& layout, Domain domain) {
  const auto is_at_risk = [&](const Holders& holders) {
    return std::any_of(holders.begin(), holders.end(), [&](int node) {
      return !keeps_majority(holders, layout.around(domain, node));
    });
  };
  return static_cast<std::size_t>(std::count_if(placement.begin(), placement.end(), is_at_risk));
}

}  // namespace usher::consensus::sim

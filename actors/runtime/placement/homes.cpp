#include "actors/runtime/placement/homes.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "base/invariant.hpp"

namespace usher {
namespace {

// In looks. A node whose program knows no such words leads its share, and so do all then.
constexpr unsigned silence_max = 5;
// For so long one node could do it all before it does: each change moves most leads.
constexpr unsigned calm_min = 60;
// A node that starts or ends is heard by one a moment before another, and that is told a second
// later.
constexpr unsigned missed_min = 4;
// So long it is unfit behind that: a link that comes and goes must not take the leads along. But an
// operator who moves a lead to it waits for that, too.
constexpr unsigned doubt_min = 20;

std::uint16_t bit_of(NodeNumber node) { return static_cast<std::uint16_t>(1u << (node - 1u)); }

using Hands = std::map<NodeNumber, std::vector<ShardNumber>>;

bool has_less(const Hands::value_type& one, const Hands::value_type& other) {
  return one.second.size() < other.second.size();
}

void take_a_share(Hands& hands, NodeNumber place) {
  auto& own = hands[place];
  for (;;) {
    auto& fullest = std::max_element(hands.begin(), hands.end(), has_less)->second;
    if (fullest.size() <= own.size() + 1) return;
    own.push_back(fullest.back());
    fullest.pop_back();
  }
}

}  // namespace

std::vector<NodeNumber> deal_shares(ShardNumber shard_count, NodeNumber founders,
                                    const std::vector<NodeNumber>& nodes) {
  INVARIANT(founders > 0 && !nodes.empty());
  Hands hands;
  for (NodeNumber place = 1; place <= founders; ++place) hands.try_emplace(place);
  for (ShardNumber shard = 0; shard < shard_count; ++shard)
    hands[static_cast<NodeNumber>(shard % founders + 1)].push_back(shard);
  for (auto place = founders; place < nodes.back();) take_a_share(hands, ++place);

  Hands leading;
  for (const NodeNumber node : nodes) leading.insert(hands.extract(node));
  for (const auto& [place, left] : hands)
    for (const ShardNumber shard : left)
      std::min_element(leading.begin(), leading.end(), has_less)->second.push_back(shard);

  std::vector<NodeNumber> shares(shard_count);
  for (const auto& [node, hand] : leading)
    for (const ShardNumber shard : hand) shares[shard] = node;
  return shares;
}

Homes::Homes(const HomeOptions& options)
    : options_(options),
      nodes_{options.self},
      shares_(options.shard_count, options.self),
      known_(nodes_max + std::size_t{1}),
      missed_for_(known_.size()),
      first_(options.self),
      are_spread_(options.spread_at == 0) {}

void Homes::know(std::vector<NodeNumber> nodes) {
  nodes_ = std::move(nodes);
  deal();
  choose_first();
}

void Homes::place(ReplicaMap targets) {
  targets_ = std::move(targets);
  deal();
}

void Homes::deal() {
  ReplicaSet eligible;
  for (const NodeNumber node : nodes_) eligible.set(node);
  is_partial_ =
      std::ranges::any_of(targets_, [&](ReplicaSet target) { return (eligible & ~target).any(); });
  shares_ = is_partial_ ? copyset_leaders(targets_, eligible)
                        : deal_shares(options_.shard_count, options_.founders, nodes_);
}

void Homes::hear(NodeNumber node, const HomeWord& word) {
  known_[node] = {false, word, known_[node].hears};
  choose_first();
  if (node == first_) decide();
}

void Homes::lose(NodeNumber node) {
  known_[node] = {true, std::nullopt};
  choose_first();
}

HomeWord Homes::look(std::uint8_t busy, bool is_fit) {
  count_missed();
  if (unfit_for_ > 0) --unfit_for_;
  if (missed() != 0) unfit_for_ = doubt_min;
  is_fit = is_fit && unfit_for_ == 0;
  known_[options_.self] = {false, HomeWord{busy, is_fit, are_spread_}};
  choose_first();
  ++looks_;
  decide();
  return {busy, is_fit, are_spread_};
}

HeardWord Homes::heard() const {
  HeardWord word;
  for (NodeNumber node = 1; node <= nodes_max; ++node)
    if (known_[node].word) word.nodes |= bit_of(node);
  return word;
}

void Homes::count_missed() {
  std::uint16_t of_others = 0;
  for (const Node& known : known_) of_others |= known.hears.nodes;
  const int missing = of_others & ~heard().nodes & ~bit_of(options_.self);
  for (NodeNumber node = 1; node <= nodes_max; ++node) {
    unsigned& looks = missed_for_[node];
    if ((missing & bit_of(node)) != 0)
      looks = std::min(looks + 1, missed_min);
    else if (looks > 0)
      --looks;
  }
}

NodeNumber Homes::missed() const {
  for (NodeNumber node = 1; node <= nodes_max; ++node)
    if (missed_for_[node] == missed_min) return node;
  return 0;
}

NodeNumber Homes::of(ShardNumber shard) const {
  if (const auto moved = wanted_.moved.find(shard); moved != wanted_.moved.end()) {
    const NodeNumber node = moved->second;
    if (std::binary_search(nodes_.begin(), nodes_.end(), node) && can_lead(node) &&
        holds(node, shard))
      return node;
  }
  if (!are_spread()) return first_;
  const NodeNumber owner = shares_[shard];
  return can_lead(owner) ? owner : stand_in_for(owner, shard);
}

// The others share its shards. Each shard tries them in an order of its own, which does not depend
// on who can lead: so nodes that see that differently pass a lead on, and never back.
NodeNumber Homes::stand_in_for(NodeNumber owner, ShardNumber shard) const {
  std::vector<NodeNumber> others = nodes_;
  std::erase_if(others, [&](NodeNumber node) { return node == owner || !holds(node, shard); });
  const auto turn =
      static_cast<std::size_t>(std::count(shares_.begin(), shares_.begin() + shard, owner));
  for (std::size_t i = 0; i < others.size(); ++i)
    if (const NodeNumber node = others[(turn + i) % others.size()]; can_lead(node)) return node;
  return owner;
}

bool Homes::can_lead(NodeNumber node) const {
  const Node& known = known_[node];
  return !known.is_away && (!known.word || known.word->is_fit);
}

void Homes::choose_first() {
  const auto first = std::find_if(nodes_.begin(), nodes_.end(),
                                  [this](NodeNumber node) { return can_lead(node); });
  const NodeNumber now = first == nodes_.end() ? nodes_.front() : *first;
  if (std::exchange(first_, now) != now) looks_ = 0;
}

unsigned Homes::busy_together() const {
  unsigned all = 0;
  for (const NodeNumber node : nodes_)
    if (known_[node].word) all += known_[node].word->busy;
  return all;
}

void Homes::decide() {
  if (first_ != options_.self) {
    const auto& word = known_[first_].word;
    are_spread_ = word ? word->are_spread : are_spread_ || looks_ > silence_max;
  } else if (!are_spread_) {
    are_spread_ = known_[options_.self].word->busy >= options_.spread_at;
  } else {
    // One that does the work of all has less of it.
    if (2 * busy_together() >= options_.spread_at) looks_ = 0;
    are_spread_ = looks_ < calm_min;
  }
}

}  // namespace usher

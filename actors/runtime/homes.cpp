#include "actors/runtime/homes.hpp"

#include <algorithm>
#include <utility>

namespace usher {
namespace {

// In looks. A node whose program knows no such words leads its share, and so do all then.
constexpr unsigned silence_max = 5;
// For so long one node could do it all before it does: each change moves most leads.
constexpr unsigned calm_min = 60;

}  // namespace

Homes::Homes(NodeNumber self, std::uint8_t spread_at)
    : self_(self),
      spread_at_(spread_at),
      nodes_{self},
      known_(nodes_max + std::size_t{1}),
      first_(self),
      are_spread_(spread_at == 0) {}

void Homes::know(std::vector<NodeNumber> nodes) {
  nodes_ = std::move(nodes);
  choose_first();
}

void Homes::hear(NodeNumber node, const HomeWord& word) {
  known_[node] = {false, word};
  choose_first();
  if (node == first_) decide();
}

void Homes::lose(NodeNumber node) {
  known_[node] = {true, std::nullopt};
  choose_first();
}

HomeWord Homes::look(std::uint8_t busy, bool is_fit) {
  known_[self_] = {false, HomeWord{busy, is_fit, are_spread_}};
  choose_first();
  ++looks_;
  decide();
  return {busy, is_fit, are_spread_};
}

NodeNumber Homes::of(ShardNumber shard) const {
  if (const auto moved = wanted_.moved.find(shard); moved != wanted_.moved.end()) {
    const NodeNumber node = moved->second;
    if (std::binary_search(nodes_.begin(), nodes_.end(), node) && can_lead(node)) return node;
  }
  return are_spread_ || wanted_.are_spread ? nodes_[shard % nodes_.size()] : first_;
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
  if (first_ != self_) {
    const auto& word = known_[first_].word;
    are_spread_ = word ? word->are_spread : are_spread_ || looks_ > silence_max;
  } else if (!are_spread_) {
    are_spread_ = known_[self_].word->busy >= spread_at_;
  } else {
    // One that does the work of all has less of it.
    if (2 * busy_together() >= spread_at_) looks_ = 0;
    are_spread_ = looks_ < calm_min;
  }
}

}  // namespace usher

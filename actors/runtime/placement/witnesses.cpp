#include "actors/runtime/placement/witnesses.hpp"

#include <algorithm>
#include <format>

#include "actors/runtime/roles.hpp"

namespace usher {
namespace {

// Ticks between two greetings.
constexpr std::uint64_t greet_interval = 20;

std::string text_of(const StorePlace& place) {
  return std::format("record {} of start {}", place.record, place.start);
}

}  // namespace

void StorePast::begin(std::uint64_t id, RedoNumber last) {
  starts.push_back({starts.empty() ? 1 : starts.back().start + 1, id, last});
}

bool StorePast::has(const StorePlace& place, RedoNumber last) const {
  if (starts.empty() || place.start < starts.front().start) return true;
  const std::size_t at = place.start - starts.front().start;
  if (at >= starts.size() || starts[at].id != place.id) return false;
  return place.record <= (at + 1 < starts.size() ? starts[at + 1].record : last);
}

Witnesses::Witnesses(const WitnessOptions& options)
    : options_(options), is_known_(nodes_max), figures_(nodes_max) {
  for (NodeNumber node = 1; node <= nodes_max; ++node)
    seen_.push_back({node, node <= options.nodes ? ReplicaId{node} : 0, {}});
  is_known_[options.self - 1u] = true;
}

void Witnesses::begin(StorePast past) {
  past_ = std::move(past);
  for (const Sighting& sighting : past_.seen)
    if (sighting.node > 0 && sighting.node <= nodes_max) seen_[sighting.node - 1u] = sighting;
  own().place = past_.starts.empty() ? StorePlace{} : past_.starts.back();
}

void Witnesses::know(const std::vector<ReplicaId>& replicas) {
  for (std::size_t i = 0; i < std::min(replicas.size(), seen_.size()); ++i) {
    if (seen_[i].replica == replicas[i]) continue;
    seen_[i] = {seen_[i].node, replicas[i], i + 1 == options_.self ? place() : StorePlace{}};
    is_known_[i] = i + 1 == options_.self;
    figures_[i] = {};
  }
}

bool Witnesses::are_heard() const {
  return ticks_ >= options_.patience ||
         std::all_of(seen_.begin(), seen_.end(), [&](const Sighting& sighting) {
           return sighting.replica == 0 || knows(sighting.node);
         });
}

void Witnesses::hear(NodeNumber from, const Hello& hello) {
  const Sighting* speaker = nullptr;
  for (const Sighting& sighting : hello.seen) {
    if (sighting.node == 0 || sighting.node > nodes_max || sighting.replica == 0 ||
        sighting.replica != seen(sighting.node).replica)
      continue;
    if (sighting.node == from) speaker = &sighting;
    if (sighting.node != options_.self) {
      if (sighting.node != from || !hello.wants_answer) note(sighting);
    } else if (!past_.has(sighting.place, place().record) && objection_.empty()) {
      objection_ = std::format(
          "this data directory is an old copy: node {} has seen {}, but the directory ends at {}. "
          "Exiting because acknowledged writes are missing: put the current directory back, or "
          "start with an empty one and run `usher cluster replace`",
          from, text_of(sighting.place), text_of(place()));
    }
  }
  if (!speaker || !objection_.empty()) return;
  figures_[from - 1u] = hello.figures;
  if (hello.answers == place().id) is_known_[from - 1u] = true;
  if (hello.wants_answer) greet(from, speaker->place.id);
}

void Witnesses::note(NodeNumber from, const StorePlace& place) {
  note({from, seen(from).replica, place});
}

void Witnesses::note(const Sighting& sighting) {
  StorePlace& known = seen_[sighting.node - 1u].place;
  const StorePlace& place = sighting.place;
  if (std::pair{place.start, place.record} <= std::pair{known.start, known.record}) return;
  is_new_ = true;
  is_urgent_ = is_urgent_ || place.start != known.start;
  known = place;
}

void Witnesses::greet(NodeNumber node, std::uint64_t answers) {
  Hello hello{!knows(node), answers, seen_, figures_[options_.self - 1u]};
  // Others must not take an old copy for the newest because those who saw more have not answered
  // yet: the right directory would be refused for ever. So until then it says which start it is,
  // and no place.
  if (!are_heard()) hello.seen[options_.self - 1u].place = {.id = place().id};
  std::erase_if(hello.seen, [](const Sighting& sighting) { return sighting.replica == 0; });
  letters_.push_back({node, std::move(hello)});
}

void Witnesses::tick() {
  const bool is_due = ticks_ % greet_interval == 0;
  const bool is_start = !are_heard();
  ++ticks_;
  for (NodeNumber node = 1; node <= nodes_max; ++node)
    if (node != options_.self && is_there(node) && (is_due || (is_start && !knows(node))))
      greet(node);
}

std::optional<StorePast> Witnesses::take_past() {
  if (!is_new_ || (!is_urgent_ && ticks_ - kept_ < options_.keep_interval)) return std::nullopt;
  is_new_ = is_urgent_ = false;
  kept_ = ticks_;
  // Not by starts that hear nobody, of which there may be any number: they have proved nothing.
  auto& starts = past_.starts;
  if (starts.size() > StorePast::starts_max && are_heard() && objection_.empty())
    starts.erase(starts.begin(), starts.end() - StorePast::starts_max);
  past_.seen.clear();
  for (const Sighting& sighting : seen_)
    if (sighting.node != options_.self && sighting.place.start != 0) past_.seen.push_back(sighting);
  return past_;
}

}  // namespace usher

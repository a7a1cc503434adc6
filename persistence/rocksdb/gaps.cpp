#include "persistence/rocksdb/gaps.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "persistence/key_layout.hpp"

namespace usher {

void KeyRanges::add(std::string lower, std::string upper) {
  if (lower >= upper) return;
  if (const auto beginning = beginning_before(lower)) lower = std::string{*beginning};
  if (const auto end = end_behind(upper)) upper = std::string{*end};
  ranges_.erase(ranges_.lower_bound(lower), ranges_.lower_bound(upper));
  ranges_.emplace(std::move(lower), std::move(upper));
}

void KeyRanges::remove(std::string_view key) {
  if (!end_behind(key)) return;
  auto cut = ranges_.extract(std::prev(ranges_.upper_bound(key)));
  add(std::move(cut.key()), std::string{key});
  add(keys::successor(key), std::move(cut.mapped()));
}

std::optional<std::string_view> KeyRanges::end_behind(std::string_view key) const {
  const auto next = ranges_.upper_bound(key);
  if (next == ranges_.begin() || std::prev(next)->second <= key) return std::nullopt;
  return std::prev(next)->second;
}

std::optional<std::string_view> KeyRanges::beginning_before(std::string_view key) const {
  const auto next = ranges_.lower_bound(key);
  if (next == ranges_.begin() || std::prev(next)->second < key) return std::nullopt;
  return std::prev(next)->first;
}

std::shared_ptr<const Gaps::AtMoment> Gaps::now() {
  const auto moment = std::make_shared<AtMoment>();
  const std::lock_guard lock{mutex_};
  moment->known_ = known_;
  std::erase_if(moments_, [](const auto& each) { return each.expired(); });
  moments_.push_back(moment);
  return moment;
}

// A row in front of a gap that goes joins it to what is before: else the next scan would begin
// outside of it, and walk through all of it.
void Gaps::written(std::span<const RedoChange> changes) {
  const std::lock_guard lock{mutex_};
  note_puts(changes);
  if (known_->size() == 0) return;
  std::optional<KeyRanges> changed;
  for (const auto& [family, key, value] : changes) {
    if (family != Family::views) continue;
    const KeyRanges& known = changed ? *changed : *known_;
    const bool matters =
        value ? known.end_behind(key).has_value()
              : known.end_behind(keys::successor(key)) || known.beginning_before(key);
    if (!matters) continue;
    if (!changed) changed = known;
    if (value)
      changed->remove(key);
    else
      changed->add(std::string{key}, keys::successor(key));
  }
  if (changed) replace_known(*std::move(changed));
}

void Gaps::note_puts(std::span<const RedoChange> changes) {
  for (const auto& each : moments_) {
    const auto moment = each.lock();
    if (!moment || !moment->put_since_) continue;
    for (const auto& [family, key, value] : changes)
      if (family == Family::views && value) moment->put_since_->emplace_back(key);
    if (moment->put_since_->size() > puts_max) moment->put_since_.reset();
  }
}

void Gaps::learn(const AtMoment& moment, std::string lower, std::string upper) {
  const std::lock_guard lock{mutex_};
  if (!moment.put_since_) return;
  KeyRanges known = *known_;
  known.add(std::move(lower), std::move(upper));
  for (const std::string& key : *moment.put_since_) known.remove(key);
  replace_known(std::move(known));
}

void Gaps::replace_known(KeyRanges known) {
  known_ =
      std::make_shared<const KeyRanges>(known.size() > gaps_max ? KeyRanges{} : std::move(known));
}

}  // namespace usher

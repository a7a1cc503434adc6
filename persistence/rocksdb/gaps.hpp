// Ranges of keys in which there is no row, so that scans jump over the deletions in them. In a rush
// the first rows of a list go faster than the sweeper (sweeper.hpp) can remove what is left of
// them, and each who asks for the first page would walk over thousands.
//
// Whoever has walked over many tells the others. It is in memory only, and may be forgotten at any
// time; but what it says is so: a gap that is handed out for a moment has no row at that moment.
#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "persistence/wal/redo.hpp"

namespace usher {

// Ranges of keys, each from one that is in it to the first that is not. None touches another.
class KeyRanges {
 public:
  void add(std::string lower, std::string upper);
  void remove(std::string_view key);
  // Of the range that has the key; nullopt: none has.
  [[nodiscard]] std::optional<std::string_view> end_behind(std::string_view key) const;
  // Of the range that has what is just in front of the key; likewise.
  [[nodiscard]] std::optional<std::string_view> beginning_before(std::string_view key) const;
  [[nodiscard]] std::size_t size() const { return ranges_.size(); }

 private:
  std::map<std::string, std::string, std::less<>> ranges_;
};

// Of Family::views. Any thread.
class Gaps {
 public:
  static constexpr std::size_t gaps_max = 256;  // past it all are forgotten, and found again
  static constexpr std::size_t puts_max =
      16'384;  // since a moment: past it nothing is learnt of it

  class AtMoment {
   public:
    [[nodiscard]] const KeyRanges& known() const { return *known_; }

   private:
    friend Gaps;
    std::shared_ptr<const KeyRanges> known_;
    std::optional<std::vector<std::string>> put_since_{std::in_place};  // nullopt: too many
  };

  // These two take turns: no rows are written between a moment and now(), and written() hears of
  // those that were, each key once, before the next moment.
  [[nodiscard]] std::shared_ptr<const AtMoment> now();
  void written(std::span<const RedoChange> changes);

  // At that moment there was no row from `lower` up to, but without, `upper`.
  void learn(const AtMoment& moment, std::string lower, std::string upper);

 private:
  void note_puts(std::span<const RedoChange> changes);
  void replace_known(KeyRanges known);

  std::mutex mutex_;  // guards these two, and what was put since each moment
  std::shared_ptr<const KeyRanges> known_ = std::make_shared<const KeyRanges>();
  std::vector<std::weak_ptr<AtMoment>> moments_;
};

}  // namespace usher

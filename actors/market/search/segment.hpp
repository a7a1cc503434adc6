// A bit-sliced signature index over a bounded number of titles. Slice b is the bitmap of the
// entries whose signature has bit b, so intersecting the slices of a query gives its candidates.
// Sorted arrays of entry numbers let a query with many candidates stop after one page. Pure.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string_view>
#include <vector>

#include "actors/market/search/collector.hpp"

namespace usher::search {

class Segment {
 public:
  // Bounds the cost of inserting into the sorted arrays. With 255 words each, narrow slices just
  // fit an allocation of 1 MiB.
  static constexpr std::size_t entries_max = 255 * 64;

  explicit Segment(Width width) : width_(width), slice_sizes_(bit_count(width)) {}

  [[nodiscard]] Width width() const { return width_; }
  [[nodiscard]] std::size_t size() const { return sorted_[0].size(); }
  [[nodiscard]] std::size_t bytes() const;

  // The segment must have room, and no entry with this id.
  void add(const SortKey& key, std::string_view folded_title);
  // False: there is no such entry.
  bool erase(std::string_view id);
  void collect(Collector& collector) const;

 private:
  using Number = std::uint16_t;  // an index into entries_
  struct Entry {
    SortKey key;
    std::uint32_t text_offset = 0;
    std::uint32_t text_size = 0;
  };
  struct Candidates;

  [[nodiscard]] std::string_view text_of(const Entry& entry) const;
  [[nodiscard]] std::size_t rank_of(SortBy sort, std::string_view key) const;
  [[nodiscard]] std::span<const Number> range_of(const Collector& collector) const;
  void intersect(const Collector& collector, std::span<const Number> range,
                 Candidates& candidates) const;
  void set_signature(Number number, bool value);
  void grow();
  void compact_texts(std::size_t extra_bytes);

  Width width_;
  std::vector<Entry> entries_;
  std::vector<Number> unused_;
  std::array<std::vector<Number>, all_sorts.size()> sorted_;  // by SortBy; entries in use
  std::vector<char> texts_;
  std::vector<std::uint64_t> slices_;  // bit_count(width_) slices of slice_words_ each
  std::vector<Number> slice_sizes_;    // set bits per slice
  std::size_t slice_words_ = 0;
};

}  // namespace usher::search

#include "actors/market/search/segment.hpp"

#include <algorithm>
#include <bit>
#include <utility>

namespace usher::search {
namespace {

constexpr std::size_t word_bits = 64;
constexpr std::size_t bitmap_words = Segment::entries_max / word_bits;

// Comparing this many titles is cheaper than intersecting slices.
constexpr std::size_t direct_entries_max = 16;
// Reading a candidate's key, usually a cache miss, costs about this many bitmap tests.
constexpr std::size_t tests_per_candidate = 32;
// Up to this size it pays to restrict the intersection to the entries of the range.
constexpr std::size_t masked_entries_max = 2'048;

}  // namespace

struct Segment::Candidates {
  std::array<std::uint64_t, bitmap_words> bitmap{};
  std::array<std::uint16_t, bitmap_words> nonzero{};  // indexes into the bitmap
  std::size_t nonzero_count = 0;

  void insert(Number number) {
    bitmap[number / word_bits] |= std::uint64_t{1} << (number % word_bits);
  }
  [[nodiscard]] bool contains(Number number) const {
    return (bitmap[number / word_bits] >> (number % word_bits) & 1U) != 0;
  }
  [[nodiscard]] bool has_more_than(std::size_t limit) const {
    std::size_t count = 0;
    for (std::size_t i = 0; i < nonzero_count && count <= limit; ++i)
      count += static_cast<std::size_t>(std::popcount(bitmap[nonzero[i]]));
    return count > limit;
  }
  template <class Visit>
  void for_each(Visit visit) const {
    for (std::size_t i = 0; i < nonzero_count; ++i)
      for (std::uint64_t word = bitmap[nonzero[i]]; word != 0; word &= word - 1)
        visit(nonzero[i] * word_bits + static_cast<std::size_t>(std::countr_zero(word)));
  }
};

std::size_t Segment::bytes() const {
  const std::size_t numbers =
      unused_.capacity() + sorted_.size() * sorted_[0].capacity() + slice_sizes_.capacity();
  return sizeof(Segment) + entries_.capacity() * sizeof(Entry) + numbers * sizeof(Number) +
         texts_.capacity() + slices_.capacity() * sizeof(std::uint64_t);
}

std::string_view Segment::text_of(const Entry& entry) const {
  return {texts_.data() + entry.text_offset, entry.text_size};
}

// The number of entries with a smaller key.
std::size_t Segment::rank_of(SortBy sort, std::string_view key) const {
  const auto& sorted = sorted_[static_cast<std::size_t>(sort)];
  const auto is_less = [&](Number number) { return entries_[number].key.by(sort) < key; };
  // New tickets and first pages are at the ends.
  if (sorted.empty() || is_less(sorted.back())) return sorted.size();
  if (!is_less(sorted.front())) return 0;
  return static_cast<std::size_t>(std::partition_point(sorted.begin(), sorted.end(), is_less) -
                                  sorted.begin());
}

// ---- updates

void Segment::add(const SortKey& key, std::string_view folded_title) {
  INVARIANT(size() < entries_max);
  if (texts_.size() + folded_title.size() > texts_.capacity()) compact_texts(folded_title.size());
  if (unused_.empty()) {
    if (entries_.size() == slice_words_ * word_bits) grow();
    unused_.push_back(static_cast<Number>(entries_.size()));
    entries_.emplace_back();
  }
  // Nothing allocates from here on, so std::bad_alloc cannot leave half an entry.
  const Number number = unused_.back();
  unused_.pop_back();
  entries_[number] = {key, static_cast<std::uint32_t>(texts_.size()),
                      static_cast<std::uint32_t>(folded_title.size())};
  texts_.insert(texts_.end(), folded_title.begin(), folded_title.end());
  set_signature(number, true);
  for (const SortBy sort : all_sorts) {
    auto& sorted = sorted_[static_cast<std::size_t>(sort)];
    const auto rank = static_cast<std::ptrdiff_t>(rank_of(sort, key.by(sort)));
    sorted.insert(sorted.begin() + rank, number);
  }
}

bool Segment::erase(std::string_view id) {
  const auto& by_id = sorted_[static_cast<std::size_t>(SortBy::id)];
  const std::size_t found = rank_of(SortBy::id, id);
  if (found == by_id.size() || entries_[by_id[found]].key.by(SortBy::id) != id) return false;
  const Number number = by_id[found];
  unused_.push_back(number);
  for (const SortBy sort : all_sorts) {
    auto& sorted = sorted_[static_cast<std::size_t>(sort)];
    const auto rank = static_cast<std::ptrdiff_t>(rank_of(sort, entries_[number].key.by(sort)));
    sorted.erase(sorted.begin() + rank);
  }
  set_signature(number, false);
  entries_[number] = {};
  return true;
}

void Segment::set_signature(Number number, bool value) {
  const std::uint64_t mask = std::uint64_t{1} << (number % word_bits);
  for_each_signature_bit(text_of(entries_[number]), width_, [&](std::uint32_t bit) {
    std::uint64_t& word = slices_[bit * slice_words_ + number / word_bits];
    const int change = int{value} - int{(word & mask) != 0};
    slice_sizes_[bit] = static_cast<Number>(slice_sizes_[bit] + change);
    word = value ? word | mask : word & ~mask;
  });
}

// Grows by a quarter, since unused capacity counts against the memory limit.
void Segment::grow() {
  // An odd stride keeps the bits of one entry in different cache sets.
  const std::size_t words = std::min(slice_words_ + slice_words_ / 4 + 1, bitmap_words) | 1U;
  entries_.reserve(words * word_bits);
  for (auto& sorted : sorted_) sorted.reserve(words * word_bits);
  std::vector<std::uint64_t> slices(bit_count(width_) * words);
  for (std::size_t bit = 0; bit < bit_count(width_); ++bit)
    std::copy_n(slices_.data() + bit * slice_words_, slice_words_, slices.data() + bit * words);
  slices_ = std::move(slices);
  slice_words_ = words;
}

// Discards the texts of erased entries and makes room for more.
void Segment::compact_texts(std::size_t extra_bytes) {
  std::size_t needed = extra_bytes;
  for (const Entry& entry : entries_) needed += entry.text_size;
  std::vector<char> texts;
  texts.reserve(needed + needed / 8 + entries_.size());
  for (Entry& entry : entries_) {
    const std::string_view text = text_of(entry);
    entry.text_offset = static_cast<std::uint32_t>(texts.size());
    texts.insert(texts.end(), text.begin(), text.end());
  }
  texts_ = std::move(texts);
}

// ---- queries

// The entries between the cursor and the cutoff, in ascending order.
std::span<const Segment::Number> Segment::range_of(const Collector& collector) const {
  const Window& window = collector.window();
  std::optional<std::string_view> lower, upper = collector.cutoff();
  if (window.after) lower = *window.after;
  if (window.is_descending) std::swap(lower, upper);
  const std::size_t begin = lower ? rank_of(window.sort, *lower) : 0;
  const std::size_t end = upper ? rank_of(window.sort, *upper) : size();
  return {sorted_[static_cast<std::size_t>(window.sort)].data() + begin, end - begin};
}

// Takes the smallest slices first, and reads only the words that still hold candidates.
void Segment::intersect(const Collector& collector, std::span<const Number> range,
                        Candidates& candidates) const {
  std::vector<std::uint32_t> bits = collector.bits(width_);
  std::sort(bits.begin(), bits.end(),
            [&](std::uint32_t a, std::uint32_t b) { return slice_sizes_[a] < slice_sizes_[b]; });
  if (slice_sizes_[bits.front()] == 0) return;

  const std::size_t words = std::min(slice_words_, bitmap_words);
  if (range.size() > masked_entries_max)
    std::fill_n(candidates.bitmap.begin(), words, ~std::uint64_t{0});
  else
    for (const Number number : range) candidates.insert(number);
  std::size_t count = 0;
  for (std::size_t word = 0; word < words; ++word) {
    candidates.nonzero[count] = static_cast<std::uint16_t>(word);
    count += static_cast<std::size_t>(candidates.bitmap[word] != 0);
  }
  for (const std::uint32_t bit : bits) {
    const std::uint64_t* slice = slices_.data() + bit * slice_words_;
    std::size_t kept = 0;
    for (std::size_t i = 0; i < count; ++i) {
      const std::uint16_t word = candidates.nonzero[i];
      candidates.nonzero[kept] = word;
      kept += static_cast<std::size_t>((candidates.bitmap[word] &= slice[word]) != 0);
    }
    count = kept;
    if (count == 0 || slice_sizes_[bit] == size()) break;  // the rest would remove nothing
  }
  candidates.nonzero_count = count;
}

void Segment::collect(Collector& collector) const {
  const std::span<const Number> range = range_of(collector);
  const auto offer = [&](std::size_t number) {
    return collector.offer(entries_[number].key, text_of(entries_[number]));
  };
  const auto walk_range = [&](auto is_candidate) {
    const bool is_descending = collector.window().is_descending;
    for (std::size_t i = 0; i < range.size(); ++i) {
      const Number number = range[is_descending ? range.size() - 1 - i : i];
      if (is_candidate(number) && !offer(number)) return;
    }
  };
  if (range.size() <= direct_entries_max || collector.bits(width_).empty())
    return walk_range([](Number) { return true; });

  Candidates candidates;
  intersect(collector, range, candidates);
  if (candidates.has_more_than(range.size() / tests_per_candidate))
    return walk_range([&](Number number) { return candidates.contains(number); });
  candidates.for_each(offer);
}

}  // namespace usher::search

#include "persistence/rocksdb/key_filter.hpp"

#include <algorithm>

#include "persistence/key_layout.hpp"
#include "persistence/table_hash.hpp"

namespace usher {
namespace {

// A stream's keys end in the version; who reads it asks for several.
std::string_view filtered_part(Family family, std::string_view key) {
  return family == Family::streams ? keys::without_version(key) : key;
}

std::uint64_t hash_of(Family family, std::string_view key) {
  return hash_within(static_cast<std::uint64_t>(family), key);
}

// A key's bits are in one word of its filter, so in one line of the processor's cache (Putze,
// Sanders, Singler: "Cache-, hash- and space-efficient Bloom filters").
std::uint64_t bits_of(std::uint64_t hash) {
  std::uint64_t bits = 0;
  for (const int from : {28, 34, 40, 46, 52, 58}) bits |= std::uint64_t{1} << (hash >> from) % 64;
  return bits;
}

}  // namespace

void KeyFilter::add(Family family, std::string_view key) {
  newest_.push_back(hash_of(family, filtered_part(family, key)));
}

bool KeyFilter::may_have(Family family, std::string_view key) {
  for (const std::uint64_t hash : newest_) {
    words_[hash % words] |= bits_of(hash);
    is_empty_ = false;
  }
  newest_.clear();
  if (is_empty_) return false;
  const std::uint64_t hash = hash_of(family, filtered_part(family, key));
  return (words_[hash % words] & bits_of(hash)) == bits_of(hash);
}

void KeyFilter::clear() {
  newest_.clear();
  if (!is_empty_) std::fill(words_.begin(), words_.end(), 0);
  is_empty_ = true;
}

}  // namespace usher

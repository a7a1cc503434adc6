// A Bloom filter of keys. All versions of a stream count as one key. Its bits are set on the first
// query, so a node that never asks pays little. One thread at a time.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>
#include <vector>

#include "persistence/store.hpp"

namespace usher {

class KeyFilter {
 public:
  void add(Family family, std::string_view key);
  [[nodiscard]] bool may_have(Family family, std::string_view key);
  void clear();

 private:
  static constexpr std::size_t words = 1 << 14;
  std::vector<std::uint64_t> words_ = std::vector<std::uint64_t>(words);
  bool is_empty_ = true;               // these are
  std::vector<std::uint64_t> newest_;  // hashes that are not in them
};

}  // namespace usher

// The picture of a show. Its files are in one event, because every commit stores the whole state.
// The dates of a production, and copies of a show, refer to that same event.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

#include "actors/market/domain/ids.hpp"

namespace usher {

// Two JPEG files, upright and without metadata.
struct PictureFiles {
  static constexpr std::size_t file_bytes_max = std::size_t{384} * 1024;

  std::string large;
  std::string small;
  bool operator==(const PictureFiles&) const = default;
  [[nodiscard]] std::size_t bytes() const { return large.size() + small.size(); }
};

struct StoredPicture {
  std::string digest;  // of the files, in hex
  ShowId owner;        // of the stream that has them
  bool is_in_production = false;
  std::uint64_t version = 0;  // of their event
  bool operator==(const StoredPicture&) const = default;
};

}  // namespace usher

// What the data of stopped nodes says about how the shop keeps its books.
#pragma once

#include <optional>
#include <span>
#include <string>

#include "persistence/journal.hpp"

namespace usher::cli {

struct StoredBooks {
  bool is_venue = false;
  std::string time_zone = "UTC";
};

// `journals` has one for each shard. nullopt if they cannot be read.
[[nodiscard]] std::optional<StoredBooks> read_stored_books(
    std::span<const Journal* const> journals);

}  // namespace usher::cli

// Bugs of the slot transaction that can be switched on. Each changes the messages between the
// product's actors, so neither the product nor the checks know about it.
#pragma once

#include <array>
#include <string_view>

// The workbook lists the names below on machines without CAF's headers.
namespace caf {
class mailbox_element;
}

namespace usher::explore::slot {

enum class Mutation : int {
  none,
  skip_locks,          // the shard grants a lock request without locking anything
  keep_locks,          // the shard never unlocks
  tear_append,         // an append of several streams keeps only its first one
  forget_restriction,  // a refund is recorded in the order, but not in its tickets
};
inline constexpr std::array<std::string_view, 5> mutation_names = {
    "none", "skip_locks", "keep_locks", "tear_append", "forget_restriction"};

// It may see a waiting message several times.
void mutate(Mutation mutation, caf::mailbox_element& message);

}  // namespace usher::explore::slot

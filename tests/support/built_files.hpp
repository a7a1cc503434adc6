// The programs and libraries that tests start or load. Only one object contains their paths, so a
// compiler cache can share all other objects between clones.
#pragma once

#include <string>
#include <string_view>

namespace usher::testing::built {

// usher, usher-blog or usher_next: the one beside USHER_BIN, or else the one in the build folder.
[[nodiscard]] std::string server(std::string_view name);

extern const char* const nats_bridge;
extern const char* const integration_tests;

extern const char* const raft;
extern const char* const raft_for_simulations;
extern const char* const raft_with_mutants;

// For LD_PRELOAD.
extern const char* const faulty_io;
extern const char* const other_clock;

}  // namespace usher::testing::built

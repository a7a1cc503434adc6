#include "tests/support/built_files.hpp"

#include <cstdlib>
#include <filesystem>

namespace usher::testing::built {

std::string server(std::string_view name) {
  const char* tested = std::getenv("USHER_BIN");
  return std::filesystem::path{tested ? tested : USHER_BUILD_DIR "/usher"}.replace_filename(name);
}

const char* const nats_bridge = USHER_BUILD_DIR "/examples/nats/usher-nats";
const char* const integration_tests = USHER_BUILD_DIR "/tests/integration/integration_tests";

const char* const raft = USHER_BUILD_DIR "/libusher_raft.so";
const char* const raft_for_simulations = USHER_BUILD_DIR "/libusher_raft_simulation.so";
const char* const raft_with_mutants = USHER_BUILD_DIR "/libusher_raft_mutants.so";

const char* const faulty_io = USHER_BUILD_DIR "/tests/integration/libusher_faulty_io.so";
const char* const other_clock = USHER_BUILD_DIR "/tests/integration/libusher_other_clock.so";

}  // namespace usher::testing::built

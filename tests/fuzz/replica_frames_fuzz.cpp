// Frames between replicators: any bytes are refused, or parse to a frame that survives a round
// trip.
#include <cstdint>
#include <cstdlib>
#include <string>

#include "actors/runtime/replication/replica_frames.hpp"
#include "tests/fuzz/target.hpp"

namespace replica_frames_fuzz {

int test_one_input(const std::uint8_t* data, std::size_t size) {
  const auto frame = usher::parse_frame({reinterpret_cast<const char*>(data), size});
  if (!frame) return 0;
  const std::string bytes = usher::encode_frame(*frame);
  const auto again = usher::parse_frame(bytes);
  if (!again || usher::encode_frame(*again) != bytes) std::abort();
  return 0;
}

const usher::fuzz::Target registration{"replica_frames", test_one_input};

}  // namespace replica_frames_fuzz

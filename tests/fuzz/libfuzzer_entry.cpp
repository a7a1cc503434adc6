// Passes libFuzzer's inputs to the one target that the program links.
#include "tests/fuzz/target.hpp"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  return usher::fuzz::targets().begin()->second(data, size);
}

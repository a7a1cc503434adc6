// Leader calls and reports of gateway demand. A call is refused or is exactly what the encoder
// writes, and no report stops a node's payments.
#include <chrono>
#include <cstdint>
#include <cstdlib>
#include <string>

#include "actors/market/core/call_codec.hpp"
#include "actors/market/payments/gateway_pacer.hpp"
#include "tests/fuzz/target.hpp"

namespace peer_calls_fuzz {

using namespace usher;

int test_one_input(const std::uint8_t* data, std::size_t size) {
  const std::string bytes{reinterpret_cast<const char*>(data), size};
  if (const auto call = decode_call(bytes); call && encode_call(*call) != bytes) std::abort();

  const GatewayPacer::Instant now{std::chrono::hours{1}};
  GatewayPacer pacer{{25, 100}};
  pacer.hear(bytes, now);
  pacer.note_call(GatewayEndpoint::charges, 1, now);
  if (pacer.ready_at(GatewayEndpoint::charges) > now + std::chrono::seconds{1}) std::abort();
  return 0;
}

const usher::fuzz::Target registration{"peer_calls", test_one_input};

}  // namespace peer_calls_fuzz

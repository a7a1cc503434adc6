// A leader call as it travels in a question to another node.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "actors/market/domain/ids.hpp"

namespace usher {

struct CallFrame {
  std::uint8_t number = 0;
  std::optional<UserId> user;
  DurationMs step_ms = 0;
  std::string arguments;
};

[[nodiscard]] std::string encode_call(const CallFrame& frame);
// nullopt if the question is of another kind, or malformed.
[[nodiscard]] std::optional<CallFrame> decode_call(std::string_view question);

}  // namespace usher

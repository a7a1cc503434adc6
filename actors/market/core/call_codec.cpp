#include "actors/market/core/call_codec.hpp"

#include <algorithm>

#include "actors/runtime/codec/members.hpp"

namespace usher {
namespace {

// Other questions begin with the high byte of a small number.
constexpr std::uint8_t call_marker = 0xff;
constexpr DurationMs call_step_ms_max = 3'600'000;

}  // namespace

std::string encode_call(const CallFrame& frame) {
  ByteWriter out;
  put(out.u8(call_marker).u8(frame.number), frame.user);
  return out.i64(std::clamp<DurationMs>(frame.step_ms, 0, call_step_ms_max))
      .raw(frame.arguments)
      .take();
}

std::optional<CallFrame> decode_call(std::string_view question) {
  ByteReader in{question};
  if (in.u8() != call_marker) return std::nullopt;
  CallFrame frame;
  frame.number = in.u8();
  get(in, frame.user);
  frame.step_ms = in.i64();
  frame.arguments = in.rest();
  if (!in.ok() || frame.step_ms < 0 || frame.step_ms > call_step_ms_max) return std::nullopt;
  return frame;
}

}  // namespace usher

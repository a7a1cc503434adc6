// What the doors of two nodes say to each other, as bytes: an ask, and what became of it
// (docs/decisions/0023). Whoever reads them believes nothing: a frame that is not exactly what the
// writer writes for some value is refused whole.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "actors/runtime/answers.hpp"
#include "base/trace.hpp"

namespace usher {

// An ask that has longer to go is asked with this: a clock that was set must not make it wait on.
inline constexpr DurationMs ask_ms_max = 3'600'000;

struct AskFrame {
  enum class What : std::uint8_t {
    ask = 1,         // `to` an aggregate's stream: a command
    get,             // likewise: its state
    question,        // `to` a slot: of the application's own door, for its door there
    lines,           // `to` the node itself: what its log has of the request in the body
    records,         // likewise: what these records come to there (comparison.hpp)
    news,            // likewise: something that its application should know, and may miss
    query,           // likewise: a read of shards that it holds (query_frames.hpp)
    replica_export,  // likewise: a replica's contents, for backup and force (replica_export.hpp)
  };
  std::uint64_t number = 0;  // of this try: the answer to another one is for nobody
  What what = What::ask;
  DurationMs left_ms = 0;  // until its deadline: the clocks of two nodes have nothing in common
  std::string to;
  std::string body;  // the command, or the question
  std::optional<Version> if_version = {};
  bool is_duty = false;
  std::optional<std::string> until = {};  // Hosted<A>::Wait
  Trace trace = {};                       // of whoever asks; only for who can read it (peers.hpp)
  std::int64_t stamp = 0;                 // 0: none
  bool operator==(const AskFrame&) const = default;
};

// An answer that does not know what it is about: the state is its codec's bytes.
struct Told {
  Version version = 0;
  std::string state;
  bool operator==(const Told&) const = default;
};

struct AnswerFrame {
  std::uint64_t number = 0;
  Answered<Told> answer = {};
  std::int64_t stamp = 0;  // 0: none
};

[[nodiscard]] std::string encode(const AskFrame& frame);
[[nodiscard]] std::optional<AskFrame> parse_ask(std::string_view bytes);
// Also of a frame whose rest this program does not understand, so that it can say so. 0: none.
[[nodiscard]] std::uint64_t number_of_ask(std::string_view bytes);

// Which rejections there are is the application's to know (forwarding.hpp).
[[nodiscard]] std::string encode(const AnswerFrame& frame);
[[nodiscard]] std::optional<AnswerFrame> parse_answer(std::string_view bytes);

[[nodiscard]] std::string name_of_slot(Slot slot);
[[nodiscard]] std::optional<Slot> slot_in(std::string_view name);

}  // namespace usher

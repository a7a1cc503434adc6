// What the door of another node says: asks, answers, and what is in them. Any bytes: they are
// refused, or they are exactly what the writer writes for the value that was read.
#include <cstdint>
#include <cstdlib>
#include <string>

#include "actors/market/core/codec.hpp"
#include "actors/market/core/hosting.hpp"
#include "actors/market/domain/accounts/account.hpp"
#include "actors/market/tickets/question_codec.hpp"
#include "actors/runtime/routing/ask_frames.hpp"
#include "tests/fuzz/target.hpp"

namespace ask_frames_fuzz {

namespace {

using namespace usher;

void demand(bool promise) {
  if (!promise) std::abort();
}

template <class A>
bool check_command(const std::string& bytes) {
  const auto command = decode_command<A>(bytes);
  if (command) demand(encode_command(*command) == bytes);
  return command.has_value();
}

template <class A>
void check_wait(const std::string& bytes) {
  const auto wait = read_all<typename Hosted<A>::Wait>(bytes);
  if (!wait) return;
  ByteWriter again;
  put(again, *wait);
  demand(again.view() == bytes);
}

void check_ask(std::string_view bytes) {
  const auto frame = parse_ask(bytes);
  if (!frame) return;
  demand(encode(*frame) == bytes);
  demand(frame->number == number_of_ask(bytes));
  demand(frame->left_ms >= 0 && frame->left_ms <= ask_ms_max);
  demand(frame->what != AskFrame::What::question || slot_in(frame->to));
  check_command<Ticket>(frame->body);
  check_command<Order>(frame->body);
  check_command<Account>(frame->body);
  check_command<RequestKey>(frame->body);
  if (const auto question = decode_question(frame->body))
    demand(encode_question(*question) == frame->body);
  if (!frame->until) return;
  check_wait<Ticket>(*frame->until);
  check_wait<Order>(*frame->until);
}

void check_answer(std::string_view bytes) {
  const auto frame = parse_answer(bytes);
  if (!frame) return;
  demand(encode(*frame) == bytes);
  if (frame->answer) return;
  const auto& why = frame->answer.error().why;
  if (const auto* failure = std::get_if<Failure>(&why)) demand(*failure <= Failure::unavailable);
}

}  // namespace

int test_one_input(const std::uint8_t* data, std::size_t size) {
  const std::string_view bytes{reinterpret_cast<const char*>(data), size};
  check_ask(bytes);
  check_answer(bytes);
  return 0;
}

const usher::fuzz::Target registration{"ask_frames", test_one_input};

}  // namespace ask_frames_fuzz

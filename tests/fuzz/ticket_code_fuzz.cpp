// Any text: it is refused, or it is a code with one spelling that verifies only if it was signed.
#include <algorithm>
#include <cstdint>
#include <cstdlib>

#include "actors/market/admission/ticket_code.hpp"
#include "base/text.hpp"
#include "tests/fuzz/target.hpp"

namespace ticket_code_fuzz {

int test_one_input(const std::uint8_t* data, std::size_t size) {
  using namespace usher;
  static const SigningKey key = signing_key_from({});
  const std::string_view text{reinterpret_cast<const char*>(data), size};
  if (door_staff_in(text) && !text.starts_with("door_")) std::abort();
  const auto code = TicketCode::parse(text);
  if (!code) return 0;
  const std::string spelled = code->text();
  const std::string_view given = trimmed(text, blanks_and_line_ends);
  if (!std::equal(spelled.begin(), spelled.end(), given.begin(), given.end(),
                  [](char a, char b) { return lower_ascii(a) == lower_ascii(b); }))
    std::abort();
  const bool is_genuine = *code == TicketCode::sign(key, code->ticket, code->id);
  if (code->is_signed_by(key) != is_genuine) std::abort();
  return 0;
}

const usher::fuzz::Target registration{"ticket_code", test_one_input};

}  // namespace ticket_code_fuzz

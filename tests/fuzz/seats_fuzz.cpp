// Files of seats, stored plans and show forms: any bytes give a readable error or a sound result.
#include <cstdint>
#include <cstdlib>
#include <string>

#include "actors/market/shows/local_time.hpp"
#include "actors/market/shows/seating/seat_picker.hpp"
#include "http/front/text.hpp"
#include "http/requests/shows/seat_import.hpp"
#include "http/requests/shows/show_form.hpp"

namespace {

using namespace usher;

void demand(bool condition) {
  if (!condition) std::abort();
}

void check_import(const http::SeatImport& seats) {
  if (!seats) return demand(!seats.error().empty() && http::is_utf8(seats.error()));
  demand(decode_plan(encode_plan(seats->plan)) == seats->plan);
  const SeatPicker picker{seats->plan};
  for (std::size_t i = 0; i < seats->groups.size(); ++i)
    demand(picker.free_in(i) == seats->groups[i].seats);
  for (const auto& seat : seats->plan.seats)
    demand(!seat.label.empty() && http::is_utf8(seat.label) && seat.x >= 0 && seat.y >= 0);
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const std::string bytes{reinterpret_cast<const char*>(data), size};
  if (const auto text = http::decode_seat_file(bytes, "")) {
    const http::ImportRules rules{{}, {}, /*allows_unpriced=*/true};
    check_import(http::import_csv(*text, rules));
    check_import(http::import_pretix(*text, rules));
  }
  if (const auto plan = decode_plan(bytes)) demand(encode_plan(*plan) == bytes);
  if (const auto form = http::read_show_form(bytes, nullptr, {})) {
    const Show::Details& show = form->details;
    const auto again =
        parse_local_time(local_time_text(show.starts_at, show.time_zone), show.time_zone);
    demand(again.value_or(show.starts_at) == show.starts_at);
  }
  return 0;
}

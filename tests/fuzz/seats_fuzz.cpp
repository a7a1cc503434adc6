// Files of seats, stored plans and show forms: any bytes give a readable error or a sound result.
#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <nlohmann/json.hpp>
#include <string>

#include "actors/market/shows/local_time.hpp"
#include "actors/market/shows/seating/plan_changes.hpp"
#include "actors/market/shows/seating/seat_picker.hpp"
#include "actors/market/venues/venue_records.hpp"
#include "http/front/text.hpp"
#include "http/shows/imports/json_tree.hpp"
#include "http/shows/imports/seat_import.hpp"
#include "http/shows/show_form.hpp"
#include "http/venues/sites.hpp"
#include "tests/fuzz/target.hpp"
#include "tests/support/forms.hpp"

namespace seats_fuzz {

namespace {

using namespace usher;

void demand(bool condition) {
  if (!condition) std::abort();
}

void check_import(const http::SeatImport& seats) {
  if (!seats) return demand(!seats.error().english().empty() && is_utf8(seats.error().english()));
  demand(decode_plan(encode_plan(seats->plan)) == seats->plan);
  const SeatPicker picker{seats->plan};
  for (std::size_t i = 0; i < seats->groups.size(); ++i)
    demand(picker.free_in(i) == seats->groups[i].seats);
  for (const auto& seat : seats->plan.seats)
    demand(!seat.label.empty() && is_utf8(seat.label) && seat.x >= 0 && seat.y >= 0);
}

// What the bounded input leaves out must not change whether a text is valid.
void check_json(const std::string& bytes) {
  if (bytes.size() > http::JsonNode::text_bytes_max) return;
  http::TextCursor cursor{bytes};
  const auto tree = http::parse_json_tree(cursor, {}, {});
  if (!tree && tree.error().english().ends_with("nested too deeply")) return;
  demand(tree.has_value() == nlohmann::json::accept(bytes));
}

}  // namespace

int test_one_input(const std::uint8_t* data, std::size_t size) {
  const std::string bytes{reinterpret_cast<const char*>(data), size};
  if (const auto text = http::decode_seat_file(bytes, "")) {
    http::ImportRules rules{{}, {}, /*allows_unpriced=*/true};
    rules.aisles.is_all = size % 2 == 0;
    check_import(http::import_csv(*text, rules));
    check_import(http::import_pretix(*text, rules));
    rules.is_drawn = true;
    auto drawn = http::import_pretix(*text, rules);
    if (drawn) {
      drawn->plan.places = former_places(SeatPlan{}, drawn->plan);
      demand(std::ranges::count(drawn->plan.places, no_seat) == std::ssize(drawn->plan.seats));
      drawn->plan.places.clear();
    }
    check_import(drawn);
  }
  check_json(bytes);
  if (const auto aisles = http::read_aisle_choice(bytes))
    demand(aisles->gaps.size() <= http::AisleChoice::listed_max &&
           std::is_sorted(aisles->gaps.begin(), aisles->gaps.end()));
  if (const auto plan = decode_plan(bytes)) demand(encode_plan(*plan) == bytes);
  if (const auto hall = decode_hall(bytes)) demand(encode_hall(*hall) == bytes);
  if (const auto site = http::origin_of_site(bytes))
    demand(http::origin_of_site(*site) == site && site->find_first_of(" ;,'*\r\n") == site->npos);
  static const auto shape =
      http::takes(http::show_fields, http::production_fields, http::date_fields);
  const test::SentBody sent{bytes, shape};
  if (!sent.document()) return 0;
  if (const auto form = http::read_show_form(sent.body(), nullptr)) {
    const Show::Details& show = form->details;
    const auto again =
        parse_local_time(local_time_text(show.starts_at, show.time_zone), show.time_zone);
    demand(again.value_or(show.starts_at) == show.starts_at);
  }
  if (const auto form = http::read_production_form(sent.body(), nullptr, 0))
    demand(!form->dates.empty() &&
           std::all_of(form->dates.begin(), form->dates.end(),
                       [&](TimeMs start) { return start > 0 && start < form->details.starts_at; }));
  return 0;
}

const usher::fuzz::Target registration{"seats", test_one_input};

}  // namespace seats_fuzz

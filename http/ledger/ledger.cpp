// For the operator: the ledger's balances, lists and entries. /api/admin/ledger
#include <charconv>
#include <format>
#include <utility>

#include "actors/market/ledger/ledger_service.hpp"
#include "http/core/context.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/inputs.hpp"
#include "http/core/paging.hpp"
#include "http/core/problem.hpp"
#include "http/front/json.hpp"
#include "http/invoices/period.hpp"
#include "http/ledger/overview.hpp"

namespace usher::http {
namespace ledger_routes {
namespace {

constexpr std::string_view entries_path = "/api/admin/ledger/entries";
// A page of entries ends with the part that reaches one of these limits.
constexpr std::size_t page_entries = 1'000;
constexpr int page_parts_max = 64;
constexpr std::uint64_t page_records = 16'384;  // most records of the journal have no entry

// GET /api/admin/ledger?timeZone  ->  200 | 400 | 401 | 503
Reply get_ledger(Context& context, const Request& request) {
  const UserId whole_shop;
  const std::string zone = co_await time_zone_for(context, request, whole_shop);
  const auto overview = co_await read_overview(context.call_by(Principal::the_operator()),
                                               /*was_restored=*/context.history() != 0, zone);
  co_return private_json(200, overview_json(overview, context.options.currency()));
}

// GET /api/admin/ledger/{debts,disputes,held,stranded}  ->  200 | 400 | 401 | 410 | 503
Reply get_list(MoneyList list, Context& context, const Request& request, const Paging& paging) {
  const UserId any_payee;
  const auto page =
      co_await page_from(context.market.ledger.orders_in(list, any_payee, paging.wanted));
  const HoldingLimit limit{context.options.holding_limit_ms};
  auto response = private_json(200, money_list_json(list, page.rows, limit, context.market.now(),
                                                    context.options.currency()));
  paging.link(response, request, page.next);
  co_return response;
}

// Where a page of entries begins. In a cursor it is "12-3456".
struct EntryPlace {
  ShardNumber shard = 0;
  Offset from = 0;

  [[nodiscard]] std::string text() const { return std::format("{}-{}", shard, from); }
};

std::optional<EntryPlace> parse_entry_place(const std::string& text) {
  EntryPlace place;
  const char* const end = text.data() + text.size();
  const char* const dash = std::from_chars(text.data(), end, place.shard).ptr;
  if (dash != end) std::from_chars(dash + 1, end, place.from);
  return place.text() == text ? std::optional{place} : std::nullopt;
}

// GET /api/admin/ledger/entries?after&venue  ->  200 | 400 | 401 | 410 | 503
Reply list_entries(Context& context, const Request& request) {
  const ListScope scope{std::string{entries_path}, context.history()};
  const std::string venue{request.query_param("venue").value_or("")};
  if (!venue.empty() && venue != "true" && venue != "false")
    co_return field_error(code::invalid_parameter,
                          phrase("{0} {1}", "venue", phrase("must be true or false")), "venue");
  const PageLimits& limits = context.options.pages;
  const auto wanted = co_await read_page(request, limits, scope);
  const LedgerService& ledger = context.market.ledger;
  const auto first = parse_entry_place(wanted.after.value_or(EntryPlace{}.text()));
  if (!first || first->shard >= ledger.shard_count()) co_return unknown_cursor();

  const bool is_for_venue = venue.empty() ? context.market.rules.is_venue : venue == "true";
  const auto books = is_for_venue ? LedgerScope::venue : LedgerScope::ledger;
  EntryPlace place = *first;
  std::string body;
  JsonWriter json{body};
  json.begin_array();
  std::size_t entries = 0;
  std::uint64_t records = 0;
  for (int parts = 0; place.shard < ledger.shard_count() && entries < page_entries &&
                      records < page_records && parts < page_parts_max;
       ++parts) {
    const auto part = co_await ledger.read(place.shard, place.from, books);
    for (const LedgerLine& line : part.lines)
      write_ledger_line(json, line, context.options.currency());
    entries += part.lines.size();
    records += part.records_read;
    if (!part.next) ++place.shard;
    place.from = part.next.value_or(0);
  }
  json.end_array();
  auto response = private_json(200, std::move(body));
  if (place.shard < ledger.shard_count())
    response.header("Link", next_link(entries_path, {{"venue", venue},
                                                     {"after", cursor_in(scope, place.text())}}));
  co_return response;
}

}  // namespace
}  // namespace ledger_routes

void add_ledger_routes(Routes& routes) {
  const auto add_list = [&routes](MoneyList list, std::string_view path) {
    routes.on("GET", path,
              {std::bind_front(ledger_routes::get_list, list), operator_only, Paged{}});
  };
  add_list(MoneyList::debts, "/api/admin/ledger/debts");
  add_list(MoneyList::disputes, "/api/admin/ledger/disputes");
  add_list(MoneyList::held, "/api/admin/ledger/held");
  add_list(MoneyList::stranded, "/api/admin/ledger/stranded");
  routes.on("GET", "/api/admin/ledger", {ledger_routes::get_ledger, operator_only})
      .on("GET", ledger_routes::entries_path, {ledger_routes::list_entries, operator_only});
}

}  // namespace usher::http

#include "actors/market/invoices/seller_zone.hpp"

#include <utility>

#include "actors/market/invoices/invoicers.hpp"
#include "actors/market/organisations/organisation_records.hpp"
#include "actors/market/shows/show_service.hpp"

namespace usher {
namespace seller_zones {
namespace {

Task<std::optional<UserId>> find_main_seller(Invocation call) {
  ShowSearch all;
  all.page = {1, {}, "time zone"};
  const auto shows = co_await call.market.shows.search(all);
  if (!shows.rows.empty()) co_return main_seller_from(shows.rows, {});
  const std::optional<UserId> any_member;
  all.page.limit = zone_rows_max;
  const auto organisations = co_await call.market.list(Organisations{any_member, all.page});
  co_return main_seller_from({}, organisations.rows);
}

}  // namespace
}  // namespace seller_zones

std::optional<std::string> seller_zone_from(const Invoicer::State* invoicer,
                                            std::span<const ShowRow> oldest_first) {
  if (invoicer && !invoicer->details.time_zone.empty()) return invoicer->details.time_zone;
  if (oldest_first.empty()) return std::nullopt;
  for (const ShowRow& row : oldest_first)
    if (row.state.was_published) return row.state.details.time_zone;
  return oldest_first.front().state.details.time_zone;
}

std::optional<UserId> main_seller_from(std::span<const ShowRow> earliest_first,
                                       std::span<const OrganisationRow> newest_first) {
  if (!earliest_first.empty()) return earliest_first.front().state.seller;
  for (const OrganisationRow& row : newest_first)
    if (row.state.standing.is_approved) return row.state.seller;
  return std::nullopt;
}

Task<std::optional<std::string>> find_seller_zone(Invocation call, UserId seller) {
  if (seller.text.empty()) {
    const auto found = co_await seller_zones::find_main_seller(call);
    if (!found) co_return std::optional<std::string>{};
    seller = *found;
  }
  const auto invoicer =
      co_await attempt(call.market.get<Invoicer>(invoicer_of(seller), call.deadline()));
  if (!invoicer && !is(invoicer.error(), Rejection::not_found))
    co_return std::unexpected{invoicer.error()};
  const Invoicer::State* details = invoicer ? invoicer->state.get() : nullptr;
  if (auto chosen = seller_zone_from(details, {})) co_return chosen;
  const auto shows = co_await call.market.shows.oldest_shows_of(seller, zone_rows_max);
  co_return seller_zone_from(details, shows.rows);
}

Task<std::string> seller_zone(Invocation call, UserId seller) {
  const auto zone = co_await find_seller_zone(call, std::move(seller));
  co_return zone.value_or("UTC");
}

}  // namespace usher

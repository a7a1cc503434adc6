#include "actors/market/invoices/seller_zone.hpp"

#include <algorithm>
#include <ranges>
#include <utility>
#include <vector>

#include "actors/market/invoices/invoice_service.hpp"
#include "actors/market/organisations/organisation_service.hpp"
#include "actors/market/shows/show_service.hpp"

namespace usher {
namespace seller_zones {
namespace {

// The first of those that occur most often.
template <class T>
std::optional<T> most_common(const std::vector<T>& values) {
  if (values.empty()) return std::nullopt;
  return std::ranges::max(values, {},
                          [&](const T& each) { return std::ranges::count(values, each); });
}

Task<std::optional<UserId>> find_main_seller(Invocation call) {
  ShowSearch all;
  all.page = {zone_rows_max, {}, "time zone"};
  const auto shows = co_await call.market.shows.search(all);
  if (!shows.rows.empty()) co_return main_seller_from(shows.rows, {});
  const std::optional<UserId> any_member;
  const auto organisations = co_await call.market.organisations.list(any_member, all.page);
  co_return main_seller_from({}, organisations.rows);
}

}  // namespace
}  // namespace seller_zones

std::optional<std::string> seller_zone_from(const Invoicer::State* invoicer,
                                            std::span<const ShowRow> newest_first) {
  if (invoicer && !invoicer->details.time_zone.empty()) return invoicer->details.time_zone;
  const bool has_published =
      std::ranges::any_of(newest_first, [](const ShowRow& row) { return row.state.was_published; });
  std::vector<std::string> zones;
  for (const ShowRow& row : newest_first | std::views::reverse)
    if (row.state.was_published || !has_published) zones.push_back(row.state.details.time_zone);
  return seller_zones::most_common(zones);
}

std::optional<UserId> main_seller_from(std::span<const ShowRow> earliest_first,
                                       std::span<const OrganisationRow> newest_first) {
  std::vector<UserId> sellers;
  for (const ShowRow& row : earliest_first) sellers.push_back(row.state.seller);
  if (!sellers.empty()) return seller_zones::most_common(sellers);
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
  const auto invoicer = co_await attempt(call.market.invoices.get(seller, call.deadline()));
  if (!invoicer && !is(invoicer.error(), Rejection::not_found))
    co_return tl::unexpected{invoicer.error()};
  const Invoicer::State* details = invoicer ? invoicer->state.get() : nullptr;
  if (auto chosen = seller_zone_from(details, {})) co_return chosen;
  const PageRequest newest{zone_rows_max, {}, seller.text};
  const auto shows = co_await call.market.shows.shows_of(seller, newest);
  co_return seller_zone_from(details, shows.rows);
}

Task<std::string> seller_zone(Invocation call, UserId seller) {
  const auto zone = co_await find_seller_zone(call, std::move(seller));
  co_return zone.value_or("UTC");
}

}  // namespace usher

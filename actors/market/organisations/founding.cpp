#include "actors/market/organisations/founding.hpp"

#include <algorithm>
#include <utility>

#include "actors/market/organisations/membership.hpp"

namespace usher {

Task<std::vector<OrganisationRow>> organisations_of(Invocation call, UserId user) {
  constexpr std::size_t rows_per_page = 100;
  std::vector<OrganisationRow> all;
  PageRequest wanted{rows_per_page, {}, user.text};
  do {
    const auto page = co_await call.market.list(Organisations{user, wanted});
    all.insert(all.end(), page.rows.begin(), page.rows.end());
    wanted.after = page.next;
  } while (wanted.after);
  co_return all;
}

Task<Seen<Organisation>> found_organisation(Invocation call, UserId seller, std::string name) {
  const bool is_venue = call.market.rules.is_venue;
  if (is_venue && !call.caller.is_operator) co_return not_the_venue();
  const auto known = co_await organisations_of(call, call.user());
  const auto owned = std::ranges::count_if(known, [&](const OrganisationRow& row) {
    const Organisation::Member* member = row.state.member(call.user());
    return row.state.seller != seller && member && member->role == MemberRole::owner;
  });
  if (static_cast<std::size_t>(owned) >= owned_organisations_max)
    co_return rejected_as(
        Rejection::organisation_limit,
        phrase("An account can own at most {0} organisations", owned_organisations_max));
  const Organisation::Command found = Organisation::Found{seller, call.user(), std::move(name)};
  auto founded = co_await change_organisation(call, seller, found);
  if (!is_venue) co_return founded;
  const Organisation::Command approve = Organisation::Rule{Organisation::Ruling::approve};
  co_return co_await change_organisation(call, seller, approve);
}

Task<Seen<Organisation>> name_organisation(Invocation call, UserId seller, std::string name) {
  const bool is_venue = call.market.rules.is_venue;
  if (is_venue) co_await require_approval(call, seller, "");
  if (seller == call.user()) {
    const Organisation::Command found = Organisation::Found{seller, seller, name};
    auto own = co_await change_organisation(call, seller, found);
    if (own.state->name == name) co_return own;
  }
  Organisation::Rename rename{call.user(), std::move(name)};
  if (is_venue) rename.keeps_approval = true;
  co_return co_await change_organisation(call, seller, rename);
}

}  // namespace usher

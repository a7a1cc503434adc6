#include "http/shows/show_access.hpp"

#include <algorithm>

#include "actors/market/invoices/invoicers.hpp"
#include "actors/market/organisations/membership.hpp"
#include "actors/market/shows/allocation/allocation_service.hpp"
#include "actors/market/shows/productions/production_lists.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/inputs.hpp"
#include "http/core/problem.hpp"
#include "http/core/sessions.hpp"
#include "http/core/standing.hpp"
#include "http/front/json.hpp"
#include "http/page/page_head.hpp"
#include "http/sales/payment_access.hpp"

namespace usher::http {

namespace show_access {
namespace {

bool is_public(const Show::State& show) { return show.was_published && !show.is_taken_down; }

RouteTask<FoundShow> any_show(Context& context, const Request& request) {
  const auto id = co_await path_id<ShowId>(context, request);
  const auto show = co_await context.market.shows.get(id, context.deadline());
  co_return FoundShow{id, show.state};
}

Task<std::string> plan_bytes(Invocation call, ShowId id, Show::StoredPlan plan) {
  return call.market.shows.plan_bytes(id, std::move(plan));
}

Reply render(Context& context, const Request& request, FoundShow show,
             const Availability* availability, int status, const Voucher::State* code) {
  ShowView view = show.view(context, availability);
  view.code = code;
  const bool hides = show.state->has_hidden_categories();
  if (hides) {
    const auto is_member = co_await attempt(sees_drafts_of(context, request, show.state->seller));
    // A form that lacked the hidden categories would remove them from a draft.
    if (!is_member && !show.state->was_published) co_return is_member.error();
    view.is_for_member = is_member.value_or(false);
  }
  auto response = json_response(status, json_of([&](JsonWriter& json) { write_show(json, view); }));
  if (hides && request.method == "GET") response.header("Cache-Control", "private, no-cache");
  // Sales change the body but not the version. If-Match on an edit compares only the version.
  response.header(
      "ETag", '"' + std::to_string(show.state->version - 1) + '.' + hex_hash(response.body) + '"');
  co_return response;
}

RouteTask<FoundShow> if_visible(Context& context, const Request& request, FoundShow show) {
  if (is_public(*show.state)) co_return show;
  const bool sees = co_await sees_drafts_of(context, request, show.state->seller);
  if (!sees) co_return std::unexpected{not_found()};
  co_return show;
}

}  // namespace
}  // namespace show_access

const PlanOwner of_show{visible_show, own_show, get_show, change_show, show_access::plan_bytes};

RouteTask<bool> sees_drafts_of(Context& context, const Request& request, UserId seller) {
  const auto caller = co_await attempt(user_or_key(context, request));
  if (!caller && caller.error().status == 503) co_return std::unexpected{caller.error()};
  if (!caller) co_return false;
  const auto allowed =
      co_await attempt(authorise(context.call_by(*caller), Action::view_draft, seller));
  if (!allowed && std::holds_alternative<Failure>(allowed.error().why))
    co_return std::unexpected{problem(allowed.error())};
  co_return allowed.has_value();
}

RouteTask<> refuse_unless_allowed(Context& context, Principal caller, Action action, UserId seller,
                                  bool is_public) {
  const auto allowed =
      co_await attempt(authorise(context.call_by(std::move(caller)), action, std::move(seller)));
  if (allowed) co_return {};
  if (!is_public && is(allowed.error(), Rejection::not_owner))
    co_return std::unexpected{not_found()};
  co_return std::unexpected{problem(allowed.error())};
}

RouteTask<FoundShow> visible_show(Context& context, const Request& request) {
  auto show = co_await show_access::any_show(context, request);
  co_return co_await show_access::if_visible(context, request, std::move(show));
}

RouteTask<FoundShow> own_show(Context& context, const Request& request, Action action) {
  const auto caller = co_await user_or_key(context, request);
  auto show = co_await show_access::any_show(context, request);
  co_await refuse_unless_allowed(context, caller, action, show.state->seller,
                                 show_access::is_public(*show.state));
  co_return show;
}

RouteTask<> refuse_to_publish(Context& context, FoundShow show) {
  const Show::State& state = *show.state;
  if (!state.was_published)
    co_await require_approval(context.call_by(state.seller), state.seller, state.details.organizer);
  const bool takes_money = std::any_of(
      state.categories.begin(), state.categories.end(), [](const Show::Category& category) {
        return category.price.minor > 0 || (category.extra && category.extra->is_donation);
      });
  if (!context.options.connect || !takes_money) co_return {};
  co_return co_await refuse_unready_seller(context, state.seller);
}

RouteTask<> refuse_organizer(Context& context, FoundShow show, std::string organizer) {
  const Show::State& state = *show.state;
  if (!state.was_published || organizer == state.details.organizer) co_return {};
  co_return co_await require_approval(context.call_by(state.seller), state.seller,
                                      std::move(organizer));
}

RouteTask<> refuse_tax_without_invoices(Context& context, UserId seller,
                                        const Show::Details& details) {
  if (!details.tax) co_return {};
  const auto invoicer =
      co_await attempt(context.market.get<Invoicer>(invoicer_of(seller), context.deadline()));
  if (invoicer) co_return {};
  if (!is(invoicer.error(), Rejection::not_found))
    co_return std::unexpected{problem(invoicer.error())};
  co_return std::unexpected{field_error(code::invalid_invoice_details,
                                        phrase("A show with a tax rate gets invoices, so an owner "
                                               "or a manager must enter the invoice details first"),
                                        "taxRate")};
}

RouteTask<> charge_storage(Context& context, const Request& request, UserId seller,
                           std::size_t shows, std::size_t bytes) {
  constexpr std::size_t record_bytes = 1'024;
  return charge_unapproved(context, request, std::move(seller), Allowance::unapproved_bytes,
                           shows * (record_bytes + bytes));
}

RouteTask<> charge_change(Context& context, const Request& request, FoundShow show, bool is_show,
                          std::size_t bytes) {
  std::size_t shows = 1;
  if (!is_show) {
    const auto production =
        co_await context.market.get<Production>(ProductionId{show.id.bytes()}, context.deadline());
    shows += production.state->dates.size();
  }
  // A date records its whole model with every change.
  co_return co_await charge_storage(context, request, show.state->seller, shows,
                                    show.state->details.description.size() + bytes);
}

RouteTask<> name_organizer(Context& context, UserId seller, Show::Details& details) {
  if (!details.organizer.empty()) co_return {};
  const auto name = co_await attempt(name_of_seller(context.call_by(seller), seller));
  details.organizer = name.value_or("");
  co_return {};
}

// A tag is the version, alone or as the first part of the show's ETag.
std::expected<std::optional<Version>, Response> required_version(const Request& request,
                                                                 const Show::State& show) {
  if (request.headers.find("If-None-Match") || request.headers.find("If-Unmodified-Since"))
    return std::unexpected{
        error_response(400, code::invalid_precondition, phrase("Only If-Match is supported here"))};
  const std::string header = request.headers.joined("If-Match").value_or("*");
  if (header == "*") return std::nullopt;
  for (std::string_view list = is_etag_list(header) ? std::string_view{header} : "";
       !list.empty();) {
    const std::string_view tag = without_weakness(take_tag(list));
    if (tag.substr(0, tag.find_first_of(".-\"", 1)) == '"' + std::to_string(show.version - 1))
      return show.version;
  }
  return std::unexpected{problem(Refusal{Rejection::stale_version, show.version, {}})};
}

Task<Seen<Allocator>> read_allocation(Context& context, FoundShow show, Allocator::Command read) {
  if (show.state->was_published)
    return context.market.allocation.allocate(show.id, std::move(read), context.deadline());
  const auto untouched = std::make_shared<Allocator::State>();
  untouched->availability = availability_of_draft(*show.state);
  return answered<Seen<Allocator>>(Seen<Allocator>{1, untouched});
}

Reply show_response(Context& context, const Request& request, FoundShow show, int status,
                    const Voucher::State* code) {
  const auto counts =
      co_await attempt(read_allocation(context, show, Allocator::ReadAvailability{}));
  if (!counts && request.method == "GET") co_return problem(counts.error());
  const Availability* availability = counts ? &counts->state->availability : nullptr;
  co_return co_await show_access::render(context, request, show, availability, status, code);
}

Reply get_show(Context& context, const Request& request) {
  const auto id = co_await path_id<ShowId>(context, request);
  const auto found = co_await show_on_sale(context.call_by({}), id);
  co_return co_await show_as_read(context, request, id, found);
}

Reply show_as_read(Context& context, const Request& request, ShowId id, const ShowOnSale& found) {
  const FoundShow show{id, found.show.state};
  co_await show_access::if_visible(context, request, show);
  if (found.failure) co_return problem(failed_with(*found.failure).error());
  if (found.availability)
    co_return co_await show_access::render(context, request, show, &*found.availability, 200,
                                           nullptr);
  co_return co_await show_response(context, request, show, 200);  // a draft
}

std::string show_page_url(const Context& context, const Request& request, const ShowId& id) {
  const std::string origin = origin_of(context, request);
  return origin.empty() ? origin : origin + "/shows/" + id.hex();
}

Response plan_has_changed() {
  return error_response(412, code::stale_version,
                        phrase("Somebody else has changed the seating plan meanwhile"));
}

}  // namespace usher::http

#include "http/routes/shows/show_access.hpp"

#include <algorithm>

#include "actors/market/domain/shows/time_faults.hpp"
#include "actors/market/invoices/invoice_service.hpp"
#include "actors/market/organisations/membership.hpp"
#include "actors/market/shows/allocation/allocation_service.hpp"
#include "http/front/json.hpp"
#include "http/requests/error_codes.hpp"
#include "http/routes/page_head.hpp"
#include "http/routes/sales/seller_account.hpp"
#include "http/routes/sessions.hpp"
#include "http/views/problem.hpp"

namespace usher::http {

namespace show_access {
namespace {

bool is_public(const Show::State& show) { return show.was_published && !show.is_taken_down; }

asio::awaitable<ShowLookup> any_show(Context& context, const Request& request) {
  const auto id = ShowId::parse(request.path_param("id"));
  if (!id) co_return tl::unexpected{not_found()};
  auto reading = get<Show>(context.market.shows, *id, context.deadline());
  const auto show = co_await std::move(reading);
  if (!show) co_return tl::unexpected{problem(show.error())};
  co_return FoundShow{*id, show->state};
}

Task<std::string> plan_bytes(Invocation call, ShowId id, Show::StoredPlan plan) {
  return task_of(call.market.shows, &ShowService::plan_bytes, id, std::move(plan));
}

}  // namespace
}  // namespace show_access

const PlanOwner of_show{visible_show, own_show, get_show, change_show, show_access::plan_bytes};

asio::awaitable<tl::expected<bool, Response>> sees_drafts_of(Context& context,
                                                             const Request& request,
                                                             UserId seller) {
  auto asking_who = user_or_key(context, request);
  const auto caller = co_await std::move(asking_who);
  if (!caller && caller.error().status == 503) co_return tl::unexpected{caller.error()};
  if (!caller) co_return false;
  auto judging = result_of(authorise(context.call_by(*caller), Action::view_draft, seller));
  const auto allowed = co_await std::move(judging);
  if (!allowed && std::holds_alternative<Failure>(allowed.error().why))
    co_return tl::unexpected{problem(allowed.error())};
  co_return allowed.has_value();
}

asio::awaitable<std::optional<Response>> refuse_unless_allowed(Context& context, Principal caller,
                                                               Action action, UserId seller,
                                                               bool is_public) {
  auto judging =
      result_of(authorise(context.call_by(std::move(caller)), action, std::move(seller)));
  const auto allowed = co_await std::move(judging);
  if (allowed) co_return std::nullopt;
  if (!is_public && is(allowed.error(), Rejection::not_owner)) co_return not_found();
  co_return problem(allowed.error());
}

asio::awaitable<ShowLookup> visible_show(Context& context, const Request& request) {
  auto finding = show_access::any_show(context, request);
  auto show = co_await std::move(finding);
  if (!show || show_access::is_public(*show->state)) co_return show;
  auto judging = sees_drafts_of(context, request, show->state->seller);
  const auto sees = co_await std::move(judging);
  if (!sees) co_return tl::unexpected{sees.error()};
  if (!*sees) co_return tl::unexpected{not_found()};
  co_return show;
}

asio::awaitable<ShowLookup> own_show(Context& context, const Request& request, Action action) {
  auto asking_who = user_or_key(context, request);
  const auto caller = co_await std::move(asking_who);
  if (!caller) co_return tl::unexpected{caller.error()};
  auto finding = show_access::any_show(context, request);
  auto show = co_await std::move(finding);
  if (!show) co_return show;
  auto judging = refuse_unless_allowed(context, *caller, action, show->state->seller,
                                       show_access::is_public(*show->state));
  auto refusal = co_await std::move(judging);
  if (refusal) co_return tl::unexpected{*std::move(refusal)};
  co_return show;
}

asio::awaitable<std::optional<Response>> refuse_to_publish(Context& context, FoundShow show) {
  const Show::State& state = *show.state;
  if (!state.was_published) {
    auto checking = result_of(
        require_approval(context.call_by(state.seller), state.seller, state.details.organizer));
    const auto approved = co_await std::move(checking);
    if (!approved) co_return problem(approved.error());
  }
  const bool takes_money =
      std::any_of(state.categories.begin(), state.categories.end(),
                  [](const Show::Category& category) { return category.price.minor > 0; });
  if (!context.options.connect || !takes_money) co_return std::nullopt;
  auto checking = refuse_unready_seller(context, state.seller);
  co_return co_await std::move(checking);
}

asio::awaitable<std::optional<Response>> refuse_organizer(Context& context, FoundShow show,
                                                          std::string organizer) {
  const Show::State& state = *show.state;
  if (!state.was_published || organizer == state.details.organizer) co_return std::nullopt;
  auto checking = result_of(
      require_approval(context.call_by(state.seller), state.seller, std::move(organizer)));
  const auto approved = co_await std::move(checking);
  if (!approved) co_return problem(approved.error());
  co_return std::nullopt;
}

asio::awaitable<std::optional<Response>> refuse_tax_without_invoices(Context& context,
                                                                     UserId seller,
                                                                     const Show::Details& details) {
  if (!details.tax) co_return std::nullopt;
  auto reading = result_of(context.market.invoices, &InvoiceService::get, std::move(seller),
                           context.deadline());
  const auto invoicer = co_await std::move(reading);
  if (invoicer) co_return std::nullopt;
  if (!is(invoicer.error(), Rejection::not_found)) co_return problem(invoicer.error());
  co_return problem(Complaints{{code::invalid_invoice_details,
                                "A show with a tax rate gets invoices, so an owner or a manager "
                                "must enter the invoice details first",
                                "taxRate"}});
}

asio::awaitable<void> name_organizer(Context& context, UserId seller, Show::Details& details) {
  if (!details.organizer.empty()) co_return;
  auto reading = result_of(name_of_seller(context.call_by(seller), seller));
  const auto name = co_await std::move(reading);
  details.organizer = name.value_or("");
}

// A tag is the version, alone or as the first part of the show's ETag.
tl::expected<std::optional<Version>, Response> required_version(const Request& request,
                                                                const Show::State& show) {
  if (request.headers.find("If-None-Match") || request.headers.find("If-Unmodified-Since"))
    return tl::unexpected{
        error_response(400, code::invalid_precondition, "Only If-Match is supported here")};
  const std::string header = request.headers.joined("If-Match").value_or("*");
  if (header == "*") return std::nullopt;
  for (std::string_view list = is_etag_list(header) ? std::string_view{header} : "";
       !list.empty();) {
    const std::string_view tag = without_weakness(take_tag(list));
    if (tag.substr(0, tag.find_first_of(".-\"", 1)) == '"' + std::to_string(show.version - 1))
      return show.version;
  }
  return tl::unexpected{problem(Refusal{Rejection::stale_version, show.version, {}})};
}

asio::awaitable<Answered<Seen<Allocator>>> read_allocation(Context& context, FoundShow show,
                                                           Allocator::Command read) {
  auto start = [&context, show = std::move(show),
                read = std::move(read)](Callback<Seen<Allocator>> done) {
    if (show.state->was_published)
      return context.market.allocation.allocate(show.id, read, context.deadline(), std::move(done));
    const auto untouched = std::make_shared<Allocator::State>();
    untouched->availability = availability_of_draft(*show.state);
    done(Seen<Allocator>{1, untouched});
  };
  return answer_of<Seen<Allocator>>(std::move(start));
}

asio::awaitable<Response> show_response(Context& context, const Request& request, FoundShow show,
                                        int status, const Voucher::State* code) {
  auto counting = read_allocation(context, show, Allocator::ReadAvailability{});
  const auto counts = co_await std::move(counting);
  if (!counts && request.method == "GET") co_return problem(counts.error());
  ShowView view = show.view(context, counts ? &counts->state->availability : nullptr);
  view.code = code;
  const bool hides = show.state->has_hidden_categories();
  if (hides) {
    auto judging = sees_drafts_of(context, request, show.state->seller);
    const auto is_member = co_await std::move(judging);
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

asio::awaitable<Response> get_show(Context& context, const Request& request) {
  auto finding = visible_show(context, request);
  const auto show = co_await std::move(finding);
  if (!show) co_return show.error();
  auto answering = show_response(context, request, *show, 200);
  co_return co_await std::move(answering);
}

Response show_problem(const Refusal& refusal) {
  if (!is(refusal, Rejection::invalid_show) || refusal.detail.empty()) return problem(refusal);
  Complaint complaint{code::invalid_show, refusal.detail};
  if (refusal.detail == time_faults::end) complaint.field = "endsAt";
  if (refusal.detail == time_faults::doors) complaint.field = "doorsAt";
  if (refusal.detail == time_faults::sale) complaint.field = "saleOpensAt";
  return problem(Complaints{std::move(complaint)});
}

std::string show_page_url(const Context& context, const Request& request, const ShowId& id) {
  const std::string origin = origin_of(context, request);
  return origin.empty() ? origin : origin + "/shows/" + id.hex();
}

}  // namespace usher::http

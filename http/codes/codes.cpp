// A seller's codes, and a show as a buyer with a code sees it.
#include "actors/market/shows/productions/dates.hpp"
#include "http/codes/code_forms.hpp"
#include "http/codes/typed_code.hpp"
#include "http/core/common_forms.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/inputs.hpp"
#include "http/core/paging.hpp"
#include "http/core/problem.hpp"
#include "http/core/repeats.hpp"
#include "http/core/sessions.hpp"
#include "http/front/json.hpp"
#include "http/invoices/period.hpp"
#include "http/shows/show_access.hpp"

namespace usher::http {
namespace code_routes {
namespace {

void write_code(JsonWriter& json, const VoucherId& id, const Voucher::State& voucher,
                const Currency& currency) {
  const Voucher::Terms& terms = voucher.terms;
  const auto hex = [](const auto& known) {
    return known ? std::optional{known->hex()} : std::nullopt;
  };
  const auto time = [](std::optional<TimeMs> at) {
    return at ? std::optional{iso_time(*at)} : std::nullopt;
  };
  const Discount& off = terms.discount;
  json.begin_object().field("id", id.hex()).field("code", voucher.text);
  json.field("showId", hex(terms.show)).field("productionId", hex(terms.production));
  json.field("percentOff", off.percent > 0 ? std::optional{off.percent} : std::nullopt);
  json.key("amountOff").raw(off.amount == Money{} ? "null" : to_decimal(off.amount, currency));
  json.key("categories").array(terms.categories, [](JsonWriter& out, const std::string& name) {
    out.text(name);
  });
  json.field("presale", terms.opens_presale).field("active", terms.is_active);
  json.field("validFrom", time(terms.valid_from)).field("validUntil", time(terms.valid_until));
  json.field("maxUses", terms.uses_max).field("maxTickets", terms.tickets_max);
  if (terms.uses_max) json.field("used", voucher.used).field("reserved", voucher.reserved());
  json.field("createdAt", iso_time(voucher.created_at)).end_object();
}

Response code_response(const Context& context, int status, const VoucherId& id,
                       const Voucher::State& voucher) {
  return private_json(status, json_of([&](JsonWriter& json) {
                        write_code(json, id, voucher, context.options.currency());
                      }));
}

// 50 bits, in letters and digits that are hard to confuse: "K7Q2M-9XDW4".
std::string made_up_code(const std::string& secret) {
  constexpr std::string_view alphabet = "ABCDEFGHJKLMNPQRSTUVWXYZ23456789";
  constexpr std::size_t half = 5;
  std::string text;
  for (std::size_t i = 0; i < 2 * half; ++i)
    text += alphabet[static_cast<unsigned char>(secret.at(i)) % alphabet.size()];
  return text.insert(half, 1, '-');
}

Task<Seen<Show>> scope_of_code(Invocation call, Voucher::Terms terms) {
  if (terms.show) co_return co_await call.market.shows.get(*terms.show, call.deadline());
  const auto production =
      co_await call.market.get<Production>(terms.production.value(), call.deadline());
  co_return model_in(production);
}

RouteTask<> refuse_scope(Context& context, UserId seller, const Voucher::Terms& terms) {
  if (!terms.show && !terms.production) co_return {};
  const auto show = co_await attempt(scope_of_code(context.call_by({}), terms));
  if (!show && !is(show.error(), Rejection::not_found))
    co_return std::unexpected{problem(show.error())};
  if (!show || show->state->seller != seller)
    co_return std::unexpected{field_error(code::invalid_code,
                                          phrase("You have no such show or production"),
                                          terms.show ? "showId" : "productionId")};
  for (const std::string& name : terms.categories)
    if (!show->state->category_once_named(name))
      co_return std::unexpected{field_error(
          code::invalid_code, phrase("There is no category \"{0}\"", name), "categories")};
  co_return {};
}

// A form without times needs no zone, so a code can be switched off while other shards are down.
RouteTask<CodeDraft> code_in(Context& context, const Body& body, UserId seller,
                             const Voucher::State* current) {
  CodeDraft start = current ? CodeDraft{current->terms, current->text, current} : CodeDraft{};
  if (!body["validFrom"].is_blank() || !body["validUntil"].is_blank())
    start.zone = co_await time_zone_of_form(context, body, std::move(seller));
  co_return co_await code_form.read(body, std::move(start));
}

// POST /api/codes {code?, ...}  ->  201 | 400 | 401 | 403 | 409 | 503
// A repeat finds its code, and a code that was edited since is answered with 409.
Reply post_code(Context& context, const Request& request, const Body& body, const UserId& seller) {
  auto form = co_await code_in(context, body, seller, nullptr);
  co_await refuse_scope(context, seller, form);
  const auto claimed = co_await attempt_of(context, request);
  if (form.text.empty()) form.text = made_up_code(claimed.secret);
  const Voucher::Create create{seller, form.text, form};
  const auto voucher = co_await create_code(context.call_by({}), create);
  Response response = code_response(context, 201, voucher.id, voucher.state);
  response.header("Location", "/api/codes/" + voucher.id.hex());
  co_return response;
}

// GET /api/codes?limit&after  ->  200 | 400 | 401 | 403 | 410 | 503
Reply list_codes(Context& context, const Request& request, const UserId& seller,
                 const Paging& paging) {
  const auto page = co_await page_from(context.market.list(VouchersOf{seller, paging.wanted}));
  const auto write = [&](JsonWriter& json, const VoucherRow& row) {
    write_code(json, row.id, row.state, context.options.currency());
  };
  co_return paging.response(request, page, write);
}

// A stranger gets 404, because the id follows from the code and must not confirm a guess.
RouteTask<VoucherRow> own_code(Context& context, const Request& request) {
  const auto caller = co_await user_or_key(context, request);
  const auto id = co_await path_id<VoucherId>(context, request);
  const auto voucher = co_await attempt(read_voucher(context.call_by({}), id));
  if (!voucher && is(voucher.error(), Rejection::not_found)) co_return std::unexpected{not_found()};
  if (!voucher) co_return std::unexpected{problem(voucher.error())};
  co_await refuse_unless_allowed(context, caller, Action::manage_show, voucher->state->seller,
                                 /*is_public=*/false);
  co_return VoucherRow{id, voucher->version, *voucher->state};
}

// GET /api/codes/:id  ->  200 | 401 | 403 | 404 | 503
Reply get_code(Context& context, const Request&, const VoucherRow& row) {
  co_return code_response(context, 200, row.id, row.state);
}

// PUT /api/codes/:id  ->  200 | 400 | 401 | 403 | 404 | 412 | 503
Reply put_code(Context& context, const Request&, const Body& body, const VoucherRow& row) {
  const auto form = co_await code_in(context, body, row.state.seller, &row.state);
  const auto in_scope = co_await attempt(refuse_scope(context, row.state.seller, form));
  if (!in_scope && form.is_active) co_return in_scope.error();  // any code can be switched off
  const auto voucher = co_await edit_code(context.call_by({}), row, form);
  co_return code_response(context, 200, row.id, *voucher.state);
}

// POST /api/shows/:id/code {code}  ->  200 | 400 | 404 | 429 | 503
// It changes nothing. It is a POST so that the code is in no log.
Reply try_code(Context& context, const Request& request, const Body& body, const ShowId& id) {
  const auto text = co_await typed_code_form.read(body);
  std::optional<UserId> user;
  if (const auto& session = context.claimed_session(request)) user = session->user;
  const auto found = co_await typed_code(context, request, user, id, text);
  co_await found.check(context.market.now());
  const auto covered = found.voucher->terms.covered_in(*found.show);
  if (!std::ranges::contains(covered, true))
    co_return problem(
        rejected_as(Rejection::invalid_code, phrase("The code applies to no ticket of this show"))
            .error());
  const FoundShow show{id, found.show};
  co_return co_await show_response(context, request, show, 200, found.voucher.get());
}

}  // namespace
}  // namespace code_routes

void add_code_routes(Routes& routes) {
  using namespace code_routes;
  const Route post_code_route{post_code, form_body, allowed_to(Action::manage_show, seller_for)};
  const Route get_code_route{get_code, own_code};
  routes.on("POST", "/api/codes", takes(code_form), post_code_route, replayed_by(post_code_route))
      .on("GET", "/api/codes",
          {list_codes, allowed_to(Action::manage_show, seller_for), Paged{.has_large_rows = true}})
      .on("GET", "/api/codes/:id", get_code_route)
      .on("PUT", "/api/codes/:id", takes(code_form), {put_code, form_body, own_code},
          replayed_by(get_code_route))
      .on("POST", "/api/shows/:id/code", takes(typed_code_form),
          {try_code, form_body, path_id<ShowId>}, harmless_repeats);
}

}  // namespace usher::http

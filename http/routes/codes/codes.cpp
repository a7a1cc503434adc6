// A seller's codes, and a show as a buyer with a code sees it.
#include <utility>

#include "actors/market/shows/productions/dates.hpp"
#include "http/front/json.hpp"
#include "http/requests/error_codes.hpp"
#include "http/requests/office_forms.hpp"
#include "http/routes/codes/typed_code.hpp"
#include "http/routes/listing.hpp"
#include "http/routes/repeats.hpp"
#include "http/routes/sellers.hpp"
#include "http/routes/sessions.hpp"
#include "http/routes/shows/show_access.hpp"
#include "http/views/problem.hpp"

namespace usher::http {
namespace code_routes {
namespace {

constexpr std::string_view list_path = "/api/codes";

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
                       const Answered<Seen<Voucher>>& voucher) {
  if (!voucher) return problem(voucher.error());
  return private_json(status, json_of([&](JsonWriter& json) {
                        write_code(json, id, *voucher->state, context.options.currency());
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
  if (terms.show)
    co_return co_await task_of(call.market.shows, &ShowService::get, *terms.show, call.deadline());
  const auto production = co_await task_of(call.market.productions, &ProductionService::get,
                                           terms.production.value(), call.deadline());
  co_return production.map(model_in);
}

asio::awaitable<std::optional<Response>> refuse_scope(Context& context, UserId seller,
                                                      const Voucher::Terms& terms) {
  if (!terms.show && !terms.production) co_return std::nullopt;
  auto reading = result_of(scope_of_code(context.call_by({}), terms));
  const auto show = co_await std::move(reading);
  if (!show && !is(show.error(), Rejection::not_found)) co_return problem(show.error());
  if (!show || show->state->seller != seller)
    co_return problem(Complaints{{code::invalid_code, "You have no such show or production",
                                  terms.show ? "showId" : "productionId"}});
  for (const std::string& name : terms.categories)
    if (!show->state->category_once_named(name))
      co_return problem(
          Complaints{{code::invalid_code, "There is no category \"" + name + '"', "categories"}});
  co_return std::nullopt;
}

// POST /api/codes {code?, ...}  ->  201 | 400 | 401 | 403 | 409 | 503
// A repeat finds its code, and a code that was edited since is answered with 409.
asio::awaitable<Response> post_code(Context& context, const Request& request) {
  const auto body = parse_body(request, context.options.body);
  if (!body) co_return problem(body.error());
  auto asking_who = seller_for(context, request, Action::manage_show);
  const auto seller = co_await std::move(asking_who);
  if (!seller) co_return seller.error();
  auto form = read_code_form(request.body, nullptr, context.options.validation);
  if (!form) co_return problem(form.error());
  auto checking = refuse_scope(context, *seller, form->terms);
  if (auto refusal = co_await std::move(checking)) co_return *std::move(refusal);
  auto claiming = attempt_of(context, request);
  const auto attempt = co_await std::move(claiming);
  if (!attempt) co_return attempt.error();
  if (form->text.empty()) form->text = made_up_code(attempt->secret);
  const VoucherId id = voucher_named(*seller, form->text);
  const Voucher::Command create = Voucher::Create{*seller, form->text, form->terms};
  auto creating = ask<Voucher>(context.market.vouchers, id, create, context.ask_options());
  const auto voucher = co_await std::move(creating);
  Response response = code_response(context, 201, id, voucher);
  if (voucher) response.header("Location", "/api/codes/" + id.hex());
  co_return response;
}

// GET /api/codes?limit&after  ->  200 | 400 | 401 | 403 | 410 | 503
asio::awaitable<Response> list_codes(Context& context, const Request& request) {
  auto asking_who = seller_for(context, request, Action::manage_show);
  const auto seller = co_await std::move(asking_who);
  if (!seller) co_return seller.error();
  const auto scope = scope_of(context.history(), request, list_path, seller->text);
  PageLimits limits = context.options.pages;
  limits.unpaged_rows_max = limits.rows_max;
  const auto wanted = read_page(request, limits, scope);
  if (!wanted) co_return list_problem(wanted.error());
  auto reading = result_of(context.market.vouchers, &VoucherService::vouchers_of, *seller, *wanted);
  const auto page = co_await std::move(reading);
  if (!page) co_return list_problem(page.error());
  const auto write = [&](JsonWriter& json, const VoucherRow& row) {
    write_code(json, row.id, row.state, context.options.currency());
  };
  auto response =
      private_json(200, json_of([&](JsonWriter& json) { json.array(page->rows, write); }));
  add_next_link(response, request, list_path, scope, page->next, limits);
  co_return response;
}

// A stranger gets 404, because the id follows from the code and must not confirm a guess.
asio::awaitable<tl::expected<VoucherRow, Response>> own_code(Context& context,
                                                             const Request& request) {
  auto asking_who = user_or_key(context, request);
  const auto caller = co_await std::move(asking_who);
  if (!caller) co_return tl::unexpected{caller.error()};
  const auto id = VoucherId::parse(request.path_param("id"));
  if (!id) co_return tl::unexpected{not_found()};
  auto reading = get<Voucher>(context.market.vouchers, *id, context.deadline());
  const auto voucher = co_await std::move(reading);
  if (!voucher && is(voucher.error(), Rejection::not_found)) co_return tl::unexpected{not_found()};
  if (!voucher) co_return tl::unexpected{problem(voucher.error())};
  auto judging = refuse_unless_allowed(context, *caller, Action::manage_show,
                                       voucher->state->seller, /*is_public=*/false);
  if (auto refusal = co_await std::move(judging)) co_return tl::unexpected{*std::move(refusal)};
  co_return VoucherRow{*id, voucher->version, *voucher->state};
}

// GET /api/codes/:id  ->  200 | 401 | 403 | 404 | 503
asio::awaitable<Response> get_code(Context& context, const Request& request) {
  auto finding = own_code(context, request);
  const auto row = co_await std::move(finding);
  if (!row) co_return row.error();
  co_return private_json(200, json_of([&](JsonWriter& json) {
                           write_code(json, row->id, row->state, context.options.currency());
                         }));
}

// PUT /api/codes/:id  ->  200 | 400 | 401 | 403 | 404 | 412 | 503
asio::awaitable<Response> put_code(Context& context, const Request& request) {
  const auto body = parse_body(request, context.options.body);
  if (!body) co_return problem(body.error());
  auto finding = own_code(context, request);
  const auto row = co_await std::move(finding);
  if (!row) co_return row.error();
  const auto form = read_code_form(request.body, &row->state, context.options.validation);
  if (!form) co_return problem(form.error());
  auto checking = refuse_scope(context, row->state.seller, form->terms);
  auto refusal = co_await std::move(checking);
  if (refusal && form->terms.is_active)
    co_return *std::move(refusal);  // any code can be switched off
  const Voucher::Command edit = Voucher::Edit{row->state.seller, form->terms};
  auto editing = ask<Voucher>(context.market.vouchers, row->id, edit, context.ask_options());
  const auto voucher = co_await std::move(editing);
  co_return code_response(context, 200, row->id, voucher);
}

// POST /api/shows/:id/code {code}  ->  200 | 400 | 404 | 429 | 503
// It changes nothing. It is a POST so that the code is in no log.
asio::awaitable<Response> try_code(Context& context, const Request& request) {
  const auto body = parse_body(request, context.options.body);
  if (!body) co_return problem(body.error());
  const auto id = ShowId::parse(request.path_param("id"));
  if (!id) co_return not_found();
  const auto text = read_typed_code(request.body);
  if (!text) co_return problem(text.error());
  std::optional<UserId> user;
  if (const auto session = context.claimed_session(request)) user = session->user;
  auto finding = typed_code(context, request, user, *id, *text);
  const auto found = co_await std::move(finding);
  if (!found) co_return found.error();
  if (const auto valid = found->check(context.market.now()); !valid)
    co_return problem(valid.error());
  const auto covered = found->voucher->terms.covered_in(*found->show);
  if (std::ranges::count(covered, true) == 0)
    co_return problem(
        rejected_as(Rejection::invalid_code, "The code applies to no ticket of this show").value());
  const FoundShow show{*id, found->show};
  auto answering = show_response(context, request, show, 200, found->voucher.get());
  co_return co_await std::move(answering);
}

}  // namespace
}  // namespace code_routes

void add_code_routes(Routes& routes) {
  using namespace code_routes;
  routes.on("POST", list_path, post_code, replayed_by(post_code))
      .on("GET", list_path, list_codes)
      .on("GET", "/api/codes/:id", get_code)
      .on("PUT", "/api/codes/:id", put_code, replayed_by(get_code))
      .on("POST", "/api/shows/:id/code", try_code, harmless_repeats);
}

}  // namespace usher::http

// A seller's invoice details, invoices and credit notes, and the tax report.
#include <cctype>
#include <functional>

#include "actors/market/invoices/printed_document.hpp"
#include "actors/market/invoices/seller_zone.hpp"
#include "http/core/common_forms.hpp"
#include "http/core/downloads.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/inputs.hpp"
#include "http/core/paging.hpp"
#include "http/core/problem.hpp"
#include "http/core/reader.hpp"
#include "http/front/json.hpp"
#include "http/invoices/invoice_forms.hpp"
#include "http/invoices/invoice_view.hpp"
#include "http/invoices/period.hpp"
#include "http/sales/order_additions.hpp"
#include "http/sales/payment_access.hpp"
#include "http/sales/sale_view.hpp"

namespace usher::http {
namespace invoice_routes {
namespace {

constexpr std::string_view list_path = "/api/seller/invoices";
constexpr std::size_t report_page_rows = 2'000;

// GET /api/seller/invoice-details  ->  200 | 401 | 403 | 503
// Its fields are empty until the seller has entered them.
Reply get_details(Context& context, const Request&, const UserId& seller) {
  const auto known =
      co_await attempt(context.market.get<Invoicer>(invoicer_of(seller), context.deadline()));
  if (!known && !is(known.error(), Rejection::not_found)) co_return problem(known.error());
  const auto zone = co_await find_seller_zone(context.call_by({}), seller);
  co_return private_json(
      200, invoice_details_json(known ? known->state->details : Invoicer::Details{}, zone));
}

// PUT /api/seller/invoice-details  ->  200 | 400 | 401 | 403 | 412 | 503
Reply put_details(Context& context, const Request&, const Body& body, const UserId& seller) {
  const auto known =
      co_await attempt(context.market.get<Invoicer>(invoicer_of(seller), context.deadline()));
  if (!known && !is(known.error(), Rejection::not_found)) co_return problem(known.error());
  const auto current = known ? known->state->details : Invoicer::Details{};
  const auto details = co_await invoice_details_form.read(body, current);
  const Invoicer::Command command = Invoicer::SetDetails{details};
  const auto saved =
      co_await context.market.ask<Invoicer>(invoicer_of(seller), command, context.ask_options());
  const auto zone = co_await find_seller_zone(context.call_by({}), seller);
  co_return private_json(200, invoice_details_json(saved.state->details, zone));
}

// GET /api/seller/bank-account  ->  200 | 401 | 403 | 503
Reply get_bank(Context& context, const Request&, const UserId& seller) {
  const auto known =
      co_await attempt(context.market.get<Invoicer>(invoicer_of(seller), context.deadline()));
  if (!known && !is(known.error(), Rejection::not_found)) co_return problem(known.error());
  const BankAccount bank = known ? known->state->bank.value_or(BankAccount{}) : BankAccount{};
  co_return private_json(200, json_of([&](JsonWriter& json) { write_bank_account(json, bank); }));
}

// PUT /api/seller/bank-account {holder, iban, bic?}, and DELETE to remove it
//   ->  200 | 400 | 401 | 403 | 503
Reply change_bank(Context& context, const Request& request, const Body& body,
                  const UserId& seller) {
  Invoicer::SetBank set;
  if (request.method == "PUT") set.bank = co_await bank_account_form.read(body);
  const Invoicer::Command command = set;
  const auto saved = co_await attempt(
      context.market.ask<Invoicer>(invoicer_of(seller), command, context.ask_options()));
  if (!saved && !is(saved.error(), Rejection::not_found)) co_return problem(saved.error());
  if (!saved && set.bank)
    co_return error_response(400, code::invalid_bank_account,
                             phrase("Save your invoice details first"));
  co_return co_await get_bank(context, request, seller);
}

// GET /api/seller/invoices?from&to&timeZone&limit&after  ->  200 | 400 | 401 | 403 | 410 | 503
Reply list_documents(Context& context, const Request& request, const ReportPeriod& period) {
  const PageLimits& limits = context.options.pages;
  const auto scope = scope_of(context.history(), request, list_path, period.times.seller.text);
  const auto wanted = co_await read_page(request, limits, scope);
  const auto page = co_await page_from(context.market.list(DocumentsIn{period.times, wanted}));
  const auto write = [&](JsonWriter& json, const RatedDocument& document) {
    write_document(json, document, context.options.currency());
  };
  auto response =
      private_json(200, json_of([&](JsonWriter& json) { json.array(page.rows, write); }));
  if (page.next)
    response.header(
        "Link",
        next_link(list_path, {{"from", period.from},
                              {"to", period.to},
                              {"timeZone", period.time_zone},
                              {"limit", std::string{request.query_param("limit").value_or("")}},
                              {"after", cursor_in(scope, *page.next)}}));
  co_return response;
}

using DocumentVisit = std::function<void(const RatedDocument&)>;

RouteTask<> each_document(Context& context, SellerPeriod period, DocumentVisit visit) {
  co_await refuse_download(context, period.seller);
  PageRequest wanted{report_page_rows, {}, period.seller.text};
  do {
    const auto page = co_await context.market.list(DocumentsIn{period, wanted});
    for (const RatedDocument& document : page.rows) visit(document);
    wanted.after = page.next;
  } while (wanted.after);
  co_return {};
}

// GET /api/seller/invoices.csv?from&to&timeZone&separator  ->  200 | 400 | 401 | 403 | 429 | 503
Reply export_documents(Context& context, const Request& request, const ReportPeriod& period) {
  const auto separator = co_await read_separator(request);
  DocumentsCsv csv{context.options.currency(), separator, period.time_zone};
  co_await each_document(context, period.times, std::bind_front(&DocumentsCsv::add, &csv));
  co_return csv_download(csv.take(), "invoices-" + period.from + '-' + period.to);
}

// GET /api/seller/tax-report?from&to&timeZone  ->  200 | 400 | 401 | 403 | 429 | 503
Reply get_tax_report(Context& context, const Request&, const ReportPeriod& period) {
  const PageRequest one{1, {}, period.times.seller.text};
  const auto waiting = co_await context.market.list(OrdersToBill{period.times.seller, one});
  TaxReport report;
  co_await each_document(context, period.times, std::bind_front(&TaxReport::add, &report));
  co_return private_json(200, json_of([&](JsonWriter& json) {
                           json.begin_object().field("from", period.from).field("to", period.to);
                           json.field("timeZone", period.time_zone);
                           json.field("currency", context.options.currency().code);
                           json.field("pending", !waiting.rows.empty());
                           report.write(json, context.options.currency());
                           json.end_object();
                         }));
}

const Document* document_at(const Order::State& order, std::string_view position) {
  if (!order.documents) return nullptr;
  for (const Document& each : *order.documents)
    if (position == std::to_string(each.index + 1)) return &each;
  return nullptr;
}

std::string file_name_of(const Document& document) {
  std::string name = (document.is_credit_note() ? "credit-note-" : "invoice-") + document.number;
  std::erase_if(name, [](unsigned char c) { return c != '-' && std::isalnum(c) == 0; });
  return name;
}

// GET /api/orders/:id/invoices/:position/pdf  ->  200 | 401 | 403 | 404 | 429 | 503
Reply download_document(Context& context, const Request& request, const SaleAccess& sale) {
  co_await refuse_download(context, sale.caller);
  const Document* document = document_at(*sale.order.state, request.path_param("position"));
  if (!document) co_return not_found();
  co_return co_await pdf_download(
      context, sale.caller, printed(*document, context.options.currency(), language_of(request)),
      file_name_of(*document));
}

}  // namespace
}  // namespace invoice_routes

void add_invoice_routes(Routes& routes) {
  using namespace invoice_routes;
  const Route get_details_route{get_details, allowed_to(Action::view_sale, seller_for)};
  const Route get_bank_route{get_bank, allowed_to(Action::view_sale, seller_for)};
  routes.on("GET", "/api/seller/invoice-details", get_details_route)
      .on("PUT", "/api/seller/invoice-details", takes(invoice_details_form),
          {put_details, form_body, allowed_to(Action::manage_invoices, seller_for)},
          replayed_by(get_details_route))
      .on("GET", "/api/seller/bank-account", get_bank_route)
      .on("PUT", "/api/seller/bank-account", takes(bank_account_form),
          {change_bank, form_body, allowed_to(Action::manage_payouts, seller_for)},
          replayed_by(get_bank_route))
      .on("DELETE", "/api/seller/bank-account",
          {change_bank, json_body, allowed_to(Action::manage_payouts, seller_for)},
          replayed_by(get_bank_route))
      .on("GET", list_path, {list_documents, allowed_to(Action::view_money, period_for)})
      .on("GET", "/api/seller/invoices.csv",
          {export_documents, allowed_to(Action::view_money, period_for)})
      .on("GET", "/api/seller/tax-report",
          {get_tax_report, allowed_to(Action::view_money, period_for)})
      .on("GET", "/api/orders/:id/invoices/:position/pdf", {download_document, access_sale});
}

}  // namespace usher::http

// A seller's invoice details, invoices and credit notes, and the tax report.
#include <cctype>
#include <functional>
#include <utility>

#include "actors/market/invoices/printed_document.hpp"
#include "http/front/json.hpp"
#include "http/requests/office_forms.hpp"
#include "http/routes/downloads.hpp"
#include "http/routes/invoices/period.hpp"
#include "http/routes/listing.hpp"
#include "http/routes/reader.hpp"
#include "http/routes/sales/payment_access.hpp"
#include "http/routes/sellers.hpp"
#include "http/views/invoices/invoice_view.hpp"
#include "http/views/problem.hpp"

namespace usher::http {
namespace invoice_routes {
namespace {

constexpr std::string_view list_path = "/api/seller/invoices";
constexpr std::size_t report_page_rows = 2'000;

asio::awaitable<Answered<Seen<Invoicer>>> read_invoicer(Context& context, UserId seller) {
  return result_of(context.market.invoices, &InvoiceService::get, std::move(seller),
                   context.deadline());
}

// GET /api/seller/invoice-details  ->  200 | 401 | 403 | 503
// Its fields are empty until the seller has entered them.
asio::awaitable<Response> get_details(Context& context, const Request& request) {
  auto asking_who = seller_for(context, request, Action::view_sale);
  const auto seller = co_await std::move(asking_who);
  if (!seller) co_return seller.error();
  auto reading = read_invoicer(context, *seller);
  const auto known = co_await std::move(reading);
  if (!known && !is(known.error(), Rejection::not_found)) co_return problem(known.error());
  co_return private_json(200,
                         invoice_details_json(known ? known->state->details : Invoicer::Details{}));
}

// PUT /api/seller/invoice-details  ->  200 | 400 | 401 | 403 | 412 | 503
asio::awaitable<Response> put_details(Context& context, const Request& request) {
  const auto body = parse_body(request, context.options.body);
  if (!body) co_return problem(body.error());
  auto asking_who = seller_for(context, request, Action::manage_invoices);
  const auto seller = co_await std::move(asking_who);
  if (!seller) co_return seller.error();
  auto reading = read_invoicer(context, *seller);
  const auto known = co_await std::move(reading);
  if (!known && !is(known.error(), Rejection::not_found)) co_return problem(known.error());
  const auto details =
      read_invoice_details(request.body, known ? known->state->details : Invoicer::Details{});
  if (!details) co_return problem(details.error());
  const Invoicer::Command set = Invoicer::SetDetails{*details};
  auto setting =
      result_of(context.market.invoices, &InvoiceService::ask, *seller, set, context.ask_options());
  const auto saved = co_await std::move(setting);
  if (!saved) co_return problem(saved.error());
  co_return private_json(200, invoice_details_json(saved->state->details));
}

// GET /api/seller/invoices?from&to&timeZone&limit&after  ->  200 | 400 | 401 | 403 | 410 | 503
asio::awaitable<Response> list_documents(Context& context, const Request& request) {
  auto asking = period_for(context, request, Action::view_money);
  const auto period = co_await std::move(asking);
  if (!period) co_return period.error();
  PageLimits limits = context.options.pages;
  limits.any_parameters = true;  // period_for() has checked them
  const auto scope = scope_of(context.history(), request, list_path, period->times.seller.text);
  const auto wanted = read_page(request, limits, scope);
  if (!wanted) co_return list_problem(wanted.error());
  auto reading =
      result_of(context.market.invoices, &InvoiceService::documents_in, period->times, *wanted);
  const auto page = co_await std::move(reading);
  if (!page) co_return list_problem(page.error());
  const auto write = [&](JsonWriter& json, const DocumentSummary& document) {
    write_document(json, document, context.options.currency());
  };
  auto response =
      private_json(200, json_of([&](JsonWriter& json) { json.array(page->rows, write); }));
  if (page->next)
    response.header(
        "Link",
        next_link(list_path, {{"from", period->from},
                              {"to", period->to},
                              {"timeZone", period->time_zone},
                              {"limit", std::string{request.query_param("limit").value_or("")}},
                              {"after", cursor_in(scope, *page->next)}}));
  co_return response;
}

using DocumentVisit = std::function<void(const DocumentSummary&)>;

asio::awaitable<std::optional<Response>> each_document(Context& context, SellerPeriod period,
                                                       DocumentVisit visit) {
  if (auto refusal = refuse_download(context, period.seller)) co_return refusal;
  PageRequest wanted{report_page_rows, {}, period.seller.text};
  do {
    auto reading =
        result_of(context.market.invoices, &InvoiceService::documents_in, period, wanted);
    const auto page = co_await std::move(reading);
    if (!page) co_return problem(page.error());
    for (const DocumentSummary& document : page->rows) visit(document);
    wanted.after = page->next;
  } while (wanted.after);
  co_return std::nullopt;
}

// GET /api/seller/invoices.csv?from&to&timeZone&separator  ->  200 | 400 | 401 | 403 | 429 | 503
asio::awaitable<Response> export_documents(Context& context, const Request& request) {
  auto asking = period_for(context, request, Action::view_money);
  const auto period = co_await std::move(asking);
  if (!period) co_return period.error();
  const auto separator = read_separator(request);
  if (!separator) co_return problem(separator.error());
  DocumentsCsv csv{context.options.currency(), *separator, period->time_zone};
  auto reading = each_document(context, period->times, std::bind_front(&DocumentsCsv::add, &csv));
  if (auto refusal = co_await std::move(reading)) co_return *std::move(refusal);
  co_return csv_download(csv.take(), "invoices-" + period->from + '-' + period->to);
}

// GET /api/seller/tax-report?from&to&timeZone  ->  200 | 400 | 401 | 403 | 429 | 503
asio::awaitable<Response> get_tax_report(Context& context, const Request& request) {
  auto asking = period_for(context, request, Action::view_money);
  const auto period = co_await std::move(asking);
  if (!period) co_return period.error();
  const PageRequest one{1, {}, period->times.seller.text};
  auto looking = result_of(context.market.invoices, &InvoiceService::orders_to_bill,
                           period->times.seller, one);
  const auto waiting = co_await std::move(looking);
  if (!waiting) co_return problem(waiting.error());
  TaxReport report;
  auto reading = each_document(context, period->times, std::bind_front(&TaxReport::add, &report));
  if (auto refusal = co_await std::move(reading)) co_return *std::move(refusal);
  co_return private_json(200, json_of([&](JsonWriter& json) {
                           json.begin_object().field("from", period->from).field("to", period->to);
                           json.field("timeZone", period->time_zone);
                           json.field("currency", context.options.currency().code);
                           json.field("pending", !waiting->rows.empty());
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
asio::awaitable<Response> download_document(Context& context, const Request& request) {
  auto accessing = access_sale(context, request);
  const auto sale = co_await std::move(accessing);
  if (!sale) co_return sale.error();
  if (auto refusal = refuse_download(context, sale->caller)) co_return *std::move(refusal);
  const Document* document = document_at(*sale->order.state, request.path_param("position"));
  if (!document) co_return not_found();
  auto printing = pdf_download(context, sale->caller,
                               printed(*document, context.options.currency(), language_of(request)),
                               file_name_of(*document));
  co_return co_await std::move(printing);
}

}  // namespace
}  // namespace invoice_routes

void add_invoice_routes(Routes& routes) {
  using namespace invoice_routes;
  routes.on("GET", "/api/seller/invoice-details", get_details)
      .on("PUT", "/api/seller/invoice-details", put_details, replayed_by(get_details))
      .on("GET", list_path, list_documents)
      .on("GET", "/api/seller/invoices.csv", export_documents)
      .on("GET", "/api/seller/tax-report", get_tax_report)
      .on("GET", "/api/orders/:id/invoices/:position/pdf", download_document);
}

}  // namespace usher::http

#include "actors/market/invoices/invoice_service.hpp"

#include <utility>

#include "actors/market/core/hosting.hpp"
#include "actors/market/core/sealing.hpp"
#include "actors/market/core/seller_rows.hpp"
#include "actors/market/core/upgrade.hpp"
#include "actors/market/invoices/invoicer_hosting.hpp"
#include "actors/runtime/entities/typed_kind.hpp"
#include "actors/runtime/queries/remote_queries.hpp"

namespace usher {
namespace invoice_query {
namespace {

struct OrdersToBill {
  static constexpr QueryId id = QueryNumber::orders_to_bill;
  using Item = OrderRow;
  std::optional<UserId> seller;
  PageRequest page;

  [[nodiscard]] ListPlan plan(const Runtime& runtime) const {
    return paged(runtime.lists, page).partial_if(true);
  }
  [[nodiscard]] Answered<Page<Item>> read(const Runtime& runtime, const ShardScan& scan) const {
    const RowQuery rows{
        static_cast<std::uint8_t>(View::orders_to_bill), seller ? owner_prefix(*seller) : "", {}};
    return read_view_page<Order, Item>(runtime.journal, rows, page, scan);
  }
};

struct Documents {
  static constexpr QueryId id = QueryNumber::documents;
  using Item = DocumentSummary;
  SellerPeriod period;
  PageRequest page;

  [[nodiscard]] ListPlan plan(const Runtime& runtime) const { return paged(runtime.lists, page); }
  [[nodiscard]] Answered<Page<Item>> read(const Runtime& runtime, const ShardScan& scan) const {
    return read_period<Item>(runtime.journal, View::documents, period, page, scan,
                             [](const OrderId&, const Order::State& order, std::size_t index) {
                               return summary_of(order.documents.value().at(index));
                             });
  }
};

InvoicerId invoicer_of(const UserId& seller) {
  return id_from_hash<InvoicerId>(seller.text, "invoicer");
}

}  // namespace
}  // namespace invoice_query

DocumentSummary summary_of(const Document& document) {
  return {document.order,      document.index,     document.number,  document.corrects,
          document.buyer.name, document.issued_at, document.is_test, document.tax_rate,
          document.gross(),    document.tax()};
}

InvoiceService::InvoiceService(RemoteQueries& queries) : queries_(queries) {
  define_lists<invoice_query::OrdersToBill, invoice_query::Documents>(queries, queries.runtime());
}

void InvoiceService::ask(UserId seller, Invoicer::Command command, AskOptions options,
                         Callback<Seen<Invoicer>> done) const {
  if (!all_nodes_read_release_0_4()) return done(awaits_upgrade());
  queries_.door().ask<Invoicer>(invoice_query::invoicer_of(seller), std::move(command), options,
                                std::move(done));
}

void InvoiceService::get(UserId seller, TimeMs deadline, Callback<Seen<Invoicer>> done) const {
  if (!all_nodes_read_release_0_4()) return done(rejected_as(Rejection::not_found));
  queries_.door().get<Invoicer>(invoice_query::invoicer_of(seller), deadline, std::move(done));
}

void InvoiceService::note(Document document, AskOptions options, Callback<Seen<Order>> done) const {
  const OrderId order = document.order;
  queries_.door().ask<Order>(order, Order::NoteDocument{std::move(document)}, options,
                             std::move(done));
}

void InvoiceService::orders_to_bill(std::optional<UserId> seller, PageRequest page,
                                    Callback<Page<OrderRow>> done) const {
  if (!all_nodes_read_release_0_4()) return done(Page<OrderRow>{});
  run_list(queries_, queries_.runtime(),
           invoice_query::OrdersToBill{std::move(seller), std::move(page)}, std::move(done));
}

void InvoiceService::documents_in(SellerPeriod period, PageRequest page,
                                  Callback<Page<DocumentSummary>> done) const {
  if (!all_nodes_read_release_0_4()) return done(Page<DocumentSummary>{});
  run_list(queries_, queries_.runtime(),
           invoice_query::Documents{std::move(period), std::move(page)}, std::move(done));
}

template struct Compiled<Invoicer>;

}  // namespace usher

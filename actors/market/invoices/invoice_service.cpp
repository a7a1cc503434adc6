#include "actors/market/invoices/invoice_service.hpp"

#include <utility>

#include "actors/market/core/answers.hpp"
#include "actors/market/core/hosting.hpp"
#include "actors/market/core/list_query.hpp"
#include "actors/market/core/sealing.hpp"
#include "actors/market/core/seller_rows.hpp"
#include "actors/market/core/upgrade.hpp"
#include "actors/market/invoices/invoicer_hosting.hpp"
#include "actors/runtime/entities/typed_kind.hpp"
#include "actors/runtime/queries/remote_queries.hpp"
#include "actors/runtime/tasks/door_tasks.hpp"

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

template <QueryId Number, class Row, auto RowOf>
struct DocumentsAs {
  static constexpr QueryId id = Number;
  using Item = Row;
  SellerPeriod period;
  PageRequest page;

  [[nodiscard]] ListPlan plan(const Runtime& runtime) const { return paged(runtime.lists, page); }
  [[nodiscard]] Answered<Page<Item>> read(const Runtime& runtime, const ShardScan& scan) const {
    return read_period<Item>(runtime.journal, View::documents, period, page, scan,
                             [](const OrderId&, const Order::State& order, std::size_t index) {
                               return RowOf(order.documents.value().at(index));
                             });
  }
};

DocumentSummary plain_summary_of(const Document& document) { return summary_of(document).summary; }

using Documents = DocumentsAs<QueryNumber::documents_by_rate, RatedDocument, summary_of>;
// Below cluster version 14, where a document has one rate.
using PlainDocuments = DocumentsAs<QueryNumber::documents, DocumentSummary, plain_summary_of>;

}  // namespace
}  // namespace invoice_query

InvoicerId invoicer_of(const UserId& seller) {
  return id_from_hash<InvoicerId>(seller.text, "invoicer");
}

RatedDocument summary_of(const Document& document) {
  return {
      {document.order, document.index, document.number, document.corrects, document.buyer.name,
       document.issued_at, document.is_test, document.tax_rate, document.gross(), document.tax()},
      document.sums_by_rate()};
}

InvoiceService::InvoiceService(RemoteQueries& queries) : queries_(queries) {
  define_lists<invoice_query::OrdersToBill, invoice_query::Documents,
               invoice_query::PlainDocuments>(queries, queries.runtime());
}

Task<Seen<Invoicer>> InvoiceService::ask(UserId seller, Invoicer::Command command,
                                         AskOptions options) const {
  // Below cluster version 15, a node would date the documents of a seller without a zone in UTC.
  const auto* set = std::get_if<Invoicer::SetDetails>(&command);
  const bool lacks_zone = set && set->details.time_zone.empty() && !all_nodes_read_release_0_6();
  if (!all_nodes_read_release_0_4() || !all_nodes_read(command) || lacks_zone)
    return answered<Seen<Invoicer>>(awaits_upgrade());
  return ask_aggregate<Invoicer>(queries_.door(), invoicer_of(seller), std::move(command), options);
}

Task<Seen<Invoicer>> InvoiceService::get(UserId seller, TimeMs deadline) const {
  if (!all_nodes_read_release_0_4())
    return answered<Seen<Invoicer>>(rejected_as(Rejection::not_found));
  return read_aggregate<Invoicer>(queries_.door(), invoicer_of(seller), deadline);
}

Task<Seen<Order>> InvoiceService::note(Document document, AskOptions options) const {
  const OrderId order = document.order;
  Order::NoteDocument note{std::move(document)};
  if (all_nodes_read_release_0_5()) note.may_reissue = true;
  return ask_aggregate<Order>(queries_.door(), order, std::move(note), options);
}

Task<Page<OrderRow>> InvoiceService::orders_to_bill(std::optional<UserId> seller,
                                                    PageRequest page) const {
  if (!all_nodes_read_release_0_4()) return answered<Page<OrderRow>>(Page<OrderRow>{});
  return read_list(queries_, queries_.runtime(),
                   invoice_query::OrdersToBill{std::move(seller), std::move(page)});
}

Task<Page<RatedDocument>> InvoiceService::documents_in(SellerPeriod period,
                                                       PageRequest page) const {
  Page<RatedDocument> found;
  if (!all_nodes_read_release_0_4()) co_return found;
  if (all_nodes_read_release_0_5()) {
    const invoice_query::Documents query{std::move(period), std::move(page)};
    co_return co_await read_list(queries_, queries_.runtime(), query);
  }
  const invoice_query::PlainDocuments query{std::move(period), std::move(page)};
  const auto plain = co_await read_list(queries_, queries_.runtime(), query);
  found.next = plain.next;
  for (const DocumentSummary& each : plain.rows)
    found.rows.push_back({each, {{each.tax_rate, each.gross, each.tax}}});
  co_return found;
}

template struct Compiled<Invoicer>;

}  // namespace usher

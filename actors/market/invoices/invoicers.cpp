#include "actors/market/invoices/invoicers.hpp"

#include <utility>

#include "actors/market/core/hosting.hpp"
#include "actors/market/core/list_query.hpp"
#include "actors/market/core/sealing.hpp"
#include "actors/market/core/seller_rows.hpp"
#include "actors/market/invoices/invoicer_hosting.hpp"
#include "actors/runtime/entities/typed_kind.hpp"

namespace usher {

InvoicerId invoicer_of(const UserId& seller) {
  return id_from_hash<InvoicerId>(seller.text, "invoicer");
}

RatedDocument summary_of(const Document& document) {
  return {
      {document.order, document.index, document.number, document.corrects, document.buyer.name,
       document.issued_at, document.is_test, document.tax_rate, document.gross(), document.tax()},
      document.sums_by_rate()};
}

ListPlan OrdersToBill::plan(const Runtime& runtime) const {
  return paged(runtime.lists, page).partial_if(true);
}
Answered<Page<OrderRow>> OrdersToBill::read(const Runtime& runtime, const ShardScan& scan) const {
  const RowQuery rows{
      static_cast<std::uint8_t>(View::orders_to_bill), seller ? owner_prefix(*seller) : "", {}};
  return read_view_page<Order, Item>(runtime.journal, rows, page, scan);
}
template struct CompiledList<OrdersToBill>;

ListPlan DocumentsIn::plan(const Runtime& runtime) const { return paged(runtime.lists, page); }
Answered<Page<RatedDocument>> DocumentsIn::read(const Runtime& runtime,
                                                const ShardScan& scan) const {
  return read_period<Item>(runtime.journal, View::documents, period, page, scan,
                           [](const OrderId&, const Order::State& order, std::size_t index) {
                             return summary_of(order.documents.value().at(index));
                           });
}
template struct CompiledList<DocumentsIn>;

template struct Compiled<Invoicer>;

}  // namespace usher

// Invoicers, and the lists of documents. Below cluster version 13 there are none.
#pragma once

#include <optional>
#include <string>

#include "actors/market/core/answers.hpp"
#include "actors/market/domain/invoices/invoicer.hpp"
#include "actors/market/domain/sales/order.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

class RemoteQueries;

struct DocumentSummary {
  OrderId order;
  std::uint64_t index = 0;
  std::string number;
  std::string corrects;
  std::string buyer;  // the name
  TimeMs issued_at = 0;
  bool is_test = false;
  std::uint64_t tax_rate = 0;
  Money gross;
  Money tax;
};
struct RatedDocument {
  DocumentSummary summary;
  std::vector<RateSum> rates;
};
[[nodiscard]] RatedDocument summary_of(const Document& document);

[[nodiscard]] InvoicerId invoicer_of(const UserId& seller);

class InvoiceService {
 public:
  explicit InvoiceService(RemoteQueries& queries);

  // A seller without details is rejected as not_found.
  Task<Seen<Invoicer>> ask(UserId seller, Invoicer::Command command, AskOptions options) const;
  Task<Seen<Invoicer>> get(UserId seller, TimeMs deadline) const;
  // Gives its order the copy.
  Task<Seen<Order>> note(Document document, AskOptions options) const;

  // Of one seller or of all, by seller and time of payment. Shards that are down are left out.
  Task<Page<OrderRow>> orders_to_bill(std::optional<UserId> seller, PageRequest page) const;
  // Oldest first.
  Task<Page<RatedDocument>> documents_in(SellerPeriod period, PageRequest page) const;

 private:
  RemoteQueries& queries_;
};

}  // namespace usher

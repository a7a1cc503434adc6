// Invoicers, and the lists of documents. Below cluster version 13 there are none.
#pragma once

#include <optional>
#include <string>

#include "actors/market/core/answers.hpp"
#include "actors/market/domain/sales/invoicer.hpp"
#include "actors/market/domain/sales/order.hpp"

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
[[nodiscard]] DocumentSummary summary_of(const Document& document);

class InvoiceService {
 public:
  explicit InvoiceService(RemoteQueries& queries);

  // A seller without details is rejected as not_found.
  void ask(UserId seller, Invoicer::Command command, AskOptions options,
           Callback<Seen<Invoicer>> done) const;
  void get(UserId seller, TimeMs deadline, Callback<Seen<Invoicer>> done) const;
  // Gives its order the copy.
  void note(Document document, AskOptions options, Callback<Seen<Order>> done) const;

  // Of one seller or of all, by seller and time of payment. Shards that are down are left out.
  void orders_to_bill(std::optional<UserId> seller, PageRequest page,
                      Callback<Page<OrderRow>> done) const;
  // Oldest first.
  void documents_in(SellerPeriod period, PageRequest page,
                    Callback<Page<DocumentSummary>> done) const;

 private:
  RemoteQueries& queries_;
};

}  // namespace usher

// Finding invoicers, and the lists of documents.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "actors/market/core/numbers.hpp"
#include "actors/market/domain/invoices/invoicer.hpp"
#include "actors/market/domain/sales/order.hpp"
#include "actors/market/market.hpp"
#include "actors/runtime/tasks/task.hpp"

namespace usher {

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

// The invoicer exists once its seller has entered details.
[[nodiscard]] InvoicerId invoicer_of(const UserId& seller);

// Of one seller or of all, by seller and time of payment. Shards that are down are left out.
struct OrdersToBill {
  static constexpr std::uint16_t id = QueryNumber::orders_to_bill;
  using Item = OrderRow;
  std::optional<UserId> seller;
  PageRequest page;

  [[nodiscard]] ListPlan plan(const Runtime& runtime) const;
  [[nodiscard]] Answered<Page<Item>> read(const Runtime& runtime, const ShardScan& scan) const;
};
extern template struct CompiledList<OrdersToBill>;

// Oldest first.
struct DocumentsIn {
  static constexpr std::uint16_t id = QueryNumber::documents_by_rate;
  using Item = RatedDocument;
  SellerPeriod period;
  PageRequest page;

  [[nodiscard]] ListPlan plan(const Runtime& runtime) const;
  [[nodiscard]] Answered<Page<Item>> read(const Runtime& runtime, const ShardScan& scan) const;
};
extern template struct CompiledList<DocumentsIn>;

// Issues the documents that orders are waiting for. Every step can be repeated, and several runs
// may overlap.
// `history` is 0, or else names the journal's latest restore. Answers with the number of documents.
// A seller who cannot be served fails the run, but not before the others have had their turns.
Task<std::size_t> issue_documents(Invocation call, std::uint64_t history);

}  // namespace usher

// Invoices and credit notes add up to what stays with the seller, and their numbers have no gaps.
#include <limits>

#include "actors/market/invoices/invoicers.hpp"
#include "tests/sim/shop/people.hpp"

namespace usher::sim::shop {
namespace {

constexpr std::size_t number_digits = 6;

Task<Seen<Invoicer>> enter_invoice_details(Invocation call) {
  const Invoicer::Command set = Invoicer::SetDetails{{{"Theatre", "Bonn"}, "", "", "UTC"}};
  return call.market.ask<Invoicer>(invoicer_of(call.user()), set, call.ask_options());
}

Task<Page<RatedDocument>> all_documents(Invocation call) {
  const SellerPeriod always{call.user(), 0, std::numeric_limits<TimeMs>::max()};
  return call.market.list(DocumentsIn{always, PageRequest{5'000, {}}});
}

// A run that fails is not repeated at once, because the next one follows soon.
Task<Done> try_to_issue(Invocation call, std::uint64_t history) {
  co_await attempt(issue_documents(call, history));
  co_return Done{};
}

void expect_numbers(Shop& shop, const UserId& seller, const std::vector<RatedDocument>& all) {
  std::map<std::string, std::multiset<int>> series;
  for (const auto& [document, rates] : all) {
    const std::size_t split = document.number.size() - number_digits;
    series[document.number.substr(0, split)].insert(std::stoi(document.number.substr(split)));
    const std::pair content{document.order, document.gross.minor};
    const auto known = shop.documents.try_emplace({seller, document.number}, content).first;
    shop.expect(known->second == content, "invoices", document.number + " names two documents");
  }
  for (const auto& [name, numbers] : series) {
    int next = 1;
    for (const int number : numbers)
      shop.expect(number == next++, "invoices", "there is a gap before " + std::to_string(number));
  }
}

// A reseller who is paid by payout issues no invoice.
void expect_billed(Shop& shop, Sale& sale, const Billed& billed) {
  const bool is_billed = sale.is_paid && sale.show && sale.show->tax_percent > 0 && !sale.by_payout;
  const Cents right = is_billed ? shop.books.staying(sale) : 0;
  // The tax is exact if all stays. Otherwise it lies between those of the lines' rates.
  std::map<Cents, Cents> by_rate;
  for (const Line& line : sale.lines) by_rate[sale.tax_percent_of(line)] += line.price;
  Cents least = tax_in(right, by_rate.begin()->first);
  Cents most = tax_in(right, by_rate.rbegin()->first);
  if (right == sale.total()) {
    least = 0;
    for (const auto& [percent, gross] : by_rate) least += tax_in(gross, percent);
    most = least;
  }
  // The tax of a part is rounded for each of its lines.
  const auto slack = right == 0 || right == sale.total() ? 0 : std::ssize(sale.lines);
  shop.expect(billed.gross == right && billed.tax >= least - slack && billed.tax <= most + slack,
              "invoices",
              "order " + sale.id.hex() + " is billed " + std::to_string(billed.gross) +
                  " with tax " + std::to_string(billed.tax) + " instead of " +
                  std::to_string(right) + " with " + std::to_string(least) + " to " +
                  std::to_string(most) + shop.notes[sale.first().id]);
}

}  // namespace

Cents tax_in(Cents gross, Cents percent) {
  return (2 * gross * percent + 100 + percent) / (2 * (100 + percent));
}

Story add_documents(Shop& shop, UserId seller, std::map<OrderId, Billed>& billed) {
  const auto page = co_await attempt(shop.client.call(seller, all_documents));
  expect_numbers(shop, seller, page.value().rows);
  for (const auto& [document, rates] : page->rows) {
    billed[document.order].gross += document.gross.minor;
    billed[document.order].tax += document.tax.minor;
    shop.count(document.gross < Money{} ? "credit note" : "invoice");
  }
  co_return Done{};
}

Story enter_invoice_details_of(Shop& shop, UserId seller) {
  co_await attempt(shop.client.call(seller, enter_invoice_details));
  co_return Done{};
}

Story enter_invoice_details(Shop& shop) {
  for (std::size_t i = 0; i < seller_count; ++i)
    co_await enter_invoice_details_of(shop, shop.people[i].id);
  co_return Done{};
}

Story issue_invoices(Shop& shop) {
  return shop.client.call(the_operator, try_to_issue, std::uint64_t{shop.restored ? 1U : 0U});
}

Story compare_invoices(Shop& shop) {
  const std::uint64_t history = shop.restored ? 1 : 0;
  co_await attempt(shop.client.call(the_operator, issue_documents, history));
  std::map<OrderId, Billed> billed;
  for (const ShowFacts& show : shop.books.shows) co_await add_documents(shop, show.seller, billed);
  for (auto& [id, sale] : shop.books.sales) expect_billed(shop, sale, billed[id]);
  co_return Done{};
}

}  // namespace usher::sim::shop

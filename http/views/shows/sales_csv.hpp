// A show's holds and sales as CSV for spreadsheets: UTF-8 with a byte order mark, and CRLF.
#pragma once

#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "actors/market/domain/sales/order.hpp"
#include "actors/market/domain/shows/show.hpp"
#include "actors/market/domain/tickets/ticket.hpp"
#include "actors/market/market.hpp"

namespace usher::http {

// Quotes the text. An apostrophe guards whatever a spreadsheet would run as a formula, even if it
// splits at the wrong separator, or would turn into a date or another number, such as 1-2 or 01.
[[nodiscard]] std::string spreadsheet_text(std::string_view text);

class SalesCsv {
 public:
  // With semicolons, prices have a decimal comma. The show must outlive this object.
  SalesCsv(const Show::State& show, const Currency& currency, char separator);

  // A ticket does not know who bought it second-hand, or whether real money paid for it.
  void learn(const OrderId& id, const Order::State& order);
  // The orders that have bought the ticket and have not been passed to learn().
  [[nodiscard]] std::vector<OrderId> unknown_orders(const Ticket::State& ticket) const;
  // One line for its hold, or for each of its sales. Skips a ticket that is free.
  void add(const TicketRow& ticket);
  [[nodiscard]] std::string take() { return std::move(text_); }

 private:
  struct Sale {
    OrderId order;
    Money price;
    bool is_resale = false;
  };
  struct KnownOrder {
    UserId buyer;
    bool is_test = false;
    std::vector<TicketId> voided = {};  // without a refund
  };

  // Those that lead to `last`, oldest first.
  [[nodiscard]] static std::vector<Sale> sales_up_to(const OrderId& last,
                                                     const Ticket::State& ticket);
  void add_sale(const TicketRow& ticket, const Sale& sale, const Ticket::Hold& present);
  void add_line(std::initializer_list<std::string_view> cells);

  const Show::State& show_;
  Currency currency_;
  char separator_;
  std::string text_;
  std::unordered_map<OrderId, KnownOrder> orders_;
};

}  // namespace usher::http

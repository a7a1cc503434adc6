// A show's holds and sales as CSV for spreadsheets: UTF-8 with a byte order mark, and CRLF.
#pragma once

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

#include "actors/market/domain/sales/order.hpp"
#include "actors/market/domain/shows/show.hpp"
#include "actors/market/domain/tickets/ticket.hpp"
#include "actors/market/market.hpp"

namespace usher::http {

// Quotes the text. An apostrophe guards whatever a spreadsheet would run as a formula, even if it
// splits at the wrong separator, or would turn into a date or another number, such as 1-2 or 01.
[[nodiscard]] std::string spreadsheet_text(std::string_view text);

void append_csv_line(std::string& text, char separator,
                     std::initializer_list<std::string_view> cells);
// With semicolons as separators, it has a decimal comma.
[[nodiscard]] std::string spreadsheet_amount(Money amount, const Currency& currency,
                                             char separator);

// Empty without a rate.
[[nodiscard]] std::string spreadsheet_rate(std::optional<std::uint64_t> rate, char separator);
[[nodiscard]] std::string spreadsheet_time(std::optional<TimeMs> time, const std::string& zone);

class SalesCsv {
 public:
  // The show must outlive this object.
  SalesCsv(const Show::State& show, const Currency& currency, char separator);

  // A ticket does not know who bought it second-hand, or whether real money paid for it.
  void learn(const OrderId& id, const Order::State& order);
  // The orders that have bought the ticket and have not been passed to learn().
  [[nodiscard]] std::vector<OrderId> unknown_orders(const Ticket::State& ticket) const;
  void learn_holder(const Ticket::State& ticket);
  // The buyers and holders that were learnt since the last call.
  [[nodiscard]] std::set<UserId> take_new_users() { return std::exchange(new_users_, {}); }
  void learn_addresses(const std::map<UserId, std::string>& addresses);
  // One line for its hold, or for each of its sales. Skips a ticket that is free.
  void add(const TicketRow& ticket);
  // It ends with the sales whose tickets have gone back on sale, or to a reseller.
  [[nodiscard]] std::string take();

 private:
  struct Sale {
    OrderId order;
    Money price;
    bool is_resale = false;
  };
  struct FormerTicket {
    OrderedSeat seat;
    std::string_view status;
  };
  struct KnownOrder {
    UserId buyer;
    bool is_test = false;
    bool is_resale = false;
    TimeMs paid_at = 0;
    std::string_view channel = {};
    std::string name = {};
    std::string code = {};
    std::vector<std::pair<TicketId, PriceParts>> parts = {};
    std::vector<FormerTicket> former = {};  // until their lines are written
    std::vector<std::pair<std::optional<TicketId>, GivenAnswer>> answers = {};
  };
  struct Line {
    const OrderedSeat& seat;
    OrderId id;
    const KnownOrder* order;  // null for a hold
    const UserId& buyer;
    std::string_view status;
    bool is_resale = false;
    std::optional<TimeMs> admitted_at = {};
    const UserId* holder = nullptr;
    bool is_passed_on = false;  // then the buyer's answers are not about its holder
  };

  // Those that lead to `last`, oldest first.
  [[nodiscard]] static std::vector<Sale> sales_up_to(const OrderId& last,
                                                     const Ticket::State& ticket);
  void add_sale(const TicketRow& ticket, const Sale& sale, const Ticket::Hold& present);
  void add_line(const Line& line);
  void note_user(const UserId& user);
  // Ends the last line with one more cell for each question.
  template <class CellOf>
  void append_answers(CellOf cell_of);
  void begin_lines();

  const Show::State& show_;
  Currency currency_;
  char separator_;
  std::string text_;
  std::map<OrderId, KnownOrder> orders_;
  std::unordered_map<std::string, std::string> addresses_;  // by user; empty if there is none
  std::set<UserId> new_users_;
  std::vector<Question> questions_;  // the show's, and then removed ones that have answers
};

// The extras and donations of a show's paid orders, in the same form.
[[nodiscard]] std::string extras_csv_header(char separator);
// One line for each unit.
void append_extras(std::string& csv, const OrderId& id, const Order::State& order,
                   const std::string& zone, const Currency& currency, char separator);

}  // namespace usher::http

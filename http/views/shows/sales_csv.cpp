#include "http/views/shows/sales_csv.hpp"

#include <algorithm>

#include "actors/market/domain/price_text.hpp"
#include "actors/market/shows/local_time.hpp"
#include "base/byte_order_mark.hpp"
#include "http/front/ascii.hpp"

namespace usher::http {
namespace {

bool begins_formula(std::string_view text) {
  text.remove_prefix(std::min(text.find_first_not_of(" \t\r\n\""), text.size()));
  for (const std::string_view sign : {"=", "+", "-", "@", "＝", "＋", "－", "＠"})
    if (text.starts_with(sign)) return true;
  return false;
}

bool would_be_converted(std::string_view text) {
  constexpr std::size_t plain_digits_max = 11;
  if (text.size() < 2 || !is_digit(text.front()) || !is_digit(text.back())) return false;
  if (std::all_of(text.begin(), text.end(), is_digit))
    return text.front() == '0' || text.size() > plain_digits_max;
  return text.find_first_not_of("0123456789-/.,:eE") == std::string_view::npos;
}

std::string_view export_status(const Ticket::State& ticket, const Ticket::Hold& hold) {
  if (!hold.sold) return "held";
  if (hold.voided) return "refunded";
  if (ticket.called_off) return "cancelled";
  return ticket.admission ? "checked in" : "sold";
}

}  // namespace

std::string spreadsheet_text(std::string_view text) {
  std::string cell = would_be_converted(text) ? "\"'" : "\"";
  for (std::size_t i = 0; i < text.size(); ++i) {
    const bool may_begin_cell =
        i == 0 || std::string_view{",;\t\r\n"}.find(text[i - 1]) != std::string_view::npos;
    if (may_begin_cell && begins_formula(text.substr(i))) cell += '\'';
    cell.append(text[i] == '"' ? 2 : 1, text[i]);
  }
  return cell + '"';
}

SalesCsv::SalesCsv(const Show::State& show, const Currency& currency, char separator)
    : show_(show), currency_(currency), separator_(separator), text_(utf8_bom) {
  add_line({"ticket", "order", "buyer", "category", "section", "row", "seat", "price", "currency",
            "status", "checked in at", "resale", "test"});
}

void SalesCsv::add_line(std::initializer_list<std::string_view> cells) {
  for (const std::string_view cell : cells) text_.append(cell).push_back(separator_);
  text_.back() = '\r';
  text_ += '\n';
}

void SalesCsv::learn(const OrderId& id, const Order::State& order) {
  const Order::Payment* payment = order.captured_payment();
  KnownOrder known{order.buyer, payment && payment->is_test()};
  for (const TicketReturn& returned : order.returns)
    if (returned.void_reason) known.voided.push_back(returned.ticket);
  orders_.insert_or_assign(id, std::move(known));
}

std::vector<SalesCsv::Sale> SalesCsv::sales_up_to(const OrderId& last,
                                                  const Ticket::State& ticket) {
  std::vector<Sale> sales{{last, ticket.face_value.value_or(ticket.listing.price)}};
  for (auto resale = ticket.resales.rbegin(); resale != ticket.resales.rend(); ++resale) {
    if (resale->to != sales.back().order) continue;
    sales.back() = {resale->to, resale->price, /*is_resale=*/true};
    sales.push_back({resale->from, resale->paid});
  }
  std::reverse(sales.begin(), sales.end());
  return sales;
}

std::vector<OrderId> SalesCsv::unknown_orders(const Ticket::State& ticket) const {
  std::vector<OrderId> unknown;
  if (const Ticket::Hold* last = ticket.sale())
    for (const Sale& sale : sales_up_to(last->order, ticket))
      if (!orders_.contains(sale.order)) unknown.push_back(sale.order);
  return unknown;
}

void SalesCsv::add(const TicketRow& ticket) {
  const Ticket::State& state = ticket.state;
  const Ticket::Hold* hold = state.sale();
  if (!hold && state.hold) hold = &*state.hold;
  if (!hold) return;
  for (const Sale& sale : sales_up_to(hold->order, state)) add_sale(ticket, sale, *hold);
}

void SalesCsv::add_sale(const TicketRow& ticket, const Sale& sale, const Ticket::Hold& present) {
  const Ticket::State& state = ticket.state;
  const auto found = orders_.find(sale.order);
  const KnownOrder* order = found == orders_.end() ? nullptr : &found->second;
  const bool is_last = sale.order == present.order;
  std::string_view status = is_last ? export_status(state, present) : "resold";
  if (order && std::count(order->voided.begin(), order->voided.end(), ticket.id) > 0)
    status = "void";
  std::string_view is_test;
  if (order) is_test = order->is_test ? "yes" : "no";
  std::string price = price_text(sale.price, currency_);
  if (separator_ == ';') std::replace(price.begin(), price.end(), '.', ',');
  std::string admitted;
  if (state.admission && is_last) {
    admitted = offset_time_text(state.admission->at, show_.details.time_zone);
    admitted.resize(admitted.find_last_of("+-"));
    std::replace(admitted.begin(), admitted.end(), 'T', ' ');
  }
  const Ticket::Seat& seat = state.seat;
  const bool has_category = seat.category < show_.categories.size();
  add_line({spreadsheet_text(ticket.id.hex()), spreadsheet_text(sale.order.hex()),
            spreadsheet_text(order ? order->buyer.text : state.buyer.text),
            spreadsheet_text(has_category ? show_.categories[seat.category].name : ""),
            spreadsheet_text(seat.section), spreadsheet_text(seat.row),
            spreadsheet_text(seat.number), price, currency_.code, status, admitted,
            sale.is_resale ? "yes" : "no", is_test});
}

}  // namespace usher::http

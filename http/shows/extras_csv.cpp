// The extras and donations of a show's paid orders as CSV, in the form of sales_csv.hpp.
#include "actors/market/domain/sales/order_number.hpp"
#include "base/byte_order_mark.hpp"
#include "http/shows/sales_csv.hpp"

namespace usher::http {

std::string extras_csv_header(char separator) {
  std::string csv{utf8_bom};
  append_csv_line(csv, separator,
                  {"order", "order number", "extra", "donation", "price", "currency", "tax rate",
                   "tax", "status", "test", "purchased at", "buyer name"});
  return csv;
}

void append_extras(std::string& csv, const OrderId& id, const Order::State& order,
                   const std::string& zone, const Currency& currency, char separator) {
  const auto amount = [&](Money money) { return spreadsheet_amount(money, currency, separator); };
  for (const OrderedSeat& line : order.show.value().extras()) {
    std::string_view status = order.is_called_off ? "cancelled" : "sold";
    if (const TicketReturn* returned = order.find_return(line.ticket))
      status = returned->void_reason ? "void" : "refunded";
    append_csv_line(
        csv, separator,
        {spreadsheet_text(id.hex()), spreadsheet_text(OrderNumber::of(id).text()),
         spreadsheet_text(line.category), line.extra.value().is_donation ? "yes" : "no",
         amount(line.price), currency.code,
         spreadsheet_rate(line.extra.value().tax_rate, separator),
         amount(line.parts.value_or(PriceParts{}).tax), status,
         order.captured_payment()->is_test() ? "yes" : "no", spreadsheet_time(order.ended_at, zone),
         spreadsheet_text(order.contact.value_or(Contact{}).name)});
  }
}

}  // namespace usher::http

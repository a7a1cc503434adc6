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
            "status", "checked in at"});
}

void SalesCsv::add_line(std::initializer_list<std::string_view> cells) {
  for (const std::string_view cell : cells) text_.append(cell).push_back(separator_);
  text_.back() = '\r';
  text_ += '\n';
}

void SalesCsv::add(const TicketRow& ticket) {
  const Ticket::State& state = ticket.state;
  const Ticket::Hold* hold = state.sale();
  if (!hold && state.hold) hold = &*state.hold;
  if (!hold) return;
  std::string price = price_text(state.face_value.value_or(state.listing.price), currency_);
  if (separator_ == ';') std::replace(price.begin(), price.end(), '.', ',');
  std::string admitted;
  if (state.admission) {
    admitted = offset_time_text(state.admission->at, show_.details.time_zone);
    admitted.resize(admitted.find_last_of("+-"));
    std::replace(admitted.begin(), admitted.end(), 'T', ' ');
  }
  const Ticket::Seat& seat = state.seat;
  const bool has_category = seat.category < show_.categories.size();
  add_line({spreadsheet_text(ticket.id.hex()), spreadsheet_text(hold->order.hex()),
            spreadsheet_text(state.buyer.text),
            spreadsheet_text(has_category ? show_.categories[seat.category].name : ""),
            spreadsheet_text(seat.section), spreadsheet_text(seat.row),
            spreadsheet_text(seat.number), price, currency_.code, export_status(state, *hold),
            admitted});
}

}  // namespace usher::http

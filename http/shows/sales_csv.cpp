#include "http/shows/sales_csv.hpp"

#include <algorithm>

#include "actors/market/domain/price_text.hpp"
#include "actors/market/domain/sales/basket_money.hpp"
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
    const bool may_begin_cell = i == 0 || std::string_view{",;\t\r\n"}.contains(text[i - 1]);
    if (may_begin_cell && begins_formula(text.substr(i))) cell += '\'';
    cell.append(text[i] == '"' ? 2 : 1, text[i]);
  }
  return cell + '"';
}

void append_csv_line(std::string& text, char separator,
                     std::initializer_list<std::string_view> cells) {
  for (const std::string_view cell : cells) text.append(cell).push_back(separator);
  text.back() = '\r';
  text += '\n';
}

std::string spreadsheet_amount(Money amount, const Currency& currency, char separator) {
  std::string text = price_text(amount, currency);
  if (separator == ';') std::replace(text.begin(), text.end(), '.', ',');
  return text;
}

std::string spreadsheet_rate(std::optional<std::uint64_t> rate, char separator) {
  std::string text = rate ? tax_rate_text(*rate) : "";
  if (separator == ';') std::ranges::replace(text, '.', ',');
  return text;
}

std::string spreadsheet_time(std::optional<TimeMs> time, const std::string& zone) {
  if (!time) return {};
  std::string text = offset_time_text(*time, zone);
  text.resize(text.find_last_of("+-"));
  std::replace(text.begin(), text.end(), 'T', ' ');
  return text;
}

SalesCsv::SalesCsv(const Show::State& show, const Currency& currency, char separator)
    : show_(show),
      currency_(currency),
      separator_(separator),
      questions_(show.details.questions.value_or(std::vector<Question>{})) {}

template <class CellOf>
void SalesCsv::append_answers(CellOf cell_of) {
  text_.resize(text_.size() - 2);
  for (const Question& question : questions_)
    text_ += separator_ + spreadsheet_text(cell_of(question));
  text_ += "\r\n";
}

// The columns are fixed from here on.
void SalesCsv::begin_lines() {
  if (!text_.empty()) return;
  text_ = utf8_bom;
  append_csv_line(
      text_, separator_,
      {"ticket",      "order",       "buyer",  "category",      "section", "row",  "seat",
       "price",       "currency",    "status", "checked in at", "resale",  "test", "purchased at",
       "buyer name",  "buyer email", "holder", "holder email",  "channel", "code", "discount",
       "booking fee", "tax"});
  append_answers([](const Question& question) { return question.text; });
}

void SalesCsv::note_user(const UserId& user) {
  if (addresses_.try_emplace(user.text).second) new_users_.insert(user);
}

void SalesCsv::learn(const OrderId& id, const Order::State& order) {
  const Order::Payment* payment = order.captured_payment();
  const Contact contact = order.contact.value_or(Contact{});
  const auto tender = payment ? counter_tender(*payment) : std::nullopt;
  KnownOrder known{order.buyer,    payment && payment->is_test(),        order.resale.has_value(),
                   order.ended_at, tender ? name_of(*tender) : "online", contact.name};
  if (!contact.email.empty()) addresses_[order.buyer.text] = contact.email;
  note_user(order.buyer);
  if (const auto& show = order.show) {
    if (show->code) known.code = show->code->text;
    for (const OrderedSeat& seat : show->tickets()) {
      if (seat.parts) known.parts.emplace_back(seat.ticket, *seat.parts);
      if (const TicketReturn* returned = order.find_return(seat.ticket))
        known.former.push_back({seat, returned->void_reason ? "void" : "refunded"});
      else if (order.find_resale(seat.ticket))
        known.former.push_back({seat, "resold"});
    }
  }
  if (const auto& answers = order.answers) {
    for (const Question& question : answers->asked)
      if (text_.empty() && !std::ranges::contains(questions_, question.id, &Question::id))
        questions_.push_back(question);
    for (const GivenAnswer& answer : answers->given)
      known.answers.emplace_back(
          answer.ticket ? std::optional{order.show.value().seats.at(*answer.ticket).ticket}
                        : std::nullopt,
          answer);
  }
  orders_.insert_or_assign(id, std::move(known));
}

void SalesCsv::learn_holder(const Ticket::State& ticket) {
  if (ticket.valid_code()) note_user(ticket.sale()->holder.value_or(ticket.buyer));
}

void SalesCsv::learn_addresses(const std::map<UserId, std::string>& addresses) {
  for (const auto& [user, address] : addresses) addresses_[user.text] = address;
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
  if (!hold || state.is_extra()) return;
  for (const Sale& sale : sales_up_to(hold->order, state)) add_sale(ticket, sale, *hold);
}

void SalesCsv::add_sale(const TicketRow& ticket, const Sale& sale, const Ticket::Hold& present) {
  const Ticket::State& state = ticket.state;
  const Ticket::Seat& place = state.seat;
  const bool has_category = place.category < show_.categories.size();
  const OrderedSeat seat{
      ticket.id,     sale.price, has_category ? show_.categories[place.category].name : "",
      place.section, place.row,  place.number};
  const auto found = orders_.find(sale.order);
  KnownOrder* order = found == orders_.end() ? nullptr : &found->second;
  const bool is_last = sale.order == present.order;
  Line line{seat,
            sale.order,
            order,
            order ? order->buyer : state.buyer,
            is_last ? export_status(state, present) : "resold",
            sale.is_resale};
  if (order)
    std::erase_if(order->former, [&](const FormerTicket& each) {
      if (each.seat.ticket == ticket.id && each.status == "void") line.status = each.status;
      return each.seat.ticket == ticket.id;
    });
  if (is_last && state.admission) line.admitted_at = state.admission->at;
  if (is_last && state.valid_code()) line.holder = present.holder ? &*present.holder : &state.buyer;
  line.is_passed_on = !is_last || present.transferred;
  add_line(line);
}

std::string SalesCsv::take() {
  begin_lines();
  for (const auto& [id, order] : orders_)
    for (const FormerTicket& each : order.former) {
      Line line{each.seat, id, &order, order.buyer, each.status, order.is_resale};
      line.is_passed_on = each.status == "resold";
      add_line(line);
    }
  return std::move(text_);
}

void SalesCsv::add_line(const Line& line) {
  begin_lines();
  const auto time_cell = [&](std::optional<TimeMs> time) {
    return spreadsheet_time(time, show_.details.time_zone);
  };
  static const KnownOrder unknown;
  const KnownOrder& order = line.order ? *line.order : unknown;
  const OrderedSeat& seat = line.seat;
  const auto amount = [&](Money money) { return spreadsheet_amount(money, currency_, separator_); };
  const auto address = [&](const UserId* user) {
    const auto found = user ? addresses_.find(user->text) : addresses_.end();
    return spreadsheet_text(found == addresses_.end() ? "" : found->second);
  };
  PriceParts parts;
  for (const auto& [ticket, each] : order.parts)
    if (ticket == seat.ticket) parts = each;
  std::string_view is_test;
  if (line.order) is_test = order.is_test ? "yes" : "no";
  append_csv_line(text_, separator_,
                  {spreadsheet_text(seat.ticket.hex()),
                   spreadsheet_text(line.id.hex()),
                   spreadsheet_text(line.buyer.text),
                   spreadsheet_text(seat.category),
                   spreadsheet_text(seat.section),
                   spreadsheet_text(seat.row),
                   spreadsheet_text(seat.number),
                   amount(seat.price),
                   currency_.code,
                   line.status,
                   time_cell(line.admitted_at),
                   line.is_resale ? "yes" : "no",
                   is_test,
                   time_cell(line.order ? std::optional{order.paid_at} : std::nullopt),
                   spreadsheet_text(order.name),
                   address(line.order ? &line.buyer : nullptr),
                   spreadsheet_text(line.holder ? line.holder->text : ""),
                   address(line.holder),
                   order.channel,
                   spreadsheet_text(order.code),
                   amount(parts.discount),
                   amount(parts.fee),
                   amount(parts.tax)});
  append_answers([&](const Question& question) -> std::string_view {
    for (const auto& [ticket, answer] : order.answers)
      if (answer.question == question.id && !line.is_passed_on &&
          (!ticket || ticket == seat.ticket))
        return answer.value;
    return {};
  });
}

}  // namespace usher::http

#include "actors/market/mail/printed_tickets.hpp"

#include "actors/market/admission/admission_service.hpp"
#include "actors/market/admission/entry.hpp"
#include "actors/market/admission/test_sales.hpp"
#include "actors/market/domain/sales/order_number.hpp"
#include "actors/market/identity/identity_service.hpp"
#include "actors/market/organisations/membership.hpp"
#include "actors/market/sales/order_service.hpp"
#include "actors/market/shows/local_time.hpp"
#include "actors/market/shows/show_summary.hpp"

namespace usher {

std::string seat_text(const Ticket::Seat& seat, const Language& language) {
  std::string text = seat.section;
  const auto add = [&text](const std::string& part) { text += (text.empty() ? "" : ", ") + part; };
  if (!seat.row.empty()) add(language.say("Row {text}", {{"text", seat.row}}));
  if (!seat.number.empty()) add(language.say("Seat {text}", {{"text", seat.number}}));
  return text.empty() ? language.say("General admission") : text;
}

namespace {

// It does not follow a ticket to another holder.
std::string name_on(const Pass& pass, const Order::State* order) {
  const auto position = order ? order->position_of(pass.id) : std::nullopt;
  if (!position || !order->answers || pass.ticket.sale()->transferred) return {};
  return order->answers->name_at(*position);
}

std::string category_text(const std::string& category, const Pass& pass, const Language& language) {
  if (pass.season.empty()) return category;
  return language.say("{text}, season ticket \"{name}\"",
                      {{"text", category}, {"name", pass.season}});
}

void add_rule_of_entry(PrintedTicket& page, const Ticket::State& ticket, const ShowSummary& show,
                       const Language& language) {
  const auto all = entry_times(show, show.occasion.starts_at);
  const Ticket::EntryTimes* times = ticket.find_own(all);
  if (!times) return;
  const auto at = [&](TimeMs time) { return language.time(time, show.occasion.time_zone); };
  if (times->day)
    page.note = language.say(
        "This code admits one person, once a day. Keep it private. It stops working if the ticket "
        "is transferred, resold or refunded.");
  else
    page.facts.push_back({language.say("Entry"),
                          at(times->allowed.from) + '\n' +
                              language.say("until {text}", {{"text", at(times->allowed.until)}})});
}

void mark_as_test(PrintedTicket& page, const Language& language) {
  page.is_test = true;
  page.facts.insert(page.facts.begin(),
                    {language.say("TEST"), language.say("No real money was paid")});
  page.note = language.say("This is a test. It is not valid once the shop takes real money.");
}

PrintedTicket page_for(const Pass& pass, const std::optional<ShowSummary>& show,
                       const Order::State* order, const Currency& currency,
                       const Language& language) {
  const Ticket::State& ticket = pass.ticket;
  PrintedTicket page{ticket.listing.title, pass.code, {}};
  page.note = language.say(
      "This code admits one person, once. Keep it private. It stops working if the ticket is "
      "transferred, resold or refunded.");
  if (std::string name = name_on(pass, order); !name.empty())
    page.facts.push_back({language.say("Name"), std::move(name)});
  std::string seller = ticket.listing.owner.text;
  if (show) {
    const Occasion& occasion = show->occasion;
    page.title = occasion.title;
    page.day = local_date_text(occasion.starts_at, occasion.time_zone);
    page.seat = ticket.seat.row + ticket.seat.number;
    seller = show->organizer;
    std::string when = language.time_at_venue(occasion.starts_at, occasion.time_zone);
    if (occasion.ends_at)
      when += '\n' + language.say(
                         "until {text}",
                         {{"text", language.time_at_venue(*occasion.ends_at, occasion.time_zone)}});
    page.facts.push_back({language.say("When"), std::move(when)});
    if (occasion.doors_at)
      page.facts.push_back(
          {language.say("Doors"), language.time_at_venue(*occasion.doors_at, occasion.time_zone)});
    add_rule_of_entry(page, ticket, *show, language);
    page.facts.push_back({language.say("Venue"), occasion.place()});
    page.facts.push_back({language.say("Seat"), seat_text(ticket.seat, language)});
    if (ticket.seat.category < show->categories.size())
      page.facts.push_back({language.say("Category"),
                            category_text(show->categories[ticket.seat.category], pass, language)});
  }
  const Money paid = ticket.resale ? ticket.resale->paid : ticket.listing.price;
  page.facts.push_back({language.say("Price"), language.amount(paid, currency)});
  if (!seller.empty()) page.facts.push_back({language.say("Seller"), std::move(seller)});
  page.facts.push_back({language.say("Door reference"), pass.reference});
  if (language.tag().empty())
    page.facts.push_back({language.say("Ticket"), pass.id.hex()});
  else if (!ticket.sale()->transferred)
    page.facts.push_back({language.say("Order"), OrderNumber::of(pass.order).text()});
  return page;
}

}  // namespace

Task<std::vector<PrintedTicket>> printable_tickets(Invocation call,
                                                   std::variant<OrderId, TicketId> id,
                                                   Currency currency, Language language) {
  AdmissionService& admission = call.market.admission;
  std::vector<Pass> passes;
  if (const auto* order = std::get_if<OrderId>(&id))
    passes = co_await admission.passes_of(*order, call.user(), call.deadline());
  else
    passes.push_back(
        co_await admission.pass_of(std::get<TicketId>(id), call.user(), call.deadline()));
  std::optional<ShowSummary> show;  // an order's tickets are all for one show
  if (!passes.empty() && passes.front().ticket.listing.show)
    show = co_await show_summary(call, *passes.front().ticket.listing.show);
  Seen<Order> order;
  if (show && !show->questions.empty())
    order = co_await call.market.orders.get(passes.front().order, call.deadline());
  std::vector<PrintedTicket> pages;
  for (const Pass& pass : passes)
    if (!pass.code.empty())
      pages.push_back(page_for(pass, show, order.state.get(), currency, language));
  if (pages.empty()) co_return pages;
  const bool is_test = co_await is_test_sale(call, passes.front().order);
  const auto brand = co_await attempt(call.market.identity.brand(call));
  for (PrintedTicket& page : pages) {
    page.brand = brand.value_or(nullptr);
    if (is_test) mark_as_test(page, language);
  }
  co_return pages;
}

Task<std::vector<PrintedTicket>> printable_gift_card(Invocation call, Order::State card,
                                                     Currency currency, Language language,
                                                     std::string shop_url) {
  const GiftCard& terms = card.gift_card.value();
  PrintedTicket page{language.say("Gift card"),
                     terms.code,
                     {{language.say("Value"), language.amount(card.total(), currency)},
                      {language.say("Code"), terms.code}}};
  const auto seller = co_await name_of_seller(call, terms.seller);
  if (!seller.empty()) page.facts.push_back({language.say("Seller"), seller});
  if (!shop_url.empty()) page.facts.push_back({language.say("Shop"), shop_url});
  page.note = language.say(
      "Enter this code when you pay for tickets, or show it at the box office. It does not expire, "
      "and can be spent in parts. Whoever has it can spend it.");
  if (was_paid_as_test(card)) mark_as_test(page, language);
  const auto brand = co_await attempt(call.market.identity.brand(call));
  page.brand = brand.value_or(nullptr);
  co_return std::vector<PrintedTicket>(1, page);
}

}  // namespace usher

#include "http/audience/audience_forms.hpp"

#include <algorithm>
#include <utility>

#include "actors/market/admission/gifts.hpp"
#include "actors/market/shows/local_time.hpp"
#include "http/core/common_forms.hpp"
#include "http/shows/imports/cells.hpp"

namespace usher::http {
namespace audience_forms {
namespace {

constexpr DurationMs usual_time_to_pay_ms = DurationMs{14} * 86'400'000;

struct MoveIds {
  std::string from;
  std::string to;
};

const Form<MoveIds> move_form{
    std::nullopt, {{"from", {}, as::Text{}, &MoveIds::from}, {"to", {}, as::Text{}, &MoveIds::to}}};

Phrase wrong_moves() {
  return phrase("must be a list of 1 to {0} objects with the ticket ids from and to",
                Order::tickets_max);
}

void add_moves(const FormField& list, std::vector<WantedMove>& moves,
               const std::vector<FormField>& items) {
  for (const FormField& item : items) {
    MoveIds ids;
    move_form.read(item, ids);
    const auto from = TicketId::parse(ids.from), to = TicketId::parse(ids.to);
    if (!from || !to) return list.refuse(wrong_moves());
    moves.push_back({*from, *to});
  }
}

// It may be less than the gateway can charge, and need not be on its grid.
void read_received(const FormField& field, Receipt& receipt) {
  if (field.is_blank()) return;
  ValidationLimits any = field.limits();
  any.price_minor_min = any.price_minor_step = 1;
  const auto amount = read_show_price(field.text(), any);
  receipt.amount = amount.value_or(Money{});
  if (receipt.amount == Money{})
    field.refuse(amount ? phrase("must be more than 0") : amount.error());
}

void read_deadline(const FormField& field, PayBy& pay) {
  const Occasion& show = *pay.show;
  if (field.is_blank()) {
    pay.deadline = std::min(pay.now + usual_time_to_pay_ms,
                            pay.now < show.starts_at ? show.starts_at : show.end());
    return;
  }
  const auto next_day = start_of_day(field.text(), show.time_zone, 1);
  const auto time = next_day ? *next_day - 60'000 : parse_local_time(field.text(), show.time_zone);
  if (!time) return field.refuse(time.error());
  if (*time <= pay.now || start_of_day(field.text(), show.time_zone).value_or(*time) > show.end())
    field.refuse(phrase("must be in the future, and not after the show"));
  pay.deadline = std::min(*time, show.end());
}

}  // namespace
}  // namespace audience_forms

const Form<AtCounter> counter_sale_form{
    code::invalid_order,
    {{optional_contact_form, &AtCounter::contact},
     // with_additions() reads the last two, whose tender is not known yet.
     {"payment", phrase("Payment"),
      as::Choice<Tender>{{{"cash", Tender::cash},
                          {"terminal", Tender::terminal},
                          {"complimentary", Tender::complimentary},
                          {"later", Tender::cash},
                          {"basket", Tender::cash}},
                         phrase("must be cash, terminal, complimentary, later or basket")},
      [](AtCounter& counter) -> Tender& { return counter.sale.tender; }}}};

const Form<std::vector<WantedMove>> moves_form{
    code::invalid_order,
    {{"moves", phrase("Moves"),
      as::List{1, Order::tickets_max, audience_forms::wrong_moves(), as::required,
               &audience_forms::move_form},
      audience_forms::add_moves}}};

const Form<Receipt> receipt_form{
    code::invalid_receipt,
    {{"payment", phrase("Payment"), tender_choice(as::required), &Receipt::tender},
     {"amount", phrase("The amount"), audience_forms::read_received}}};

const Form<ShowMessage> message_form{
    code::invalid_message,
    {{"subject", phrase("The subject"), as::Line{ShowMessage::subject_length_max},
      &ShowMessage::subject},
     {"text", phrase("The text"), as::Lines{ShowMessage::text_length_max}, &ShowMessage::text}}};

const Form<PayBy> pay_by_form{code::invalid_order,
                              {{"payBy", phrase("The deadline"), audience_forms::read_deadline}}};

Validated<TimeMs> read_pay_by(const Body& body, const Occasion& show, TimeMs now) {
  return pay_by_form.read(body, {&show, now}).transform([](const PayBy& pay) {
    return pay.deadline;
  });
}

const Form<OrderSearch> search_form{
    code::invalid_parameter,
    {{"text", phrase("The text"), as::Line{OrderSearch::length_max}, &OrderSearch::text},
     {"showId", phrase("The show"), as::Id<ShowId>{}, &OrderSearch::show}}};

const Form<WantedGift> gift_form{
    code::invalid_gift,
    {{"ticketIds", phrase("The field {0}", "ticketIds"),
      as::Values<TicketId>{
          {1, gift_tickets_max,
           phrase("must be a list of 1 to {0} different ticket ids", gift_tickets_max)},
          as::parse_id<TicketId>},
      &WantedGift::tickets},
     [](const FormField&, WantedGift& gift) { std::ranges::sort(gift.tickets); },
     {"email", phrase("The e-mail address"), as::Email{as::optional}, &WantedGift::email}}};

}  // namespace usher::http

#include "http/sales/order_additions.hpp"

#include <algorithm>
#include <utility>

#include "http/core/common_forms.hpp"
#include "http/front/ascii.hpp"
#include "http/shows/offer_form.hpp"

namespace usher::http {
namespace order_additions {
namespace {

using Answers = std::vector<GivenAnswer>;

// The names of the object's members are the IDs of questions.
void add_answers(const FormField& object, std::optional<std::uint64_t> ticket, Answers& answers) {
  static const FieldLabel label{phrase("The answer")};
  const auto ids = object.names();
  if (!object.is_object() || ids.size() > Question::per_show_max ||
      std::ranges::any_of(ids,
                          [](std::string_view id) { return id.size() > question_id_bytes_max; }))
    return object.refuse(
        phrase("The answers"),
        phrase("must be an object with the IDs of at most {0} questions", Question::per_show_max));
  for (const std::string_view id : ids) {
    GivenAnswer answer{std::string{id}, ticket, {}};
    if (const FormField given = object.member(id, label); given.is_boolean())
      answer.value = given.text() == "true" ? "yes" : "no";
    else
      as::Line{Question::text_length_max, as::optional}.read(given, answer.value);
    if (!answer.value.empty()) answers.push_back(std::move(answer));
  }
}

std::function<FieldShape()> answers_shape(FieldShape::Type type, std::optional<std::uint64_t> max) {
  return
      [=] { return FieldShape{.type = type, .max = max, .members_max = Question::per_show_max}; };
}

void read_ticket_answers(const FormField& list, Answers& answers) {
  for (const FormField& ticket : as::objects_in(list, Order::tickets_max))
    add_answers(ticket, ticket.index(), answers);
}

const Form<WantedExtra> extra_form{
    std::nullopt,
    {{"name", phrase("The name"), as::Name{}, &WantedExtra::name},
     {"quantity", phrase("The quantity"), as::Whole{0, Order::lines_max - 1},
      [](WantedExtra& extra, as::Whole::Value count) { extra.quantity = count.value_or(0); }},
     {"amount", phrase("The amount"), as::Price{as::optional},
      [](WantedExtra& extra, Money amount) { extra.amount = amount; }}}};

struct Additions : OrderAdditions {
  bool is_at_counter = false;
};

void read_paying_later(const FormField& form, Additions& additions) {
  bool pays_later = additions.is_at_counter && form["payment"].text() == "later";
  if (!additions.is_at_counter) pay_later_form.read(form, pays_later);
  if (!pays_later) {
    for (const char* name : {"invoice", "payBy"})
      form[name].refuse_if_set(phrase("can only be given for an order that is paid later"));
    return;
  }
  PayLater& later = additions.pay_later.emplace(PayLater{additions.is_at_counter});
  invoice_form.read(form, later.wants_invoice);
  for (const auto& [name, label] :
       {std::pair{"name", phrase("The name")}, std::pair{"address", phrase("The address")}})
    if (later.wants_invoice && trimmed(form[name].plain_text(), " \t\r\n").empty())
      form[name].refuse(label, phrase("is required for an invoice"));
}

const Form<Additions> additions_form{code::invalid_order,
                                     {{extras_form, &Additions::extras}, read_paying_later}};

}  // namespace
}  // namespace order_additions

const Form<std::vector<GivenAnswer>> answers_form{
    code::invalid_answer,
    {{"answers",
      {},
      order_additions::answers_shape(FieldShape::Type::object, std::nullopt),
      [](const FormField& own, std::vector<GivenAnswer>& answers) {
        if (own.is_given() && !own.is_null())
          order_additions::add_answers(own, std::nullopt, answers);
      }},
     {"ticketAnswers", phrase("The answers"),
      order_additions::answers_shape(FieldShape::Type::list, Order::tickets_max),
      order_additions::read_ticket_answers}}};

// A quantity or an amount of zero orders nothing.
const Form<std::vector<WantedExtra>> extras_form{
    std::nullopt,
    {{"extras", phrase("Extras"), as::Records{order_additions::extra_form, Show::extras_max},
      itself},
     [](const FormField&, std::vector<WantedExtra>& extras) {
       std::erase_if(extras, [](const WantedExtra& each) {
         return each.quantity == 0 || each.amount == Money{};
       });
     }}};

const Form<bool> pay_later_form{std::nullopt,
                                {{"payLater", phrase("Paying later"), as::Flag{},
                                  [](const FormField& field, bool& value, bool pays_later) {
                                    if (pays_later && field.limits().makes_payouts)
                                      field.refuse(phrase("needs a shop without payouts"));
                                    value = pays_later;
                                  }}}};

const Form<bool> invoice_form{std::nullopt, {{"invoice", phrase("Invoice"), as::Flag{}, itself}}};

Validated<OrderRequest> with_additions(OrderRequest order, const Body& body, bool is_at_counter) {
  auto answers = answers_form.read(body);
  if (!answers) return std::unexpected{std::move(answers.error())};
  auto read = order_additions::additions_form.read(body, {{}, is_at_counter});
  if (!read) return std::unexpected{std::move(read.error())};
  OrderAdditions& additions = order.additions = static_cast<OrderAdditions&&>(*read);
  additions.answers.given = *std::move(answers);
  if (additions.pay_later && !is_at_counter) {
    auto contact = contact_form.read(body);
    if (!contact) return std::unexpected{std::move(contact.error())};
    additions.contact = *std::move(contact);
    additions.contact.email.clear();
  }
  if (is_at_counter && body["payment"].text() == "basket")
    additions.basket_terms = BasketTerms{/*by_staff=*/true};
  if (!additions.empty()) order.show = order.show_id();
  return order;
}

}  // namespace usher::http

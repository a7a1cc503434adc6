// The forms of codes, the box office, baskets, invoices and messages: any bytes give a readable
// error, or values within their limits.
#include <cstdint>
#include <cstdlib>
#include <string>

#include "actors/market/baskets/gift_card_code.hpp"
#include "base/text.hpp"
#include "http/audience/audience_forms.hpp"
#include "http/baskets/basket_forms.hpp"
#include "http/codes/code_forms.hpp"
#include "http/core/common_forms.hpp"
#include "http/front/text.hpp"
#include "http/invoices/invoice_forms.hpp"
#include "http/sales/order_additions.hpp"
#include "tests/fuzz/target.hpp"
#include "tests/support/forms.hpp"

namespace office_forms_fuzz {

namespace {

using namespace usher;
using namespace usher::http;

void demand(bool condition) {
  if (!condition) std::abort();
}

void check_text(const std::string& text, std::size_t length_max) {
  demand(is_utf8(text) && count_code_points(text) <= length_max && !text.contains('\r'));
}

template <class T>
bool is_valid(const Validated<T>& read) {
  if (read) return true;
  demand(!read.error().empty());
  for (const auto& complaint : read.error()) demand(is_utf8(complaint.message));
  return false;
}

void check_basket_forms(const Body& body) {
  if (const auto basket = basket_form.read(body); is_valid(basket))
    demand(!basket->orders.empty() && basket->orders.size() <= Basket::orders_max &&
           basket->gift_cards.size() <= Basket::gift_cards_max &&
           basket->due.value_or(Money{}) >= Money{});
  if (const auto given = exchange_form.read(body); is_valid(given) && *given)
    demand(!(*given)->tickets.empty() && (*given)->tickets.size() <= Order::tickets_max);
  if (const auto given = return_form.read(body); is_valid(given))
    demand(given->tickets.size() <= Order::tickets_max);
  if (const auto season = season_form.read(body); is_valid(season)) {
    check_text(season->name, season_name_length_max);
    demand(season->shows.size() >= Season::nights_min && !season->prices.empty() &&
           season->shows.size() <= Season::nights_max);
  }
  if (const auto card = gift_card_form.read(body); is_valid(card)) demand(card->value > Money{});
  if (const auto code = gift_card_code_form.read(body); is_valid(code))
    demand(gift_card_id(*code) == gift_card_id(" " + *code + "-"));
}

}  // namespace

int test_one_input(const std::uint8_t* data, std::size_t size) {
  const std::string bytes{reinterpret_cast<const char*>(data), size};
  static const FieldShape shape =
      takes(basket_form, exchange_form, return_form, season_form, gift_card_form, code_form,
            counter_sale_form, bank_account_form, answers_form, moves_form, invoice_details_form,
            message_form, search_form);
  const test::SentBody sent{bytes, shape};
  if (!sent.document()) return 0;
  const Body body = sent.body();
  if (const auto code = code_form.read(body); is_valid(code)) {
    const Discount& off = code->discount;
    check_text(code->text, code_length_max);
    demand(off.percent <= 100 && off.amount >= Money{} &&
           (off.percent == 0 || off.amount == Money{}));
  }
  if (const auto sale = counter_sale_form.read(body); is_valid(sale)) {
    check_text(sale->contact.address, postal_address_length_max);
    demand(!sale->contact.email.contains('\n'));
    demand(contact_form.read(body) == sale->contact);
  }
  if (const auto bank = bank_account_form.read(body); is_valid(bank))
    demand(parse_iban(in_groups_of_four(bank->iban)) == bank->iban && !bank->holder.contains('\n'));
  if (const auto answers = answers_form.read(body); is_valid(answers))
    for (const GivenAnswer& answer : *answers) check_text(answer.value, Question::text_length_max);
  if (const auto receipt = receipt_form.read(body); is_valid(receipt))
    demand(receipt->amount >= Money{} && receipt->tender != Tender::complimentary);
  check_basket_forms(body);
  if (const auto moves = moves_form.read(body); is_valid(moves))
    demand(!moves->empty() && moves->size() <= Order::tickets_max);
  if (const auto details = invoice_details_form.read(body, {{}, "", "", "UTC"});
      is_valid(details)) {
    check_text(details->prefix, invoice_prefix_length_max);
    check_text(details->note, invoice_note_length_max);
  }
  if (const auto message = message_form.read(body); is_valid(message)) {
    check_text(message->text, ShowMessage::text_length_max);
    demand(!message->subject.contains('\n'));
  }
  if (const auto search = search_form.read(body); is_valid(search))
    check_text(search->text, OrderSearch::length_max);
  return 0;
}

const usher::fuzz::Target registration{"office_forms", test_one_input};

}  // namespace office_forms_fuzz

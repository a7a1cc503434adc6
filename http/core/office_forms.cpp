#include "http/core/office_forms.hpp"

#include <algorithm>
#include <cctype>
#include <set>
#include <utility>

#include "actors/market/admission/gifts.hpp"
#include "actors/market/domain/colour.hpp"
#include "actors/market/language/language.hpp"
#include "actors/market/mail/mime.hpp"
#include "actors/market/shows/local_time.hpp"
#include "base/text.hpp"
#include "http/core/error_codes.hpp"
#include "http/front/text.hpp"
#include "http/shows/form_reader.hpp"
#include "http/shows/imports/cells.hpp"
#include "http/shows/show_form.hpp"

namespace usher::http {
namespace office_forms {
namespace {

using Field = FormReader::Field;

constexpr std::size_t email_length_max = 254;

class CodeReader : FormReader {
 public:
  CodeReader(const JsonValue& body, const ValidationLimits& limits, std::string_view zone)
      : FormReader(body, code::invalid_code), limits_(limits), zone_(zone.empty() ? "UTC" : zone) {}

  Validated<CodeForm> read(const Voucher::State* current) && {
    CodeForm form = current ? CodeForm{current->text, current->terms} : CodeForm{};
    Voucher::Terms& terms = form.terms;
    read_name(form.text, current);
    read_id({"showId", phrase("The show")}, terms.show);
    read_id({"productionId", phrase("The production")}, terms.production);
    if (terms.show && terms.production)
      complain({"productionId", phrase("A code")},
               phrase("is for a show or for a production, not for both"));
    const bool has_discount = read_discount(terms.discount);
    read_categories(terms.categories);
    read_flag({"presale", phrase("Presale")}, body_.find("presale"), terms.opens_presale);
    read_flag({"active", phrase("Active")}, body_.find("active"), terms.is_active);
    read_time({"validFrom", phrase("The start")}, terms.valid_from);
    read_time({"validUntil", phrase("The end")}, terms.valid_until);
    if (terms.valid_until && terms.valid_until <= terms.valid_from)
      complain({"validUntil", phrase("The end")}, phrase("must be after the start"));
    const Field uses{"maxUses", phrase("The limit on uses")};
    if (const auto node = body_.find(uses.name))
      terms.uses_max = whole(*node, uses, 1, code_uses_max);
    if (current && terms.uses_max && !current->terms.uses_max)
      complain(uses, phrase("cannot be added, because this code has not counted its uses"));
    if (const auto node = body_.find("maxTickets"))
      terms.tickets_max =
          whole(*node, {"maxTickets", phrase("The limit on tickets")}, 1, Order::tickets_max);
    if (!has_discount && terms.categories.empty() && !terms.opens_presale)
      complain({"percentOff", phrase("A code")},
               phrase("must give a discount, or open a category or a presale"));
    return finish(std::move(form));
  }

 private:
  void read_name(std::string& text, const Voucher::State* current) {
    const Field field{"code", phrase("The code")};
    read_line(field, code_length_max, text, /*is_required=*/false);
    std::string plain = folded(text);
    std::erase_if(plain, [](char c) { return c == ' ' || c == '-'; });
    if (current && text != current->text)
      complain(field, phrase("cannot be renamed. Switch it off, and make another"));
    else if (!text.empty() && count_code_points(plain) < code_length_min)
      complain(field, phrase("must have at least {0} characters", code_length_min));
  }

  // One kind of discount replaces the other. Returns whether one was asked for, even a wrong one.
  bool read_discount(Discount& discount) {
    const auto percent = body_.find("percentOff");
    const auto amount = body_.find("amountOff");
    if (!percent && !amount) return discount.percent > 0 || discount.amount != Money{};
    discount = {.grid = price_grid(limits_)};
    if (percent)
      discount.percent =
          whole(*percent, {"percentOff", phrase("The percentage")}, 1, 100).value_or(0);
    read_amount({"amountOff", phrase("The amount")}, limits_, discount.amount);
    if (discount.percent > 0 && discount.amount != Money{})
      complain({"amountOff", phrase("A code")},
               phrase("takes off a percentage or an amount, not both"));
    return (percent && !is_blank(*percent)) ||
           (amount && !is_blank(*amount) && amount->text != "0");
  }

  void read_categories(std::vector<std::string>& names) {
    const auto list = body_.find("categories");
    if (!list) return;
    names.clear();
    const auto nodes = list->children();
    if (!list->is_array() || nodes.size() > Show::categories_max)
      return complain({"categories", phrase("Categories")},
                      phrase("must be a list of at most {0} names", Show::categories_max));
    for (const JsonValue& node : nodes) {
      const auto name = read_label(node.text);
      if (!name || name->empty())
        complain({"categories", phrase("Each category")},
                 name ? phrase("must be a name") : name.error());
      names.push_back(name.value_or(""));
    }
  }

  void read_time(const Field& field, std::optional<TimeMs>& time) {
    const auto node = body_.find(field.name);
    if (!node) return;
    time.reset();
    if (is_blank(*node)) return;
    const auto parsed = parse_local_time(
        node->text, body_.text_of("timeZone").empty() ? zone_ : body_.text_of("timeZone"));
    if (!parsed) return complain(field, parsed.error());
    time = *parsed;
  }

  const ValidationLimits& limits_;
  std::string_view zone_;
};

void read_block(FormReader& form, const Field& field, std::size_t length_max, std::string& value,
                bool is_required) {
  form.read_lines(field, length_max, value, is_required);
  if (static_cast<std::size_t>(std::ranges::count(value, '\n')) >= document_text_lines_max)
    form.complain(field, phrase("must have at most {0} lines", document_text_lines_max));
}

void read_party(FormReader& form, Party& party, bool is_required) {
  form.read_line({"name", phrase("The name")}, party_name_length_max, party.name, is_required);
  read_block(form, {"address", phrase("The address")}, postal_address_length_max, party.address,
             is_required);
  form.read_line({"taxId", phrase("The tax number")}, tax_id_length_max, party.tax_id, false);
  const auto node = form.body().find("country");
  if (!node) return;
  std::string country{without_blanks(node->text)};
  for (char& c : country) c = static_cast<char>(std::toupper(static_cast<unsigned char>(c)));
  party.country.reset();
  if (is_iso_country(country))
    party.country = country;
  else if (!FormReader::is_blank(*node))
    form.complain({"country", phrase("The country")},
                  phrase("must be a code of two letters, such as DE"));
}

std::string email_in(FormReader& form, bool is_required) {
  const Field field{"email", phrase("The e-mail address")};
  std::string email;
  form.read_line(field, email_length_max, email, is_required);
  if (!email.empty() && (!is_email(email) || !smtp_address(email)))
    form.complain(field, phrase("is not valid"));
  return email;
}

Contact contact_in(FormReader& form, bool needs_email = false) {
  Party party;
  read_party(form, party, /*is_required=*/false);
  return {party.name, party.address, party.tax_id, email_in(form, needs_email), party.country};
}

}  // namespace
}  // namespace office_forms

Validated<CodeForm> read_code_form(const JsonValue& body, const Voucher::State* current,
                                   const ValidationLimits& limits, std::string_view zone) {
  return office_forms::CodeReader{body, limits, zone}.read(current);
}

Validated<std::string> read_typed_code(const JsonValue& body) {
  FormReader form{body, code::invalid_code};
  std::string text;
  form.read_line({"code", phrase("The code")}, 2 * code_length_max, text, /*is_required=*/false);
  return form.finish(std::move(text));
}

Validated<Contact> read_contact(const JsonValue& body) {
  FormReader form{body, code::invalid_contact};
  return form.finish(office_forms::contact_in(form));
}

Validated<AtCounter> read_counter_sale(const JsonValue& body) {
  FormReader form{body, code::invalid_order};
  AtCounter counter{{}, PaymentMode::live, office_forms::contact_in(form)};
  std::optional<Tender> tender;
  for (const Tender each : {Tender::cash, Tender::terminal, Tender::complimentary})
    if (body.text_of("payment") == name_of(each)) tender = each;
  if (!tender && body.text_of("payment") != "later" && body.text_of("payment") != "basket")
    form.complain({"payment", phrase("Payment")},
                  phrase("must be cash, terminal, complimentary, later or basket"));
  counter.sale.tender = tender.value_or(Tender::cash);
  return form.finish(std::move(counter));
}

Validated<std::vector<WantedMove>> read_moves(const JsonValue& body) {
  FormReader form{body, code::invalid_order};
  std::vector<WantedMove> moves;
  const auto list = body.list_of("moves");
  for (const JsonValue& move : list) {
    const auto from = TicketId::parse(move.text_of("from"));
    const auto to = TicketId::parse(move.text_of("to"));
    if (from && to) moves.push_back({*from, *to});
  }
  if (list.empty() || list.size() > Order::tickets_max || moves.size() != list.size())
    form.complain({"moves", phrase("Moves")},
                  phrase("must be a list of 1 to {0} objects with the ticket ids from and to",
                         Order::tickets_max));
  return form.finish(std::move(moves));
}

Validated<Invoicer::Details> read_invoice_details(const JsonValue& body,
                                                  Invoicer::Details current) {
  FormReader form{body, code::invalid_invoice_details};
  office_forms::read_party(form, current.party, /*is_required=*/true);
  form.read_line({"prefix", phrase("The prefix")}, invoice_prefix_length_max, current.prefix,
                 false);
  office_forms::read_block(form, {"note", phrase("The note")}, invoice_note_length_max,
                           current.note, false);
  if (body.find("timeZone")) current.time_zone = body.text_of("timeZone");
  if (!current.time_zone.empty() && !is_time_zone(current.time_zone))
    form.complain({"timeZone", phrase("Time zone")},
                  phrase("must be an IANA name such as Europe/Berlin"));
  return form.finish(std::move(current));
}

Validated<OrderSearch> read_order_search(const JsonValue& body) {
  FormReader form{body, code::invalid_parameter};
  OrderSearch search;
  form.read_line({"text", phrase("The text")}, OrderSearch::length_max, search.text);
  form.read_id({"showId", phrase("The show")}, search.show);
  return form.finish(std::move(search));
}

Validated<ShowMessage> read_message(const JsonValue& body) {
  FormReader form{body, code::invalid_message};
  ShowMessage message;
  form.read_line({"subject", phrase("The subject")}, ShowMessage::subject_length_max,
                 message.subject);
  form.read_lines({"text", phrase("The text")}, ShowMessage::text_length_max, message.text, true);
  return form.finish(std::move(message));
}

Validated<Contact> read_guest(const JsonValue& body) {
  FormReader form{body, code::invalid_contact};
  Contact contact = office_forms::contact_in(form, /*needs_email=*/true);
  if (without_blanks(contact.name).empty())
    form.complain({"name", phrase("The name")}, phrase("is required"));
  return form.finish(std::move(contact));
}

Validated<std::string> read_email(const JsonValue& body) {
  FormReader form{body, code::invalid_email};
  return form.finish(office_forms::email_in(form, /*is_required=*/true));
}

Validated<GiftForm> read_gift(const JsonValue& body) {
  FormReader form{body, code::invalid_gift};
  const auto list = body.list_of("ticketIds");
  std::set<TicketId> tickets;
  if (list.size() <= gift_tickets_max)
    for (const JsonValue& each : list)
      if (const auto id = TicketId::parse(each.text)) tickets.insert(*id);
  if (tickets.empty() || tickets.size() != list.size())
    form.complain({"ticketIds", phrase("TicketIds")},
                  phrase("must be a list of 1 to {0} different ticket ids", gift_tickets_max));
  return form.finish(GiftForm{{tickets.begin(), tickets.end()},
                              office_forms::email_in(form, /*is_required=*/false)});
}

Validated<ShopIdentity::Details> read_shop_details(const JsonValue& body) {
  FormReader form{body, code::invalid_identity};
  ShopIdentity::Details shop;
  const FormReader::Field colour{"colour", phrase("The colour")};
  form.read_line({"name", phrase("The name")}, shop_text_length_max, shop.name,
                 /*is_required=*/false);
  form.read_line({"phone", phrase("The phone number")}, shop_text_length_max, shop.phone,
                 /*is_required=*/false);
  form.read_line(colour, shop_text_length_max, shop.colour, /*is_required=*/false);
  if (const auto parsed = Colour::parse(shop.colour))
    shop.colour = parsed->text();
  else if (!shop.colour.empty())
    form.complain(colour, phrase("must have the form #1a2b3c"));
  shop.email = office_forms::email_in(form, /*is_required=*/false);
  return form.finish(std::move(shop));
}

Validated<std::string> read_legal_text(const JsonValue& body) {
  FormReader form{body, code::invalid_identity};
  const FormReader::Field field{"text", phrase("The text")};
  std::string text;
  if (!body.find(field.name)) form.complain(field, phrase("is required"));
  form.read_lines(field, legal_text_length_max, text);
  return form.finish(std::move(text));
}

}  // namespace usher::http

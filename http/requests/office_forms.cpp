#include "http/requests/office_forms.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "actors/market/admission/gifts.hpp"
#include "actors/market/domain/colour.hpp"
#include "actors/market/mail/mime.hpp"
#include "actors/market/shows/local_time.hpp"
#include "base/text.hpp"
#include "http/front/text.hpp"
#include "http/requests/error_codes.hpp"
#include "http/requests/shows/cells.hpp"
#include "http/requests/shows/form_reader.hpp"
#include "http/requests/shows/show_form.hpp"

namespace usher::http {
namespace office_forms {
namespace {

using Field = FormReader::Field;

constexpr std::size_t email_length_max = 254;

class CodeReader : FormReader {
 public:
  CodeReader(const JsonNode& body, const ValidationLimits& limits)
      : FormReader(body, code::invalid_code), limits_(limits) {}

  Validated<CodeForm> read(const Voucher::State* current) && {
    CodeForm form = current ? CodeForm{current->text, current->terms} : CodeForm{};
    Voucher::Terms& terms = form.terms;
    read_name(form.text, current);
    read_id({"showId", "The show"}, terms.show);
    read_id({"productionId", "The production"}, terms.production);
    if (terms.show && terms.production)
      complain({"productionId", "A code"}, "is for a show or for a production, not for both");
    const bool has_discount = read_discount(terms.discount);
    read_categories(terms.categories);
    read_flag({"presale", "Presale"}, body_.find("presale"), terms.opens_presale);
    read_flag({"active", "Active"}, body_.find("active"), terms.is_active);
    read_time({"validFrom", "The start"}, terms.valid_from);
    read_time({"validUntil", "The end"}, terms.valid_until);
    if (terms.valid_until && terms.valid_until <= terms.valid_from)
      complain({"validUntil", "The end"}, "must be after the start");
    const Field uses{"maxUses", "The limit on uses"};
    if (const JsonNode* node = body_.find(uses.name))
      terms.uses_max = whole(*node, uses, 1, code_uses_max);
    if (current && terms.uses_max && !current->terms.uses_max)
      complain(uses, "cannot be added, because this code has not counted its uses");
    if (const JsonNode* node = body_.find("maxTickets"))
      terms.tickets_max = whole(*node, {node->key, "The limit on tickets"}, 1, Order::tickets_max);
    if (!has_discount && terms.categories.empty() && !terms.opens_presale)
      complain({"percentOff", "A code"}, "must give a discount, or open a category or a presale");
    return finish(std::move(form));
  }

 private:
  void read_name(std::string& text, const Voucher::State* current) {
    const Field field{"code", "The code"};
    read_line(field, code_length_max, text, /*is_required=*/false);
    std::string plain = folded(text);
    std::erase_if(plain, [](char c) { return c == ' ' || c == '-'; });
    if (current && text != current->text)
      complain(field, "cannot be renamed. Switch it off, and make another");
    else if (!text.empty() && count_code_points(plain) < code_length_min)
      complain(field, "must have at least " + std::to_string(code_length_min) + " characters");
  }

  // One kind of discount replaces the other. Returns whether one was asked for, even a wrong one.
  bool read_discount(Discount& discount) {
    const JsonNode* percent = body_.find("percentOff");
    const JsonNode* amount = body_.find("amountOff");
    if (!percent && !amount) return discount.percent > 0 || discount.amount != Money{};
    discount = {.grid = price_grid(limits_)};
    if (percent)
      discount.percent = whole(*percent, {percent->key, "The percentage"}, 1, 100).value_or(0);
    read_amount({"amountOff", "The amount"}, limits_, discount.amount);
    if (discount.percent > 0 && discount.amount != Money{})
      complain({"amountOff", "A code"}, "takes off a percentage or an amount, not both");
    return (percent && !is_blank(*percent)) ||
           (amount && !is_blank(*amount) && amount->text != "0");
  }

  void read_categories(std::vector<std::string>& names) {
    const JsonNode* list = body_.find("categories");
    if (!list) return;
    names.clear();
    if (list->kind != JsonNode::Kind::array || list->children.size() > Show::categories_max)
      return complain(
          {"categories", "Categories"},
          "must be a list of at most " + std::to_string(Show::categories_max) + " names");
    for (const JsonNode& node : list->children) {
      const auto name = read_label(node.text);
      if (!name || name->empty())
        complain({"categories", "Each category"}, name ? "must be a name" : name.error());
      names.push_back(name.value_or(""));
    }
  }

  void read_time(const Field& field, std::optional<TimeMs>& time) {
    const JsonNode* node = body_.find(field.name);
    if (!node) return;
    time.reset();
    if (is_blank(*node)) return;
    const auto parsed =
        parse_local_time(node->text, body_.find("timeZone") ? body_.text_of("timeZone") : "UTC");
    if (!parsed) return complain(field, parsed.error());
    time = *parsed;
  }

  const ValidationLimits& limits_;
};

void read_block(FormReader& form, const Field& field, std::size_t length_max, std::string& value,
                bool is_required) {
  form.read_lines(field, length_max, value, is_required);
  if (static_cast<std::size_t>(std::ranges::count(value, '\n')) >= document_text_lines_max)
    form.complain(field, "must have at most " + std::to_string(document_text_lines_max) + " lines");
}

void read_party(FormReader& form, Party& party, bool is_required) {
  form.read_line({"name", "The name"}, party_name_length_max, party.name, is_required);
  read_block(form, {"address", "The address"}, postal_address_length_max, party.address,
             is_required);
  form.read_line({"taxId", "The tax number"}, tax_id_length_max, party.tax_id, false);
}

std::string email_in(FormReader& form, bool is_required) {
  const Field field{"email", "The e-mail address"};
  std::string email;
  form.read_line(field, email_length_max, email, is_required);
  if (!email.empty() && (!is_email(email) || !smtp_address(email)))
    form.complain(field, "is not valid");
  return email;
}

Contact contact_in(FormReader& form, bool needs_email = false) {
  Party party;
  read_party(form, party, /*is_required=*/false);
  return {party.name, party.address, party.tax_id, email_in(form, needs_email)};
}

}  // namespace
}  // namespace office_forms

Validated<CodeForm> read_code_form(std::string_view json, const Voucher::State* current,
                                   const ValidationLimits& limits) {
  return form_body(json, code::invalid_code).and_then([&](const JsonNode& body) {
    return office_forms::CodeReader{body, limits}.read(current);
  });
}

Validated<std::string> read_typed_code(std::string_view json) {
  return form_body(json, code::invalid_code).and_then([](const JsonNode& body) {
    FormReader form{body, code::invalid_code};
    std::string text;
    form.read_line({"code", "The code"}, 2 * code_length_max, text, /*is_required=*/false);
    return form.finish(std::move(text));
  });
}

Validated<Contact> read_contact(std::string_view json) {
  return form_body(json, code::invalid_contact).and_then([](const JsonNode& body) {
    FormReader form{body, code::invalid_contact};
    return form.finish(office_forms::contact_in(form));
  });
}

Validated<AtCounter> read_counter_sale(std::string_view json) {
  return form_body(json, code::invalid_order).and_then([](const JsonNode& body) {
    FormReader form{body, code::invalid_order};
    AtCounter counter{{}, PaymentMode::live, office_forms::contact_in(form)};
    std::optional<Tender> tender;
    for (const Tender each : {Tender::cash, Tender::terminal, Tender::complimentary})
      if (body.text_of("payment") == name_of(each)) tender = each;
    if (!tender) form.complain({"payment", "Payment"}, "must be cash, terminal or complimentary");
    counter.sale.tender = tender.value_or(Tender::cash);
    return form.finish(std::move(counter));
  });
}

Validated<std::vector<WantedMove>> read_moves(std::string_view json) {
  return form_body(json, code::invalid_order).and_then([](const JsonNode& body) {
    FormReader form{body, code::invalid_order};
    std::vector<WantedMove> moves;
    const JsonNode* list = body.find("moves");
    const bool is_list = list && list->kind == JsonNode::Kind::array && !list->children.empty() &&
                         list->children.size() <= Order::tickets_max;
    for (std::size_t i = 0; is_list && i < list->children.size(); ++i) {
      const auto from = TicketId::parse(list->children[i].text_of("from"));
      const auto to = TicketId::parse(list->children[i].text_of("to"));
      if (from && to) moves.push_back({*from, *to});
    }
    if (!is_list || moves.size() != list->children.size())
      form.complain({"moves", "Moves"}, "must be a list of 1 to " +
                                            std::to_string(Order::tickets_max) +
                                            " objects with the ticket ids from and to");
    return form.finish(std::move(moves));
  });
}

Validated<Invoicer::Details> read_invoice_details(std::string_view json,
                                                  Invoicer::Details current) {
  return form_body(json, code::invalid_invoice_details).and_then([&](const JsonNode& body) {
    FormReader form{body, code::invalid_invoice_details};
    office_forms::read_party(form, current.party, /*is_required=*/true);
    form.read_line({"prefix", "The prefix"}, invoice_prefix_length_max, current.prefix, false);
    office_forms::read_block(form, {"note", "The note"}, invoice_note_length_max, current.note,
                             false);
    if (body.find("timeZone")) current.time_zone = body.text_of("timeZone");
    if (!is_time_zone(current.time_zone))
      form.complain({"timeZone", "Time zone"}, "must be an IANA name such as Europe/Berlin");
    return form.finish(std::move(current));
  });
}

Validated<OrderSearch> read_order_search(std::string_view json) {
  return form_body(json, code::invalid_parameter).and_then([](const JsonNode& body) {
    FormReader form{body, code::invalid_parameter};
    OrderSearch search;
    form.read_line({"text", "The text"}, OrderSearch::length_max, search.text);
    form.read_id({"showId", "The show"}, search.show);
    return form.finish(std::move(search));
  });
}

Validated<ShowMessage> read_message(std::string_view json) {
  return form_body(json, code::invalid_message).and_then([](const JsonNode& body) {
    FormReader form{body, code::invalid_message};
    ShowMessage message;
    form.read_line({"subject", "The subject"}, ShowMessage::subject_length_max, message.subject);
    form.read_lines({"text", "The text"}, ShowMessage::text_length_max, message.text, true);
    return form.finish(std::move(message));
  });
}

Validated<Contact> read_guest(std::string_view json) {
  return form_body(json, code::invalid_contact).and_then([](const JsonNode& body) {
    FormReader form{body, code::invalid_contact};
    Contact contact = office_forms::contact_in(form, /*needs_email=*/true);
    if (without_blanks(contact.name).empty()) form.complain({"name", "The name"}, "is required");
    return form.finish(std::move(contact));
  });
}

Validated<std::string> read_email(std::string_view json) {
  return form_body(json, code::invalid_email).and_then([](const JsonNode& body) {
    FormReader form{body, code::invalid_email};
    return form.finish(office_forms::email_in(form, /*is_required=*/true));
  });
}

Validated<GiftForm> read_gift(std::string_view json) {
  return form_body(json, code::invalid_gift).and_then([](const JsonNode& body) {
    FormReader form{body, code::invalid_gift};
    const JsonNode* list = body.find("ticketIds");
    std::set<TicketId> tickets;
    if (list && list->kind == JsonNode::Kind::array && list->children.size() <= gift_tickets_max)
      for (const JsonNode& each : list->children)
        if (const auto id = TicketId::parse(each.text)) tickets.insert(*id);
    if (!list || tickets.empty() || tickets.size() != list->children.size())
      form.complain(
          {"ticketIds", "TicketIds"},
          "must be a list of 1 to " + std::to_string(gift_tickets_max) + " different ticket ids");
    return form.finish(GiftForm{{tickets.begin(), tickets.end()},
                                office_forms::email_in(form, /*is_required=*/false)});
  });
}

Validated<ShopIdentity::Details> read_shop_details(std::string_view json) {
  return form_body(json, code::invalid_identity).and_then([](const JsonNode& body) {
    FormReader form{body, code::invalid_identity};
    ShopIdentity::Details shop;
    const FormReader::Field colour{"colour", "The colour"};
    form.read_line({"name", "The name"}, shop_text_length_max, shop.name, /*is_required=*/false);
    form.read_line({"phone", "The phone number"}, shop_text_length_max, shop.phone,
                   /*is_required=*/false);
    form.read_line(colour, shop_text_length_max, shop.colour, /*is_required=*/false);
    if (const auto parsed = Colour::parse(shop.colour))
      shop.colour = parsed->text();
    else if (!shop.colour.empty())
      form.complain(colour, "must have the form #1a2b3c");
    shop.email = office_forms::email_in(form, /*is_required=*/false);
    return form.finish(std::move(shop));
  });
}

Validated<std::string> read_legal_text(std::string_view json) {
  return form_body(json, code::invalid_identity).and_then([](const JsonNode& body) {
    FormReader form{body, code::invalid_identity};
    const FormReader::Field field{"text", "The text"};
    std::string text;
    if (!body.find(field.name)) form.complain(field, "is required");
    form.read_lines(field, legal_text_length_max, text);
    return form.finish(std::move(text));
  });
}

}  // namespace usher::http

#include "http/shows/offer_form.hpp"

#include <algorithm>
#include <cctype>
#include <format>
#include <iterator>
#include <utility>

#include "actors/market/shows/local_time.hpp"
#include "http/front/etag.hpp"
#include "http/front/text.hpp"
#include "http/shows/imports/cells.hpp"

namespace usher::http {
namespace offer_form {
namespace {

using Field = FormReader::Field;

constexpr DurationMs minute_ms = 60'000, day_ms = 86'400'000;

std::string nth(const char* list, std::size_t index) { return std::format("{}[{}]", list, index); }

std::string label_in(FormReader& part, const Field& field) {
  const auto label = read_label(part.body().text_of(field.name));
  if (!label) part.complain(field, label.error());
  return label.value_or("");
}

void read_terms_of_extra(FormReader& part, Show::Category& extra) {
  const JsonValue& body = part.body();
  ExtraTerms terms = extra.extra.value_or(ExtraTerms{});
  part.read_flag({"donation", phrase("Donation")}, body.find("donation"), terms.is_donation);
  const Field rate{"taxRate", phrase("The tax rate")};
  if (const auto node = body.find(rate.name)) terms.tax_rate = part.tax_rate(*node, rate);
  if (terms.is_donation && terms.tax_rate)
    part.complain(rate, phrase("does not apply to a donation"));
  extra.extra = terms;
  const Field quota{"capacity", phrase("The quota")};
  if (const auto node = body.find(quota.name))
    extra.capacity = part.whole(*node, quota, 0, Show::extra_quota_max);
  extra.capacity = extra.capacity.value_or(Show::extra_quota_max);
  bool is_hidden = extra.is_hidden.has_value();
  part.read_flag({"hidden", phrase("Hidden")}, body.find("hidden"), is_hidden);
  extra.is_hidden = is_hidden ? std::optional{true} : std::nullopt;
}

bool is_question_id(std::string_view id) {
  const auto fits = [](unsigned char c) { return std::isalnum(c) != 0 || c == '-' || c == '_'; };
  return id.size() <= question_id_bytes_max && std::ranges::all_of(id, fits);
}

std::vector<std::string> options_in(FormReader& part) {
  const Field field{"options", phrase("The options")};
  const auto nodes = part.body().list_of(field.name);
  std::vector<std::string> options;
  if (nodes.size() <= Question::options_max)
    for (const JsonValue& node : nodes)
      if (const std::string text = read_label(node.text).value_or("");
          !text.empty() && count_code_points(text) <= Question::option_length_max &&
          !std::ranges::contains(options, text))
        options.push_back(text);
  if (options.empty() || options.size() != nodes.size())
    part.complain(field, phrase("must be 1 to {0} different texts of at most {1} characters",
                                Question::options_max, Question::option_length_max));
  return options;
}

Question question_in(FormReader& part) {
  using enum Question::Kind;
  const JsonValue& body = part.body();
  Question question{std::string{body.text_of("id")}};
  part.read_line({"text", phrase("The question")}, Question::text_length_max, question.text);
  if (question.id.empty()) question.id = 'q' + hex_hash(question.text).substr(0, 8);
  if (!is_question_id(question.id))
    part.complain({"id", phrase("The ID")},
                  phrase("must have at most {0} letters, digits, dashes and underscores",
                         question_id_bytes_max));
  bool is_known = !body.contains("kind");
  for (const auto kind : {text, choice, yes_no, name, consent})
    if (body.text_of("kind") == name_of(kind)) {
      question.kind = kind;
      is_known = true;
    }
  if (!is_known)
    part.complain({"kind", phrase("The kind")},
                  phrase("must be text, choice, yes_no, name or consent"));
  const Field required{"required", phrase("Required")};
  part.read_flag({"perTicket", phrase("PerTicket")}, body.find("perTicket"),
                 question.is_per_ticket);
  part.read_flag(required, body.find(required.name), question.is_required);
  if (question.kind == name) question.is_per_ticket = true;
  if (question.kind == consent && question.is_required)
    part.complain({required.name, phrase("A consent")}, phrase("cannot be required"));
  if (question.kind == choice) question.options = options_in(part);
  return question;
}

void read_pay_later(FormReader& form, const ValidationLimits& limits, Show::Details& show) {
  const Field days{"payLaterDays", phrase("The time to pay")};
  const Field places{"payLaterPlaces", phrase("The limit on unpaid tickets")};
  Show::PayLaterTerms terms = show.pay_later.value_or(Show::PayLaterTerms{});
  if (const auto node = form.body().find(days.name))
    terms.within_ms =
        static_cast<DurationMs>(form.whole(*node, days, 1, pay_later_days_max).value_or(0)) *
        day_ms;
  if (const auto node = form.body().find(places.name))
    terms.places_max = form.whole(*node, places, 1, Show::places_max).value_or(0);
  const bool is_new = !show.pay_later;
  show.pay_later.reset();
  if (terms.within_ms == 0) return;
  if (terms.places_max == 0) form.complain(places, phrase("is required"));
  if (limits.makes_payouts && is_new) form.complain(days, phrase("needs a shop without payouts"));
  show.pay_later = terms;
}

}  // namespace
}  // namespace offer_form

void read_sale_window(FormReader& part, const std::string& zone, Show::Category& category) {
  Show::SaleWindow window = category.window.value_or(Show::SaleWindow{});
  const auto read = [&](const FormReader::Field& field, std::optional<TimeMs>& time) {
    const auto node = part.body().find(field.name);
    if (!node) return;
    time.reset();
    if (FormReader::is_blank(*node) || !is_time_zone(zone)) return;
    const auto parsed = parse_local_time(node->text, zone);
    if (!parsed) return part.complain(field, parsed.error());
    time = *parsed;
  };
  const FormReader::Field closes{"saleClosesAt", phrase("The end of the sale")};
  read({"saleOpensAt", phrase("The start of the sale")}, window.opens_at);
  read(closes, window.closes_at);
  if (window.closes_at && window.closes_at <= window.opens_at)
    part.complain(closes, phrase("must be after the start"));
  category.window.reset();
  if (window != Show::SaleWindow{}) category.window = window;
}

void read_entry_rule(FormReader& part, Show::Category& category) {
  const JsonValue& body = part.body();
  if (const auto node = body.find("entry")) {
    const bool is_once = FormReader::is_blank(*node) || node->text == "once";
    if (is_once) category.entry.reset();
    if (node->text == "daily") category.entry = EntryRule{true};
    if (node->text == "window" && (!category.entry || category.entry->is_daily))
      category.entry = EntryRule{};
    if (!is_once && node->text != "daily" && node->text != "window")
      return part.complain({"entry", phrase("The rule of entry")},
                           phrase("must be once, daily or window"));
  }
  if (!category.entry || category.entry->is_daily) return;
  const auto read = [&](const FormReader::Field& field, DurationMs& span) {
    if (const auto node = body.find(field.name))
      span = static_cast<DurationMs>(part.whole(*node, field, 0, entry_minutes_max).value_or(0)) *
             offer_form::minute_ms;
  };
  const FormReader::Field closes{"entryMinutesAfter", phrase("The end of entry")};
  read({"entryMinutesBefore", phrase("The start of entry")}, category.entry->opens_before_ms);
  read(closes, category.entry->closes_after_ms);
  if (*category.entry == EntryRule{}) part.complain(closes, phrase("is required"));
}

std::vector<Show::Category> read_extras(FormReader& form, const std::string& zone,
                                        const ValidationLimits& limits,
                                        const std::vector<Show::Category>& before,
                                        std::vector<Show::Rename>& renames) {
  using offer_form::label_in;
  std::vector<Show::Category> known, extras;
  std::ranges::copy_if(before, std::back_inserter(known),
                       [](const Show::Category& each) { return each.extra.has_value(); });
  if (!form.body().contains("extras")) return known;
  for (const JsonValue& node : form.objects({"extras", phrase("Extras")}, Show::extras_max)) {
    FormReader part = form.part(node, offer_form::nth("extras", extras.size()));
    const std::string name = label_in(part, {"name", phrase("The name")});
    if (name.empty()) part.complain({"name", phrase("The name")}, phrase("is required"));
    const std::string former = label_in(part, {"formerName", phrase("The name")});
    if (!former.empty()) renames.push_back({former, name});
    const auto old = Show::CategoryIndex{known}.find(former.empty() ? name : former);
    Show::Category& extra = extras.emplace_back(old ? known[*old] : Show::Category{});
    extra.name = name;
    offer_form::read_terms_of_extra(part, extra);
    const FormReader::Field price{"price", phrase("The price")};
    if (!old && !extra.extra.value().is_donation && node.text_of(price.name).empty())
      part.complain(price, phrase("is required"));
    part.read_amount(price, limits, extra.price);
    read_sale_window(part, zone, extra);
  }
  return extras;
}

void read_questions(FormReader& form, Show::Details& show) {
  if (!form.body().contains("questions")) return;
  std::vector<Question> questions;
  for (const JsonValue& node :
       form.objects({"questions", phrase("Questions")}, Question::per_show_max)) {
    FormReader part = form.part(node, offer_form::nth("questions", questions.size()));
    Question question = offer_form::question_in(part);
    if (std::ranges::contains(questions, question.id, &Question::id))
      part.complain({"text", phrase("The question")}, phrase("appears twice"));
    questions.push_back(std::move(question));
  }
  show.questions.reset();
  if (!questions.empty()) show.questions = std::move(questions);
}

void read_payment_rules(FormReader& form, const ValidationLimits& limits, Show::Details& show) {
  offer_form::read_pay_later(form, limits, show);
  const FormReader::Field fee_field{"resaleFee", phrase("The resale fee")};
  Money fee = show.resale_fee.value_or(Money{});
  form.read_amount(fee_field, limits, fee);
  if (limits.makes_payouts && fee != Money{} && show.resale_fee.as_optional() != fee)
    form.complain(fee_field, phrase("needs a shop without payouts"));
  show.resale_fee = fee == Money{} ? std::nullopt : std::optional{fee};
  const auto above = form.body().find("addressAbove");
  if (!above) return;
  Money amount;
  form.read_amount({"addressAbove", phrase("The amount")}, limits, amount);
  show.address_above = FormReader::is_blank(*above) ? std::nullopt : std::optional{amount};
}

}  // namespace usher::http

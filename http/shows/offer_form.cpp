#include "http/shows/offer_form.hpp"

#include <algorithm>
#include <cctype>
#include <utility>

#include "actors/market/shows/local_time.hpp"
#include "http/core/field_types.hpp"
#include "http/front/etag.hpp"
#include "http/front/text.hpp"
#include "http/shows/imports/cells.hpp"

namespace usher::http {
namespace show_offer {
namespace {

constexpr DurationMs minute_ms = 60'000, day_ms = 86'400'000;
constexpr std::uint64_t pay_later_days_max = 90, entry_minutes_max = 24 * std::uint64_t{60};

using Number = as::Whole::Value;
using Items = std::vector<FormField>;

// ---- categories and extras

struct OfferDraft : Show::Category {
  ShowDraft* show = nullptr;
  const std::vector<Show::Category>* known = nullptr;  // of its kind, before this edit
  const Show::CategoryIndex* index = nullptr;          // of `known`
  std::string former_name = {};
  bool is_new = true;
  Show::SaleWindow sale = {};

  // Notes a new name. Null if the show has nothing of the old one.
  const Show::Category* find_former() {
    if (!former_name.empty()) show->renames.push_back({former_name, name});
    const auto old = index->find(former_name.empty() ? name : former_name);
    is_new = !old;
    return old ? &(*known)[*old] : nullptr;
  }
};

void set_hidden(OfferDraft& offer, bool is_hidden) {
  offer.is_hidden = is_hidden ? std::optional{true} : std::nullopt;
}

Form<OfferDraft>::Row::Read window_time(std::optional<TimeMs> Show::SaleWindow::* time) {
  return [time](const FormField& field, OfferDraft& offer) {
    if (offer.show->has_valid_zone)
      as::read_local_time(field, offer.show->time_zone, offer.sale.*time);
  };
}

const Form<OfferDraft> window_form{
    std::nullopt,
    {[](const FormField&, OfferDraft& offer) {
       offer.sale = offer.window.value_or(Show::SaleWindow{});
     },
     {"saleOpensAt", phrase("The start of the sale"), window_time(&Show::SaleWindow::opens_at)},
     {"saleClosesAt", phrase("The end of the sale"), window_time(&Show::SaleWindow::closes_at)},
     [](const FormField& form, OfferDraft& offer) {
       if (offer.sale.closes_at && offer.sale.closes_at <= offer.sale.opens_at)
         form["saleClosesAt"].refuse(phrase("must be after the start"));
       offer.window.reset();
       if (offer.sale != Show::SaleWindow{}) offer.window = offer.sale;
     }}};

enum class EntryKind { once, daily, window };

void set_entry(const FormField& field, OfferDraft& offer, std::optional<EntryKind> kind) {
  if (kind == EntryKind::once || field.is_blank()) offer.entry.reset();
  if (kind == EntryKind::daily) offer.entry = EntryRule{true};
  if (kind == EntryKind::window && (!offer.entry || offer.entry->is_daily))
    offer.entry = EntryRule{};
}

bool has_entry_window(const OfferDraft& offer) { return offer.entry && !offer.entry->is_daily; }

Form<OfferDraft>::Row entry_minutes(std::string_view name, Phrase label,
                                    DurationMs EntryRule::* span) {
  const auto set = [span](OfferDraft& offer, Number minutes) {
    offer.entry.value().*span = static_cast<DurationMs>(minutes.value_or(0)) * minute_ms;
  };
  return Form<OfferDraft>::Row{name, std::move(label), as::Whole{0, entry_minutes_max}, set}.when(
      has_entry_window);
}

FieldLabel of_category(Phrase subject) {
  return FieldLabel{[subject = std::move(subject)](std::size_t index) {
    return phrase("{0} of category {1}", subject, index + 1);
  }};
}

void read_category_price(const FormField& field, OfferDraft& offer) {
  const auto price = read_show_price(field.plain_text(), field.limits());
  if (!price) return field.refuse(price.error());
  offer.price = *price;
}

// A client that does not know of hidden categories must not reveal one.
void keep_rules_of_category(const FormField&, OfferDraft& offer) {
  const Show::Category* old = offer.find_former();
  if (!old) return;
  offer.is_hidden = old->is_hidden;
  offer.window = old->window;
  offer.entry = old->entry;
}

const Form<OfferDraft> category_form{
    std::nullopt,
    {{"name", of_category(phrase("The name")), as::Name{}, &OfferDraft::name},
     {"price", of_category(phrase("The price")), read_category_price},
     {"sharesWith", of_category(phrase("The {0}", "sharesWith")), as::Name{as::optional},
      &OfferDraft::shares},
     {"formerName", of_category(phrase("The {0}", "formerName")), as::Name{as::optional},
      &OfferDraft::former_name},
     keep_rules_of_category,
     {"hidden", of_category(phrase("The {0}", "hidden")), as::Flag{}, set_hidden},
     {"capacity", of_category(phrase("The capacity")), as::Whole{0, Show::places_max},
      &OfferDraft::capacity},
     window_form,
     {"entry", phrase("The rule of entry"),
      as::Choice<EntryKind>{
          {{"once", EntryKind::once}, {"daily", EntryKind::daily}, {"window", EntryKind::window}},
          phrase("must be once, daily or window"),
          as::nullable},
      set_entry},
     entry_minutes("entryMinutesBefore", phrase("The start of entry"), &EntryRule::opens_before_ms),
     entry_minutes("entryMinutesAfter", phrase("The end of entry"), &EntryRule::closes_after_ms),
     [](const FormField& form, OfferDraft& offer) {
       if (has_entry_window(offer) && offer.entry == EntryRule{})
         form["entryMinutesAfter"].refuse(phrase("is required"));
     }}};

void keep_terms_of_extra(const FormField&, OfferDraft& offer) {
  const std::string name = offer.name;
  if (const Show::Category* old = offer.find_former()) static_cast<Show::Category&>(offer) = *old;
  offer.name = name;
  offer.extra = offer.extra.value_or(ExtraTerms{});
}

ExtraTerms& terms_of(OfferDraft& offer) { return offer.extra.value(); }

const Form<OfferDraft> extra_form{
    std::nullopt,
    {{"name", phrase("The name"), as::Name{}, &OfferDraft::name},
     {"formerName", phrase("The name"), as::Name{as::optional}, &OfferDraft::former_name},
     keep_terms_of_extra,
     {"donation", phrase("Donation"), as::Flag{},
      [](OfferDraft& offer) -> bool& { return terms_of(offer).is_donation; }},
     {"taxRate", phrase("The tax rate"), as::TaxRate{},
      [](OfferDraft& offer, Number rate) { terms_of(offer).tax_rate = rate; }},
     [](const FormField& form, OfferDraft& offer) {
       if (terms_of(offer).is_donation && terms_of(offer).tax_rate)
         form["taxRate"].refuse(phrase("does not apply to a donation"));
     },
     {"capacity", phrase("The quota"), as::Whole{0, Show::extra_quota_max}, &OfferDraft::capacity},
     {"hidden", phrase("Hidden"), as::Flag{}, set_hidden},
     [](const FormField& form, OfferDraft& offer) {
       offer.capacity = offer.capacity.value_or(Show::extra_quota_max);
       if (offer.is_new && !terms_of(offer).is_donation && form["price"].plain_text().empty())
         form["price"].refuse(phrase("is required"));
     },
     {"price", phrase("The price"), as::Amount{}, &OfferDraft::price},
     window_form}};

// The list replaces either the extras or the categories.
void replace_offer(const FormField& list, ShowDraft& show, const Items& items) {
  const bool are_extras = list.name() == "extras";
  std::vector<Show::Category> known, kept;
  for (Show::Category& each : show.offer)
    (each.extra.has_value() == are_extras ? known : kept).push_back(std::move(each));
  const Show::CategoryIndex index{known};
  Show::CategoryNames names;
  if (!are_extras || !list.sibling("categories").is_given())  // or they are compared there
    for (const Show::Category& each : kept) names.add(each.name);
  std::vector<Show::Category> given;
  for (const FormField& item : items) {
    OfferDraft draft{{}, &show, &known, &index};
    (are_extras ? extra_form : category_form).read(item, draft);
    if (Phrase fault = names.add(draft.name); !fault.empty() && !draft.name.empty())
      item["name"].report(std::move(fault));
    given.push_back(static_cast<Show::Category&&>(draft));
  }
  show.offer = std::move(are_extras ? kept : given);
  show.offer.append_range(are_extras ? given : kept);
}

void move_windows(const FormField&, ShowDraft& show) {
  for (Show::Category& category : show.offer)
    if (category.window)
      for (auto* time : {&category.window->opens_at, &category.window->closes_at})
        if (*time && show.follows(*time)) **time += show.starts_at - show.before.starts_at;
}

// ---- questions

void read_question_id(const FormField& field, Question& question) {
  const auto fits = [](unsigned char c) { return std::isalnum(c) != 0 || c == '-' || c == '_'; };
  question.id = field.plain_text();
  if (question.id.empty()) question.id = 'q' + hex_hash(question.text).substr(0, 8);
  if (question.id.size() > question_id_bytes_max || !std::ranges::all_of(question.id, fits))
    field.refuse(phrase("must have at most {0} letters, digits, dashes and underscores",
                        question_id_bytes_max));
}

std::optional<std::string> parse_option(const JsonValue& value) {
  std::string text = read_label(value.text()).value_or("");
  if (text.empty() || count_code_points(text) > Question::option_length_max) return std::nullopt;
  return text;
}

using enum Question::Kind;

// Only a choice has them.
void read_options(const FormField& field, Question& question) {
  if (question.kind != choice) return;
  const Phrase cause = phrase("must be 1 to {0} different texts of at most {1} characters",
                              Question::options_max, Question::option_length_max);
  as::Values<std::string>{{1, Question::options_max, cause}, parse_option}.read(field,
                                                                                question.options);
}

const Form<Question> question_form{
    std::nullopt,
    {{"text", phrase("The question"), as::Line{Question::text_length_max}, &Question::text},
     {"id", phrase("The ID"), as::described(FieldShape::Type::text, {}, question_id_bytes_max),
      read_question_id},
     {"kind", phrase("The kind"),
      as::named({text, choice, yes_no, name, consent},
                phrase("must be text, choice, yes_no, name or consent"), as::optional),
      &Question::kind},
     {"perTicket", phrase("The field {0}", "perTicket"), as::Flag{}, &Question::is_per_ticket},
     {"required", phrase("Required"), as::Flag{}, &Question::is_required},
     [](const FormField& form, Question& question) {
       if (question.kind == name) question.is_per_ticket = true;
       if (question.kind == consent && question.is_required)
         form["required"].refuse(phrase("A consent"), phrase("cannot be required"));
     },
     {"options", phrase("The options"),
      as::described(FieldShape::Type::list, {}, Question::options_max), read_options}}};

void set_questions(ShowDraft& show, const Items& items) {
  std::vector<Question> questions;
  for (const FormField& item : items) {
    Question question;
    question_form.read(item, question);
    if (std::ranges::contains(questions, question.id, &Question::id))
      item["text"].refuse(phrase("The question"), phrase("appears twice"));
    questions.push_back(std::move(question));
  }
  show.questions.reset();
  if (!questions.empty()) show.questions = std::move(questions);
}

// ---- paying

Show::PayLaterTerms& pay_later_of(ShowDraft& show) {
  return show.pay_later ? *show.pay_later : show.pay_later.emplace(Show::PayLaterTerms{});
}

void check_pay_later(const FormField& form, ShowDraft& show) {
  if (pay_later_of(show).within_ms == 0) return show.pay_later.reset();
  if (pay_later_of(show).places_max == 0) form["payLaterPlaces"].refuse(phrase("is required"));
  if (form.limits().makes_payouts && !show.before.pay_later)
    form["payLaterDays"].refuse(phrase("needs a shop without payouts"));
}

void set_resale_fee(const FormField& field, ShowDraft& show, Money fee) {
  if (field.limits().makes_payouts && fee != Money{} && show.resale_fee.as_optional() != fee)
    field.refuse(phrase("needs a shop without payouts"));
  show.resale_fee = fee == Money{} ? std::nullopt : std::optional{fee};
}

}  // namespace
}  // namespace show_offer

const Form<ShowDraft> offer_form = [] {
  using namespace show_offer;
  return Form<ShowDraft>{
      std::nullopt,
      {{"questions", phrase("Questions"), as::Objects{question_form, Question::per_show_max},
        set_questions},
       {"payLaterDays", phrase("The time to pay"), as::Whole{1, pay_later_days_max},
        [](ShowDraft& show, Number days) {
          pay_later_of(show).within_ms =
              static_cast<DurationMs>(days.value_or(0)) * show_offer::day_ms;
        }},
       {"payLaterPlaces", phrase("The limit on unpaid tickets"), as::Whole{1, Show::places_max},
        [](ShowDraft& show, Number places) { pay_later_of(show).places_max = places.value_or(0); }},
       check_pay_later,
       {"resaleFee", phrase("The resale fee"), as::Amount{}, set_resale_fee},
       {"addressAbove", phrase("The amount"), as::Amount{},
        [](const FormField& field, ShowDraft& show, Money amount) {
          show.address_above = field.is_blank() ? std::nullopt : std::optional{amount};
        }},
       move_windows,
       {"extras", phrase("Extras"), as::Objects{extra_form, Show::extras_max}, replace_offer},
       {"categories", phrase("Categories"),
        as::List{0, Show::categories_max,
                 phrase("must be a list of at most {0}", Show::categories_max), as::optional,
                 &category_form},
        replace_offer}}};
}();

}  // namespace usher::http

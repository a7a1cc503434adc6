#include "http/core/field_types.hpp"

#include "actors/market/domain/pricing.hpp"
#include "actors/market/mail/mime.hpp"
#include "actors/market/shows/local_time.hpp"
#include "base/text.hpp"
#include "http/front/text.hpp"
#include "http/shows/imports/cells.hpp"

namespace usher::http::as {
namespace {

using Type = FieldShape::Type;

constexpr std::size_t text_bytes_max = 65'535;
constexpr std::size_t email_length_max = 254;

// False if the field is wrong.
bool read_text(const FormField& field, std::size_t length_max, std::string& value) {
  if (!field.is_given()) return true;
  const std::string_view text = without_blanks(field.text());
  if (!field.is_string() && !field.is_number() && !field.is_null()) {
    field.refuse(phrase("must be text"));
  } else if (count_code_points(text) > length_max) {
    field.refuse(phrase("must be at most {0} characters", length_max));
  } else if (field.text().size() > text_bytes_max) {
    field.refuse(phrase("must be at most {0} bytes", text_bytes_max));
  } else {
    value = normal_form(text);
    return true;
  }
  return false;
}

void check_characters(const FormField& field, std::string_view text, Need need) {
  const auto found = fault_of_line(text);
  if (found && found->fault != TextFault::nothing_visible)
    field.refuse(phrase("must not contain {0}", code_point_name(found->character)));
  else if (need == required && (found || text.empty()))
    field.refuse(phrase("is required"));
}

// The largest value if the text is not a number with at most so many decimals.
std::uint64_t scaled(std::string_view text, const Currency& unit) {
  return static_cast<std::uint64_t>(parse_money(text, unit).value_or(Money{-1}).minor);
}

}  // namespace

std::function<FieldShape()> described(Type type, std::optional<std::uint64_t> min,
                                      std::optional<std::uint64_t> max, const AnyForm* item) {
  return [=] {
    FieldShape shape{.type = type, .min = min, .max = max};
    if (item) shape.fields = item->shape().fields;
    return shape;
  };
}

void Text::read(const FormField& field, Value& value) const {
  if (field.is_given()) value = field.as_text().value_or("");
}

FieldShape Text::shape() const { return {.type = Type::text}; }

void Line::read(const FormField& field, Value& value) const {
  if (read_text(field, max, value)) check_characters(field, value, need);
}

FieldShape Line::shape() const { return {.type = Type::text, .max = max}; }

void Lines::read(const FormField& field, Value& value) const {
  if (!read_text(field, max, value)) return;
  std::erase(value, '\r');
  std::string line = value;
  std::erase_if(line, [](char c) { return c == '\n' || c == '\t'; });
  check_characters(field, line, need);
  if (static_cast<std::size_t>(std::ranges::count(value, '\n')) >= lines_max)
    field.refuse(phrase("must have at most {0} lines", lines_max));
}

FieldShape Lines::shape() const { return {.type = Type::text, .max = max}; }

void Email::read(const FormField& field, Value& value) const {
  Line{email_length_max, need}.read(field, value);
  if (!value.empty() && (!is_email(value) || !smtp_address(value)))
    field.refuse(phrase("is not valid"));
}

FieldShape Email::shape() const { return {.type = Type::text, .max = email_length_max}; }

void Name::read(const FormField& field, Value& value) const {
  const auto name = read_label(field.plain_text());
  if (!name) return field.refuse(name.error());
  if (name->empty() && need == required) field.refuse(phrase("is required"));
  if (field.is_given()) value = *name;
}

FieldShape Name::shape() const { return {.type = Type::text}; }

void Flag::read(const FormField& field, Value& value) const {
  if (field.is_boolean())
    value = field.text() == "true";
  else if (field.is_given() || need == required)
    field.refuse(phrase("must be true or false"));
}

FieldShape Flag::shape() const { return {.type = Type::flag}; }

void Whole::read(const FormField& field, Value& value) const {
  if (field.is_given()) value.reset();
  if (field.is_blank()) return;
  if (const auto number = scaled(field.text(), {{}, 0}); number >= min && number <= max)
    value = number;
  else
    field.refuse(phrase("must be a whole number from {0} to {1}", min, max));
}

FieldShape Whole::shape() const { return {.type = Type::number, .min = min, .max = max}; }

void Amount::read(const FormField& field, Value& value) const {
  if (!field.is_given()) return;
  ValidationLimits limits = field.limits();
  limits.price_minor_min = limits.price_minor_step;
  if (is_total) limits.price_minor_max = std::int64_t{1} << 53;
  const auto amount = read_show_price(field.is_blank() ? "0" : field.text(), limits);
  if (!amount) return field.refuse(amount.error());
  value = *amount;
}

FieldShape Amount::shape() const { return {.type = Type::number}; }

void Price::read(const FormField& field, Value& value) const {
  if (field.is_blank() && need == required) return field.refuse(phrase("is required"));
  if (!field.is_given()) return;
  const auto price = read_show_price(field.is_blank() ? "0" : field.text(), field.limits());
  if (!price) return field.refuse(price.error());
  if (*price == Money{} && need == required) field.refuse(phrase("must be more than 0"));
  value = *price;
}

FieldShape Price::shape() const { return {.type = Type::number}; }

void TaxRate::read(const FormField& field, Value& value) const {
  if (field.is_given()) value.reset();
  if (field.is_blank()) return;
  std::string text{trimmed(field.text(), " %")};
  std::ranges::replace(text, ',', '.');
  if (const auto rate = scaled(text, {{}, 3}); rate <= whole_tax_rate)
    value = rate;
  else
    field.refuse(phrase("must be a percentage from 0 to 100 with at most 3 decimals, such as 7"));
}

FieldShape TaxRate::shape() const { return {.type = Type::number}; }

void read_local_time(const FormField& field, std::string_view zone, std::optional<TimeMs>& time) {
  if (field.is_given()) time.reset();
  if (field.is_blank()) return;
  const auto parsed = parse_local_time(field.text(), zone);
  if (!parsed) return field.refuse(parsed.error());
  time = *parsed;
}

bool List::read(const FormField& field, Value& items) const {
  if (need != required && (!field.is_given() || (need == nullable && field.is_null())))
    return false;
  const bool fits = field.is_array() && field.size() >= min && field.size() <= max;
  if (fits)
    items = field.items();
  else
    field.refuse(cause);
  return fits;
}

FieldShape List::shape() const {
  return described(Type::list, min > 0 ? std::optional{min} : std::nullopt, max, item)();
}

std::vector<FormField> objects_in(const FormField& field, std::size_t max) {
  std::vector<FormField> found = field.items();
  if (field.is_array() && found.size() <= max && std::ranges::all_of(found, &JsonValue::is_object))
    return found;
  if (field.is_given() && !field.is_null())
    field.refuse(phrase("must be a list of at most {0} objects", max));
  return {};
}

void Objects::read(const FormField& field, Value& items) const {
  items = objects_in(field, max);
  if (need == required && (!field.is_array() || field.size() == 0))
    field.refuse(phrase("must not be empty"));
}

FieldShape Objects::shape() const {
  return List{need == required ? 1U : 0U, max, {}, need, &item}.shape();
}

}  // namespace usher::http::as

#include "actors/market/language/language.hpp"

#include <unicode/datefmt.h>
#include <unicode/dtptngen.h>
#include <unicode/msgfmt.h>
#include <unicode/numberformatter.h>
#include <unicode/timezone.h>
#include <unicode/tznames.h>

#include <memory>
#include <vector>

#include "actors/market/domain/price_text.hpp"
#include "actors/market/language/catalogue.hpp"
#include "actors/market/shows/local_time.hpp"

namespace usher {
namespace languages {
namespace {

constexpr std::size_t tag_bytes_max = 35;

// Parsing a tag is slow, and a mail asks for the same one for each of its sentences.
icu::Locale locale_of(const std::string& tag) {
  thread_local std::string last_tag;
  thread_local icu::Locale last_locale{"en"};
  if (tag != last_tag) {
    UErrorCode status = U_ZERO_ERROR;
    last_locale = icu::Locale::forLanguageTag(tag.empty() ? "en" : tag, status);
    last_tag = tag;
  }
  return last_locale;
}

std::string utf8(const icu::UnicodeString& text) {
  std::string bytes;
  return text.toUTF8String(bytes);
}

bool counts_twelve_hours(const std::string& tag) {
  UErrorCode status = U_ZERO_ERROR;
  const std::unique_ptr<icu::DateTimePatternGenerator> patterns{
      icu::DateTimePatternGenerator::createInstance(locale_of(tag), status)};
  return U_SUCCESS(status) && patterns->getDefaultHourCycle(status) == UDAT_HOUR_CYCLE_12;
}

// nullopt if the message has no time, or the region has a clock with 24 hours.
std::optional<std::string> with_twelve_hours(const Phrase& message, const std::string& tag) {
  constexpr std::string_view time_id = "{0} {1} {2} {3}, {4} ({5})";
  if (!message.bytes().contains(time_id) || !counts_twelve_hours(tag)) return std::nullopt;
  return message.text([time_id](std::string_view id) {
    return id == time_id ? std::string_view{"{0} {1} {2} {3}, {6} ({5})"} : id;
  });
}

// Empty for a zone such as UTC.
std::string city_of(std::string_view zone, const std::string& tag) {
  UErrorCode status = U_ZERO_ERROR;
  const std::unique_ptr<icu::TimeZoneNames> names{
      icu::TimeZoneNames::createInstance(locale_of(tag), status)};
  if (U_FAILURE(status) || !zone.contains('/') || zone.starts_with("Etc/")) return {};
  icu::UnicodeString city;
  return utf8(names->getExemplarLocationName(icu::UnicodeString::fromUTF8(zone), city));
}

}  // namespace
}  // namespace languages

std::string Language::country(const std::string& code) const {
  icu::UnicodeString name;
  return languages::utf8(
      icu::Locale{"", code.c_str()}.getDisplayCountry(languages::locale_of(tag_), name));
}

Language::Language(std::string_view tag) {
  if (tag.empty() || tag.size() > languages::tag_bytes_max) return;
  const icu::Locale locale = languages::locale_of(std::string{tag});
  const std::string language = locale.getLanguage(), region = locale.getCountry();
  catalogue_ = catalogue_of(language);
  if (catalogue_ || language == "en") tag_ = region.empty() ? language : language + '-' + region;
}

std::string Language::say(const char* message, std::initializer_list<Argument> arguments) const {
  const char* pattern = message;
  if (catalogue_)
    if (const auto found = catalogue_->messages.find(message); found != catalogue_->messages.end())
      pattern = found->second.c_str();
  if (arguments.size() == 0) return pattern;
  std::vector<icu::UnicodeString> names;
  std::vector<icu::Formattable> values;
  names.reserve(arguments.size());
  values.reserve(arguments.size());
  for (const auto& [name, value] : arguments) {
    names.push_back(icu::UnicodeString::fromUTF8(name));
    if (const auto* text = std::get_if<std::string>(&value))
      values.emplace_back(icu::UnicodeString::fromUTF8(*text));
    else
      values.emplace_back(static_cast<std::int64_t>(std::get<std::uint64_t>(value)));
  }
  UErrorCode status = U_ZERO_ERROR;
  const icu::MessageFormat format{icu::UnicodeString::fromUTF8(pattern), languages::locale_of(tag_),
                                  status};
  icu::UnicodeString text;
  format.format(names.data(), values.data(), static_cast<std::int32_t>(names.size()), text, status);
  return U_SUCCESS(status) ? languages::utf8(text) : pattern;
}

std::optional<std::string> Language::text_of(const Phrase& message) const {
  if (!catalogue_) return message.english();
  return message.text([this](std::string_view id) -> std::optional<std::string_view> {
    const auto found = catalogue_->phrases.find(id);
    if (found == catalogue_->phrases.end()) return std::nullopt;
    return found->second;
  });
}

std::optional<std::string> Language::error(std::string_view code, const Phrase& message) const {
  if (!catalogue_)
    return has_local_formats() ? languages::with_twelve_hours(message, tag_) : std::nullopt;
  if (auto exact = text_of(message)) return exact;
  if (const auto found = catalogue_->codes.find(code); found != catalogue_->codes.end())
    return found->second;
  return text_of(phrase("The request was refused"));
}

std::string Language::amount(Money amount, const Currency& currency) const {
  if (tag_.empty()) return amount_with_currency(amount, currency);
  UErrorCode status = U_ZERO_ERROR;
  const std::string code{currency.code};
  const icu::UnicodeString text =
      icu::number::NumberFormatter::withLocale(languages::locale_of(tag_))
          .unit(icu::CurrencyUnit{icu::StringPiece{code}, status})
          .precision(icu::number::Precision::fixedFraction(currency.decimals))
          .formatDecimal(to_decimal(amount, currency), status)
          .toString(status);
  return U_SUCCESS(status) ? languages::utf8(text) : amount_with_currency(amount, currency);
}

// ICU gets the wall-clock time as UTC, because its own zone rules may be older than the system's.
std::string Language::formatted(const char16_t* skeleton, TimeMs time,
                                std::string_view zone) const {
  constexpr std::size_t up_to_minutes = 16;
  std::string local = offset_time_text(time, zone).substr(0, up_to_minutes);
  UErrorCode status = U_ZERO_ERROR;
  const std::unique_ptr<icu::DateFormat> format{
      icu::DateFormat::createInstanceForSkeleton(skeleton, languages::locale_of(tag_), status)};
  if (U_FAILURE(status)) return local;
  format->setTimeZone(*icu::TimeZone::getGMT());
  icu::UnicodeString text;
  return languages::utf8(
      format->format(static_cast<UDate>(parse_local_time(local, "UTC").value_or(time)), text));
}

std::string Language::date(TimeMs time, std::string_view zone) const {
  if (!has_local_formats()) return local_date_text(time, zone);
  return formatted(catalogue_ ? u"yMMdd" : u"yMMMd", time, zone);
}

std::string Language::time(TimeMs time, std::string_view zone) const {
  if (has_local_formats()) return formatted(u"yMMMEdjm", time, zone);
  const std::string text = readable_time(time, zone);
  return text.substr(0, text.find(" ("));
}

std::string Language::time_with_zone(TimeMs time, std::string_view zone) const {
  const bool is_known = is_time_zone(zone);
  std::string name{is_known ? zone : "UTC"};
  if (const std::string city = is_known && !tag_.empty() ? languages::city_of(zone, tag_) : "";
      !city.empty())
    name = say("{text} time", {{"text", city}});
  return this->time(time, zone) + " (" + name + ')';
}

std::string Language::time_at_venue(TimeMs time, std::string_view zone) const {
  return tag_.empty() ? time_with_zone(time, zone) : this->time(time, zone);
}

}  // namespace usher

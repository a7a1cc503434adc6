// Sentences, amounts and times in a reader's language. A file in catalogues/ adds a language.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <variant>

#include "actors/market/domain/money.hpp"
#include "base/ids.hpp"
#include "base/phrase.hpp"

namespace usher {

struct Catalogue;

// An ISO 3166-1 alpha-2 code in capitals.
[[nodiscard]] bool is_iso_country(std::string_view code);

class Language {
 public:
  using Argument = std::pair<const char*, std::variant<std::string, std::uint64_t>>;

  // For a reader who has stated none: English, with amounts such as "1234.50 EUR".
  Language() = default;
  // A tag such as "de" or "de-CH". One that the shop has no catalogue for gives the default.
  explicit Language(std::string_view tag);

  [[nodiscard]] const std::string& tag() const { return tag_; }  // empty for the default

  // `message` is English, in ICU's MessageFormat, and is also the key in the catalogues.
  [[nodiscard]] std::string say(const char* message,
                                std::initializer_list<Argument> arguments = {}) const;
  // nullopt if the catalogue lacks a part of the phrase.
  [[nodiscard]] std::optional<std::string> text_of(const Phrase& message) const;
  // The text of an error, wholly in this language: that of its phrase, or else the sentence for its
  // code, or else a general one. nullopt if the English text fits the reader.
  [[nodiscard]] std::optional<std::string> error(std::string_view code,
                                                 const Phrase& message) const;

  [[nodiscard]] std::string amount(Money amount, const Currency& currency) const;
  [[nodiscard]] std::string country(const std::string& code) const;
  [[nodiscard]] std::string date(TimeMs time, std::string_view zone) const;
  [[nodiscard]] std::string time(TimeMs time, std::string_view zone) const;
  // For a deadline, which the reader may meet from anywhere: "… (Berlin time)".
  [[nodiscard]] std::string time_with_zone(TimeMs time, std::string_view zone) const;
  // For what happens at the venue. Only the default language names the zone.
  [[nodiscard]] std::string time_at_venue(TimeMs time, std::string_view zone) const;

 private:
  // English without a region has formats of its own.
  [[nodiscard]] bool has_local_formats() const {
    return catalogue_ != nullptr || tag_.contains('-');
  }
  [[nodiscard]] std::string formatted(const char16_t* skeleton, TimeMs time,
                                      std::string_view zone) const;

  std::string tag_;
  const Catalogue* catalogue_ = nullptr;  // null for English
};

}  // namespace usher

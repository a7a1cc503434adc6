// What the texts of all mail are written with: the recipient's language, and links to the shop.
#pragma once

#include <cstddef>
#include <string>

#include "actors/market/mail/mail_texts.hpp"
#include "actors/market/mail/mime.hpp"

namespace usher {

class Letter {
 public:
  // Both must outlive the letter.
  Letter(const MailRequest& request, const MailDetails& details)
      : request_(request),
        details_(details),
        language_(details.language),
        name_(one_line(details.occasion ? details.occasion->title : request.title)),
        title_(dated_title()),
        until_(request.until == 0
                   ? ""
                   : language_.time_with_zone(
                         request.until, details.occasion ? details.occasion->time_zone : "UTC")) {}

 protected:
  static constexpr std::size_t title_characters_max = 200;
  static constexpr std::size_t reason_characters_max = 500;

  static std::string one_line(const std::string& text) {
    return single_line(text, title_characters_max);
  }

  // Every message may use these arguments.
  [[nodiscard]] std::string say(const char* message, const std::string& text = {}) const {
    return language_.say(message, {{"name", name_},
                                   {"title", title_},
                                   {"amount", details_.amount},
                                   {"count", request_.quantity},
                                   {"until", until_},
                                   {"text", text}});
  }
  [[nodiscard]] std::string line(const char* message, const std::string& text = {}) const {
    return say(message, text) + '\n';
  }

  // "Hamlet, Mon 14 Jun 2027, 19:30, Town Hall"
  [[nodiscard]] std::string dated_title() const {
    const auto& show = details_.occasion;
    if (!show || !details_.order.season_nights.empty()) return name_;
    return name_ + ", " + language_.time(show->starts_at, show->time_zone) +
           (show->venue.empty() ? "" : ", " + one_line(show->venue));
  }

  [[nodiscard]] std::string url(const std::string& path) const {
    const bool is_private = !path.empty() && path == details_.guest_page;
    return '\n' + details_.public_url + (details_.has_lost_account ? "/" : path) + '\n' +
           (is_private
                ? '\n' + line("This link opens your order without an account. Keep it private.")
                : "");
  }
  [[nodiscard]] std::string token_url(const std::string& page) const {
    return url(page + "#token=" + details_.token) + '\n';
  }

  const MailRequest& request_;
  const MailDetails& details_;
  const Language& language_;
  const std::string name_, title_, until_;
};

}  // namespace usher

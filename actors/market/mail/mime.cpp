#include "actors/market/mail/mime.hpp"

#include <openssl/evp.h>

#include <algorithm>
#include <chrono>
#include <format>

#include "base/text.hpp"
#include "base/utf8.hpp"

namespace usher {
namespace mime {
namespace {

constexpr std::size_t subject_characters_max = 250;
constexpr std::size_t name_characters_max = 100;
constexpr std::size_t line_bytes_max = 998;
constexpr std::size_t base64_line_length = 76;
constexpr std::size_t encoded_word_bytes = 39;  // keeps "Subject: " and a word within 76

bool is_control(char c) { return static_cast<unsigned char>(c) < 0x20 || c == 0x7f; }

std::string base64(std::string_view bytes) {
  std::string out(4 * ((bytes.size() + 2) / 3) + 1, '\0');
  EVP_EncodeBlock(reinterpret_cast<unsigned char*>(out.data()),
                  reinterpret_cast<const unsigned char*>(bytes.data()),
                  static_cast<int>(bytes.size()));
  out.pop_back();
  return out;
}

std::string base64_body(std::string_view bytes) {
  std::string out = "Content-Transfer-Encoding: base64\r\n\r\n";
  const std::string encoded = base64(bytes);
  out.reserve(out.size() + encoded.size() + 2 * (encoded.size() / base64_line_length + 1));
  for (std::size_t at = 0; at < encoded.size(); at += base64_line_length)
    out.append(encoded, at, base64_line_length).append("\r\n");
  return out;
}

// RFC 2047. libcurl has no encoder for it, and GMime's lets text that looks encoded through.
std::string encoded_words(std::string_view text) {
  std::string out;
  while (!text.empty()) {
    const std::string_view word = utf8_prefix(text, encoded_word_bytes);
    if (!out.empty()) out += "\r\n ";
    out += "=?UTF-8?B?" + base64(word) + "?=";
    text.remove_prefix(word.size());
  }
  return out;
}

// Text that looks like an encoded word is encoded too, so that no reader decodes it.
bool needs_encoding(std::string_view text) { return !is_ascii(text) || text.contains("=?"); }

std::string header_text(std::string_view text) {
  return needs_encoding(text) ? encoded_words(text) : std::string{text};
}

std::string mailbox(const std::string& name, const std::string& address) {
  if (name.empty()) return address;
  const std::string line = single_line(name, name_characters_max);
  const bool is_plain = !needs_encoding(line) && line.find_first_of("\"\\") == std::string::npos;
  return (is_plain ? '"' + line + '"' : encoded_words(line) + "\r\n") + " <" + address + '>';
}

// Left readable if it is ASCII with short lines, none of which could be a boundary.
std::string text_part(std::string_view text) {
  std::string lines;
  bool is_plain = is_ascii(text);
  while (!text.empty()) {
    const std::string_view line = text.substr(0, text.find('\n'));
    is_plain = is_plain && line.size() <= line_bytes_max && !line.starts_with("--") &&
               std::none_of(line.begin(), line.end(), is_control);
    lines.append(line).append("\r\n");
    text.remove_prefix(std::min(text.size(), line.size() + 1));
  }
  return "Content-Type: text/plain; charset=utf-8\r\n" +
         (is_plain ? "\r\n" + lines : base64_body(lines));
}

std::string content_part(const MailMessage& message) {
  if (message.html.empty()) return text_part(message.text);
  return std::format(
      "Content-Type: multipart/alternative; boundary=\"{0}\"\r\n\r\n"
      "--{0}\r\n{1}\r\n"
      "--{0}\r\nContent-Type: text/html; charset=utf-8\r\n{2}"
      "--{0}--\r\n",
      "version-" + message.id, text_part(message.text), base64_body(message.html));
}

std::string date_text(TimeMs time) {
  const std::chrono::sys_seconds seconds{std::chrono::seconds{time / 1'000}};
  return std::format("{:%a, %d %b %Y %T} +0000", seconds);
}

}  // namespace
}  // namespace mime

std::string single_line(std::string_view text, std::size_t characters_max) {
  std::string_view rest = text;
  for (std::size_t taken = 0; taken < characters_max && !rest.empty(); ++taken)
    static_cast<void>(take_code_point(rest));
  std::string line{text.substr(0, text.size() - rest.size())};
  std::ranges::replace_if(line, mime::is_control, ' ');
  return rest.empty() ? line : line + "...";
}

std::optional<std::string> smtp_address(std::string_view address) {
  const auto at = address.find('@');
  if (at == 0 || at == std::string_view::npos) return std::nullopt;
  const std::string domain = ascii_domain(address.substr(at + 1));
  const std::string whole = std::string{address.substr(0, at + 1)} + domain;
  if (domain.empty() || domain.find_first_of("@ ,") != std::string::npos ||
      whole.find_first_of("<>") != std::string::npos ||
      std::any_of(whole.begin(), whole.end(), mime::is_control))
    return std::nullopt;
  return whole;
}

std::string to_mime(const MailMessage& message) {
  std::string out;
  const auto header = [&out](std::string_view name, const std::string& value) {
    out.append(name).append(": ").append(value).append("\r\n");
  };
  header("Date", mime::date_text(message.date));
  header("From", mime::mailbox(message.from_name, message.from));
  if (!message.reply_to.empty()) header("Reply-To", message.reply_to);
  header("To", message.to);
  header("Subject", mime::header_text(single_line(message.subject, mime::subject_characters_max)));
  header("Message-ID", "<" + message.id + message.from.substr(message.from.find('@')) + ">");
  header("Auto-Submitted", "auto-generated");
  header("MIME-Version", "1.0");
  if (message.pdf.empty()) return out + mime::content_part(message);

  const std::string boundary = "part-" + message.id;
  header("Content-Type", "multipart/mixed; boundary=\"" + boundary + "\"");
  out += "\r\n--" + boundary + "\r\n" + mime::content_part(message);
  out += "\r\n--" + boundary + "\r\n";
  header("Content-Type", "application/pdf");
  header("Content-Disposition", "attachment; filename=\"" + message.pdf_name + '"');
  out += mime::base64_body(message.pdf) + "--" + boundary;
  if (message.calendar.empty()) return out + "--\r\n";
  out += "\r\n";
  header("Content-Type", "text/calendar; charset=utf-8");
  header("Content-Disposition", "attachment; filename=\"show.ics\"");
  return out + mime::base64_body(message.calendar) + "--" + boundary + "--\r\n";
}

}  // namespace usher

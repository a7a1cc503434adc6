#include "actors/market/mail/mail_layout.hpp"

#include <sstream>
#include <utility>
#include <vector>

#include "actors/market/domain/colour.hpp"
#include "base/html.hpp"

namespace usher {
namespace mail_layout {
namespace {

constexpr Colour ink{{0.1, 0.1, 0.1}};

// Label and address.
std::vector<std::pair<std::string, std::string>> legal_links(const MailDetails& details,
                                                             const Brand& brand) {
  std::vector<std::pair<std::string, std::string>> links;
  const auto add = [&](ShopPart part, std::string label) {
    if (brand.identity.file(part))
      links.emplace_back(std::move(label), details.public_url + '/' + std::string{name_of(part)});
  };
  add(ShopPart::imprint, details.language.say("Imprint"));
  add(ShopPart::terms, details.language.say("Terms"));
  add(ShopPart::privacy, details.language.say("Privacy"));
  return links;
}

std::string anchor(const std::string& url, const std::string& label, const std::string& style) {
  return "<a href=\"" + html_text(url) + "\" style=\"" + style + "\">" + html_text(label) + "</a>";
}

std::string heading(const MailDetails& details, const Brand& brand) {
  std::string html;
  if (const auto logo = brand.identity.file(ShopPart::logo))
    html = R"(<img alt="" height="40" style="vertical-align:middle;margin-right:12px" src=")" +
           html_text(details.public_url) + "/api/shop/logo?v=" + logo->hex() + "\">";
  return "<p>" + html + "<b>" + html_text(brand.identity.details.name) + "</b></p>\n";
}

std::string label_of(std::string_view path, const Language& language) {
  if (path.starts_with("/orders/")) return language.say("See your order");
  if (path == "/wallet" || path == "/my-tickets") return language.say("See your tickets");
  if (path.starts_with("/shows/")) return language.say("See the show");
  if (path.starts_with("/sales")) return language.say("See your sales");
  return language.say("Open the link");
}

}  // namespace
}  // namespace mail_layout

std::string plain_mail(const MailText& text, const MailDetails& details, const Brand& brand) {
  std::string footer = brand.contact_line();
  if (!footer.empty()) footer += '\n';
  for (const auto& [label, url] : mail_layout::legal_links(details, brand))
    footer.append(label).append(": ").append(url) += '\n';
  return footer.empty() ? text.body : text.body + '\n' + footer;
}

std::string html_mail(const MailText& text, const MailDetails& details, const Brand& brand) {
  using namespace mail_layout;
  const Colour colour = Colour::parse(brand.identity.details.colour).value_or(ink);
  const std::string button =
      "display:inline-block;padding:10px "
      "20px;border-radius:6px;color:#fff;font-weight:bold;text-decoration:none;background:" +
      colour.on_light().text();
  const std::string& tag = details.language.tag();
  std::string html =
      "<!doctype html>\n<html lang=\"" + (tag.empty() ? "en" : tag) +
      R"("><head><meta charset="utf-8"><meta name="viewport" content="width=device-width"><title>)" +
      html_text(text.subject) +
      "</title></head>\n<body style=\"margin:0;background:#f4f2ee\"><div "
      "style=\"max-width:560px;margin:auto;padding:16px "
      "24px;background:#fff;color:#1a1a1a;font:16px/1.5 "
      "sans-serif;overflow-wrap:anywhere;border-top:6px solid " +
      colour.text() + "\">\n" + heading(details, brand) + "<h1 style=\"font-size:20px\">" +
      html_text(text.subject) + "</h1>\n<p>";
  std::istringstream lines{text.body};
  for (std::string line; std::getline(lines, line);) {
    if (line.empty())
      html += "</p>\n<p>";
    else if (line.starts_with(details.public_url + '/') && !line.contains(' '))
      html +=
          anchor(line, label_of(line.substr(details.public_url.size()), details.language), button);
    else
      html += html_text(line) + "<br>\n";
  }
  html +=
      "</p>\n<p style=\"font-size:13px;color:#555\">" + html_text(brand.contact_line()) + "<br>";
  for (const auto& [label, url] : legal_links(details, brand))
    html += anchor(url, label, "color:#555;margin-right:12px") + '\n';
  return html + "</p></div></body></html>\n";
}

}  // namespace usher

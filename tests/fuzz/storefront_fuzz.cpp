// Any text: as a description it gives only harmless elements, and as a request's path and headers
// it selects exactly one language of the page. It passes for no token and no incomplete form.
#include <cstdint>
#include <cstdlib>
#include <string>

#include "actors/market/accounts/sealed_tokens.hpp"
#include "actors/market/domain/colour.hpp"
#include "base/phrase.hpp"
#include "http/audience/audience_forms.hpp"
#include "http/core/common_forms.hpp"
#include "http/identity/shop_forms.hpp"
#include "http/page/page_parts.hpp"
#include "http/shows/description_html.hpp"
#include "http/shows/imports/picture_import.hpp"
#include "tests/fuzz/target.hpp"
#include "tests/support/forms.hpp"

namespace storefront_fuzz {

namespace {

void check_description(std::string_view text) {
  constexpr std::string_view allowed = " p br em strong h2 h3 ul ol li a code pre blockquote hr ";
  const std::string html = usher::http::description_html(text.substr(0, 5'000));
  if (html.size() > usher::http::description_html_bytes_max) std::abort();
  for (auto at = html.find('<'); at != std::string::npos; at = html.find('<', at + 1)) {
    const auto first = html.find_first_not_of('/', at + 1);
    const std::string name = html.substr(first, html.find_first_of(" >", first) - first);
    if (!allowed.contains(' ' + name + ' ')) std::abort();
  }
  for (auto at = html.find("href=\""); at != std::string::npos; at = html.find("href=\"", at + 1))
    if (std::string_view{"hHmMtT"}.find(html[at + 6]) == std::string_view::npos) std::abort();
}

void check_page(const std::string& text) {
  usher::http::Request request;
  request.path = '/' + text;
  for (const char* name : {"Cookie", "Accept-Language"})
    request.headers.entries.emplace_back(name, text);
  const std::string page =
      usher::http::with_needed_parts("<!--for de-->D\n<!--for en-->E\n.", request);
  if (page != "<!--for de-->D\n." && page != "<!--for en-->E\n.") std::abort();
}

void check_forms(const std::string& text) {
  using namespace usher;
  static const auto shape = http::takes(http::guest_form, http::gift_form, http::shop_form);
  const test::SentBody sent{text, shape};
  const http::Body body = sent.document() ? sent.body() : http::Body{};
  if (const auto guest = http::guest_form.read(body); guest && guest->email.empty()) std::abort();
  if (const auto gift = http::gift_form.read(body); gift && gift->tickets.empty()) std::abort();
  if (const auto shop = http::shop_form.read(body);
      shop && !shop->colour.empty() && !Colour::parse(shop->colour))
    std::abort();
  if (const auto colour = Colour::parse(text); colour && !Colour::parse(colour->on_dark().text()))
    std::abort();
  if (read_signed_id("key", TokenKind::guest, "ug_" + text)) std::abort();
  if (Phrase::from_bytes(text).english().size() > Phrase::text_bytes_max) std::abort();
  if (text.size() <= Phrase::text_bytes_max && phrase("{0}", text).english() != text) std::abort();
}

}  // namespace

int test_one_input(const std::uint8_t* data, std::size_t size) {
  const std::string text{reinterpret_cast<const char*>(data), size};
  check_description(text);
  check_page(text);
  check_forms(text);
  if (usher::http::check_picture(text) && size < 3) std::abort();
  return 0;
}

const usher::fuzz::Target registration{"storefront", test_one_input};

}  // namespace storefront_fuzz

#include "http/page/page_head.hpp"

#include <algorithm>
#include <optional>

#include "actors/market/domain/price_text.hpp"
#include "actors/market/identity/identity_service.hpp"
#include "actors/market/tickets/ticket_service.hpp"
#include "base/hex.hpp"
#include "http/core/context.hpp"
#include "http/front/ascii.hpp"
#include "http/front/text.hpp"
#include "http/identity/shop_view.hpp"
#include "http/shows/show_head.hpp"

namespace usher::http {
namespace {

constexpr std::string_view shop_title = "Tickets for sale";
constexpr std::string_view shop_description = "Buy and sell tickets. What you see is for sale now.";
constexpr std::string_view shop_picture = "/card.png";  // web/public
constexpr std::string_view tickets_path = "/tickets/";
constexpr std::size_t title_length_max = 200;  // code points; no card shows more

struct About {
  std::string title;
  std::string description;
  std::string picture{shop_picture};
};

// The ticket that this address of the page is about.
std::optional<TicketId> ticket_of(std::string_view path) {
  if (!equal_without_case(path.substr(0, tickets_path.size()), tickets_path)) return std::nullopt;
  path.remove_prefix(tickets_path.size());
  if (path.ends_with('/')) path.remove_suffix(1);
  return TicketId::parse(path);
}

std::string shortened(std::string_view text) {
  if (count_code_points(text) <= title_length_max) return std::string{text};
  std::string_view rest = text;
  for (std::size_t i = 1; i < title_length_max; ++i) static_cast<void>(take_code_point(rest));
  return std::string{text.substr(0, text.size() - rest.size())} + "\u2026";
}

std::string upper(std::string text) {
  std::transform(text.begin(), text.end(), text.begin(),
                 [](char c) { return c >= 'a' && c <= 'z' ? static_cast<char>(c - 32) : c; });
  return text;
}

std::string state_of(const Ticket::State& ticket) {
  if (!ticket.hold) return ticket.withdrawn ? "No longer for sale." : "For sale now.";
  return ticket.hold->sold ? "Sold." : "On hold for a buyer.";
}

std::string meta(std::string_view kind, std::string_view name, std::string_view content) {
  std::string out = "<meta ";
  out.append(kind).append("=\"").append(name).append("\" content=\"");
  return out.append(escaped_for_html(content)).append("\" />");
}

std::string head(const Context& context, const std::string& shop, const About& about,
                 const Request& request) {
  std::string out = "<title>";
  out.append(escaped_for_html(about.title))
      .append(" \u00b7 ")
      .append(escaped_for_html(shop))
      .append("</title>");
  out += meta("name", "description", about.description);
  out += meta("property", "og:site_name", shop);
  out += meta("property", "og:type", "website");
  out += meta("property", "og:title", about.title);
  out += meta("property", "og:description", about.description);
  if (const auto origin = origin_of(context, request); !origin.empty()) {
    std::string path = percent_encoded(request.path);
    for (auto at = path.find("%2F"); at != std::string::npos; at = path.find("%2F", at))
      path.replace(at, 3, "/");
    out += meta("property", "og:url", origin + path);
    out += meta("property", "og:image", origin + about.picture);
    out += meta("name", "twitter:card", "summary_large_image");
  }
  return out;
}

}  // namespace

std::string origin_of(const Context& context, const Request& request) {
  if (!context.options.public_url.empty()) return context.options.public_url;
  std::string_view host = request.forwarded_host;
  if (host.empty()) host = request.headers.find("Host").value_or("");
  const auto is_of_a_host = [](char c) {
    return is_alpha(c) || is_digit(c) ||
           std::string_view{".-:[]"}.find(c) != std::string_view::npos;
  };
  if (host.empty() || !std::all_of(host.begin(), host.end(), is_of_a_host)) return {};
  return (request.secure ? "https://" : "http://") + std::string{host};
}

RouteTask<std::string> page_head(Context& context, const Request& request,
                                 const PageShow* page_show) {
  const auto brand = co_await context.market.identity.brand(context.call_by({}));
  const std::string shop = shop_name(*brand);
  const auto show = co_await show_head(context, request, page_show);
  if (show) {
    About about_show{shortened(show->title), show->description};
    if (!show->picture.empty()) about_show.picture = show->picture;
    co_return head(context, shop, about_show, request) + show->script;
  }
  About about{std::string{shop_title}, std::string{shop_description}};
  if (const auto id = ticket_of(request.path)) {
    const auto ticket = co_await attempt(context.market.tickets.get(*id, context.deadline()));
    if (ticket) {
      const Ticket::State& state = *ticket->state;
      about.title = shortened(state.listing.title);
      const auto& currency = context.options.currency();
      // The price of a show's ticket tells of its sale, unless it is a resale's.
      if (!state.listing.show || state.resale)
        about.description = price_text(state.listing.price, currency) + ' ' +
                            upper(std::string{currency.code}) + ". " + state_of(state);
    }
  }
  co_return head(context, shop, about, request);
}

}  // namespace usher::http

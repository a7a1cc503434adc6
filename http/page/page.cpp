#include "http/page/page.hpp"

#include <filesystem>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "actors/market/identity/identity_service.hpp"
#include "actors/market/tickets/ticket_service.hpp"
#include "actors/market/venues/venue_records.hpp"
#include "base/json_writer.hpp"
#include "http/core/context.hpp"
#include "http/core/json_views.hpp"
#include "http/core/listing.hpp"
#include "http/core/sessions.hpp"
#include "http/core/standing.hpp"
#include "http/front/json.hpp"
#include "http/front/rate_limit.hpp"
#include "http/identity/shop_view.hpp"
#include "http/page/page_head.hpp"
#include "http/page/page_parts.hpp"
#include "http/page/page_view.hpp"
#include "http/shows/show_access.hpp"
#include "http/shows/show_head.hpp"

namespace usher::http {
namespace {

// What web/index.html holds where the node writes. A page without it is served as it is.
constexpr std::string_view head_begin = "<!--head-->";
constexpr std::string_view head_end = "<!--/head-->";
constexpr std::string_view placeholder =
    R"(<script type="application/json" id="initial-state">null</script>)";
constexpr std::string_view state_begin = R"(<script type="application/json" id="initial-state">)";
constexpr std::string_view state_end = "</script>";
constexpr std::string_view embed_path = "/embed/";  // followed by the seller's id

// The first poster is the page's largest element, so it is fetched beside the scripts. Users' text
// cannot pass for this field, because its quotes are escaped.
std::string preload_of_poster(std::string_view state) {
  constexpr std::string_view field = R"("small":")";
  const auto at = state.find(field);
  if (at == std::string_view::npos) return {};
  state.remove_prefix(at + field.size());
  return R"(<link rel="preload" as="image" fetchpriority="high" href=")" +
         escaped_for_html(state.substr(0, state.find('"'))) + "\">";
}

// The list asks every shard, so only the pages that show it get it. nullopt also if it cannot be
// read.
RouteTask<std::optional<Page<TicketRow>>> first_tickets(Context& context, const Request& request) {
  if (!is_front_page(request)) co_return std::nullopt;
  TicketSearch search{.sort = TicketSort::newest, .text = {}, .page = {}};
  search.page.limit = context.options.pages.first_page_rows;
  // Whoever asks for the page again and again waits for himself.
  search.page.client = client_key(request.client);
  auto page = co_await attempt(context.market.tickets.tickets_for_sale(std::move(search)));
  if (!page) co_return std::nullopt;
  co_return std::optional{*std::move(page)};
}

RouteTask<std::string> charge_request(Context& context, const Request& request) {
  return charge_caller(context, request, Allowance::requests, context.market.now());
}

// A free coroutine: what a lambda captures would not outlive its first suspension safely.
Reply page_with_state(Context& context, const Request& request, const std::string& index_html) {
  Response response;
  response.body = with_needed_parts(index_html, request);
  response.header("Content-Type", "text/html; charset=utf-8");
  response.header("Cache-Control", "private, no-store");  // it names who is signed in
  // What is for sale is asked for here as by any other request. Without it the page is whole, and
  // asks by itself.
  const auto allowed = co_await attempt(charge_request(context, request));
  if (!allowed) co_return response;
  const auto at = response.body.find(placeholder);
  const auto show = co_await show_of_page(context, request);
  const PageShow* page_show = show ? &*show : nullptr;
  if (at != std::string::npos) {
    const std::string state = co_await page_state(context, request, page_show);
    std::string block{state_begin};
    block.append(state).append(state_end);
    if (!request.query_param("q") && !request.query_param("from"))
      block += preload_of_poster(state);
    response.body.replace(at, placeholder.size(), block);
  }
  const auto begin = response.body.find(head_begin);
  const auto end = response.body.find(head_end);
  if (begin < end && end < at) {  // before the state, so the places are still right
    const std::string head = co_await page_head(context, request, page_show);
    response.body.replace(begin, end + head_end.size() - begin, head);
  }
  co_return response;
}

Response file_for_browser(Response response, const Request& request) {
  response.header("X-Content-Type-Options", "nosniff");
  if (request.secure) response.header("Strict-Transport-Security", "max-age=31536000");
  return response;
}

Response plain_text(int status, std::string text, const Request& request) {
  Response response;
  response.status = status;
  response.body = std::move(text);
  response.header("Content-Type", "text/plain; charset=utf-8");
  if (status != 200) response.header("Retry-After", "5");
  return file_for_browser(std::move(response), request);
}

// The only page that other sites may frame. It is the same for everybody, so a site that tricks a
// visitor into clicking on it gains nothing.
Reply embedded_page(Context& context, const Request& request, const StaticFiles& files) {
  const auto allowed = co_await attempt(charge_request(context, request));
  if (!allowed) co_return plain_text(429, "Too many requests\n", request);
  const UserId seller{request.path.substr(embed_path.size())};
  const auto venue = co_await attempt(read_venue(context.call_by({}), seller));
  if (!venue) co_return plain_text(503, "Service unavailable\n", request);
  Response response;
  response.body = with_needed_parts(files.index_html(), request);
  if (const auto at = response.body.find(placeholder); at != std::string::npos) {
    const Request anonymous{};
    const std::string state = co_await page_state(context, anonymous);
    response.body.replace(at, placeholder.size(),
                          std::string{state_begin}.append(state).append(state_end));
  }
  std::string ancestors;
  for (const std::string& site : venue->sites) ancestors.append(1, ' ').append(site);
  response.header("Content-Type", "text/html; charset=utf-8").header("Cache-Control", "no-store");
  response.header("Content-Security-Policy",
                  "default-src 'self'; object-src 'none'; base-uri 'self'; form-action 'none'; "
                  "frame-ancestors" +
                      (ancestors.empty() ? " 'none'" : ancestors));
  response.header("Referrer-Policy", "same-origin").header("X-Robots-Tag", "noindex");
  co_return file_for_browser(std::move(response), request);
}

Reply sitemap(Context& context, const Request& request) {
  const auto allowed = co_await attempt(charge_request(context, request));
  if (!allowed) co_return plain_text(429, "Too many requests\n", request);
  auto xml = co_await attempt(sitemap_of(context, request));
  if (!xml) co_return plain_text(503, "Service unavailable\n", request);
  Response response;
  response.body = *std::move(xml);
  response.header("Content-Type", "application/xml; charset=utf-8");
  response.header("Cache-Control", "public, max-age=3600");
  co_return file_for_browser(std::move(response), request);
}

Reply robots(Context& context, const Request& request) {
  const std::string origin = origin_of(context, request);
  co_return plain_text(200, "User-agent: *\nDisallow:\nSitemap: " + origin + "/sitemap.xml\n",
                       request);
}

// A file of the web folder comes before what the node makes itself.
Handler with_made_pages(std::shared_ptr<const StaticFiles> files, std::shared_ptr<Context> context,
                        Handler others) {
  return [files = std::move(files), context = std::move(context),
          others = std::move(others)](const Request& request) {
    const bool is_read = request.method == "GET" || request.method == "HEAD";
    const auto lacks = [&](std::string_view path) {
      return is_read && request.path == path && files->respond(request).status == 404;
    };
    if (is_read && request.path.starts_with(embed_path))
      return serve(embedded_page(*context, request, *files));
    if (lacks("/sitemap.xml")) return serve(sitemap(*context, request));
    if (lacks("/robots.txt")) return serve(robots(*context, request));
    return others(request);
  };
}

}  // namespace

const std::vector<std::string>& page_paths() {
  static const std::vector<std::string> paths = {
      "/",
      "/tickets/new",
      "/tickets/:id",
      "/tickets/:id/edit",
      "/my-tickets",
      "/selling",
      "/sales",
      "/wallet",
      "/door",
      "/orders",
      "/orders/:id",
      "/auth/signin",
      "/auth/signup",
      "/auth/signout",
      "/operator",
      "/account",
      "/auth/forgot",
      "/auth/reset",
      "/auth/confirm",
      "/shows",
      "/shows/new",
      "/shows/mine",
      "/shows/:id",
      "/shows/:id/manage",
      "/productions/new",
      "/productions/:id",
      "/productions/:id/manage",
      "/box-office",
      "/codes",
      "/audience",
      "/invoices",
      "/organisation",
      "/join",
      "/gift",
      "/auth/address",
      "/imprint",
      "/terms",
      "/privacy",
      "/office",
      "/office/orders",
      "/office/orders/:id",
      "/door/guests",
      "/auth/link",
      "/halls",
      "/halls/:id",
      "/website",
      "/office/seasons",
      "/office/seasons/:id",
      "/office/gift-cards",
      "/basket",
      "/gift-cards",
      "/sellers/:id/gift-cards",
      "/sellers/:seller/seasons/:id",
  };
  return paths;
}

RouteTask<std::string> page_state(Context& context, const Request& request,
                                  const PageShow* page_show) {
  Request asked;  // what the page goes on with
  asked.query = {{"sort", "-created"}};
  const auto page = co_await first_tickets(context, request);

  // When nobody knows who asks, the page says nothing of it, and finds out with its first request.
  const auto session = co_await attempt(current_session(context, request));

  const auto shows = co_await first_shows(context, request, page_show);
  const auto brand = co_await attempt(context.market.identity.brand(context.call_by({})));

  const auto scope = scope_of(context.history(), asked, "/api/tickets");
  const auto state = json_of([&](JsonWriter& json) {
    json.begin_object();
    if (session) json.key("currentUser").raw(current_user_json(*session));
    json.key("tickets");
    if (page) {
      json.begin_object()
          .key("rows")
          .raw(json_array(page->rows, context.options.currency()))
          .key("next");
      json.value(page->next ? std::optional(cursor_in(scope, *page->next)) : std::nullopt);
      json.end_object();
    } else {
      json.null();
    }
    if (shows) json.key(shows->name).raw(shows->json);
    json.key("config").raw(config_json(context.options));
    if (brand) json.key("shop").raw(shop_json(**brand, context.options, context.market.rules));
    json.field("serverTime", iso_time(context.market.now()));
    json.end_object();
  });
  co_return escaped_for_script(state);
}

std::expected<std::shared_ptr<const StaticFiles>, std::string> load_page(const std::string& folder,
                                                                         bool card_form) {
  if (folder.empty() || !std::filesystem::exists(std::filesystem::path{folder} / "index.html"))
    return nullptr;
  StaticFileOptions options;
  options.folder = folder;
  options.page_headers = page_headers(card_form);
  options.page_paths = page_paths();
  return StaticFiles::load(options);
}

Handler page_handler(std::shared_ptr<const StaticFiles> files, std::shared_ptr<Context> context) {
  if (!files) return api_or(std::move(context), without_static_files());
  auto hook = [context](const Request& request, const std::string& index_html) {
    return serve(page_with_state(*context, request, index_html));
  };
  return api_or(context, with_made_pages(files, context, static_files(files, std::move(hook))));
}

}  // namespace usher::http

// The shop's name, colour, logo and legal pages: /api/shop and /api/admin/shop.
#include <utility>

#include "actors/market/identity/identity_service.hpp"
#include "actors/market/shows/show_service.hpp"
#include "http/front/json.hpp"
#include "http/requests/office_forms.hpp"
#include "http/routes/accounts/access.hpp"
#include "http/views/identity/shop_view.hpp"
#include "http/views/problem.hpp"
#include "http/views/shows/description_html.hpp"
#include "http/views/shows/picture_problem.hpp"

namespace usher::http {
namespace shop_routes {
namespace {

asio::awaitable<Response> shop_after(Context& context, Task<IdentityService::Shared> step) {
  auto running = result_of(std::move(step));
  const auto brand = co_await std::move(running);
  if (!brand) co_return problem(brand.error());
  co_return json_response(200, shop_json(**brand, context.options, context.market.rules));
}

// GET /api/shop  ->  200
asio::awaitable<Response> get_shop(Context& context, const Request&) {
  return shop_after(context, context.market.identity.brand(context.call_by({})));
}

// GET /api/shop/logo?v  ->  200 | 404
asio::awaitable<Response> get_logo(Context& context, const Request& request) {
  auto reading = result_of(context.market.identity.brand(context.call_by({})));
  const auto brand = co_await std::move(reading);
  if (!brand || (*brand)->logo.empty()) co_return not_found();
  const std::string version = (*brand)->identity.file(ShopPart::logo).value().hex();
  Response response;
  response.shared_body = std::shared_ptr<const std::string>(*brand, &(*brand)->logo);
  response.header("Content-Type", "image/png").header("ETag", '"' + version + '"');
  response.header("Cross-Origin-Resource-Policy", "cross-origin");  // mail shows it
  if (request.query_param("v") == version)
    response.header("Cache-Control", "public, max-age=86400");
  co_return response;
}

std::optional<ShopPart> page_in(const Request& request) {
  for (const ShopPart part : {ShopPart::imprint, ShopPart::terms, ShopPart::privacy})
    if (request.path_param("name") == usher::name_of(part)) return part;
  return std::nullopt;
}

// GET /api/shop/pages/:name?version  ->  200 | 404 | 503
asio::awaitable<Response> get_page(Context& context, const Request& request) {
  const auto part = page_in(request);
  auto asking = result_of(context.market.identity.brand(context.call_by({})));
  const auto brand = co_await std::move(asking);
  if (!part || !brand) co_return not_found();
  const auto asked = request.query_param("version");
  const auto id = asked ? ShopFileId::parse(*asked) : (*brand)->identity.file(*part);
  if (!id) co_return not_found();
  auto reading =
      result_of(context.market.identity, &IdentityService::get_file, *id, context.deadline());
  const auto file = co_await std::move(reading);
  if (!file) co_return problem(file.error());
  if (file->state->part != part) co_return not_found();
  co_return json_response(
      200, json_of([&](JsonWriter& json) {
        json.begin_object().field("version", id->hex()).field("text", file->state->bytes);
        json.field("html", description_html(file->state->bytes)).end_object();
      }));
}

asio::awaitable<Response> audited(Context& context, const Request& request, std::string target,
                                  Task<IdentityService::Shared> change) {
  auto auditing = audit_operator(context, request, AuditAction::change_identity, std::move(target));
  const auto unaudited = co_await std::move(auditing);
  if (unaudited) co_return *unaudited;
  auto changing = shop_after(context, std::move(change));
  co_return co_await std::move(changing);
}

asio::awaitable<Response> set_part(Context& context, const Request& request, ShopPart part,
                                   std::string bytes) {
  return audited(context, request, std::string{usher::name_of(part)},
                 context.market.identity.set_file(context.call_by({}), part, std::move(bytes)));
}

// PUT /api/admin/shop {name?, colour?, email?, phone?}  ->  200 | 400 | 401 | 503
asio::awaitable<Response> put_details(Context& context, const Request& request) {
  if (!is_operator(context.options.auth, request)) co_return not_authorized();
  const auto body = parse_body(request, context.options.body);
  if (!body) co_return problem(body.error());
  const auto details = read_shop_details(request.body);
  if (!details) co_return problem(details.error());
  auto changing = audited(
      context, request, "details",
      context.market.identity.change(context.call_by({}), ShopIdentity::SetDetails{*details}));
  co_return co_await std::move(changing);
}

// PUT /api/admin/shop/pages/:name {text}  ->  200 | 400 | 401 | 404 | 503
asio::awaitable<Response> put_page(Context& context, const Request& request) {
  if (!is_operator(context.options.auth, request)) co_return not_authorized();
  const auto body = parse_body(request, context.options.body);
  if (!body) co_return problem(body.error());
  const auto part = page_in(request);
  if (!part) co_return not_found();
  const auto text = read_legal_text(request.body);
  if (!text) co_return problem(text.error());
  auto storing = set_part(context, request, *part, *text);
  co_return co_await std::move(storing);
}

// PUT /api/admin/shop/logo, and DELETE  ->  200 | 400 | 401 | 413 | 415 | 501 | 503
asio::awaitable<Response> change_logo(Context& context, const Request& request) {
  if (!is_operator(context.options.auth, request)) co_return not_authorized();
  const auto logo = std::make_shared<tl::expected<std::string, PictureFault>>();
  if (request.method == "PUT") {
    if (const auto plausible = check_picture(request.body); !plausible)
      co_return picture_problem(plausible.error());
    // The worker may outlive the request.
    const auto upload = std::make_shared<const std::string>(request.body);
    auto converting =
        result_of(context.market.shows, &ShowService::compute, client_key(request.client),
                  [logo, upload] { *logo = import_logo(*upload); });
    const auto converted = co_await std::move(converting);
    if (!converted) co_return problem(converted.error());
    if (!*logo) co_return picture_problem(logo->error());
  }
  auto storing = set_part(context, request, ShopPart::logo, **logo);
  co_return co_await std::move(storing);
}

}  // namespace
}  // namespace shop_routes

void add_identity_routes(Routes& routes) {
  using namespace shop_routes;
  const Repeats as_it_is = replayed_by(get_shop);
  routes.on("GET", "/api/shop", get_shop)
      .on("GET", "/api/shop/logo", get_logo)
      .on("GET", "/api/shop/pages/:name", get_page)
      .on("PUT", "/api/admin/shop", put_details, as_it_is)
      .on("PUT", "/api/admin/shop/pages/:name", put_page, as_it_is)
      .on("PUT", "/api/admin/shop/logo", change_logo, as_it_is)
      .on("DELETE", "/api/admin/shop/logo", change_logo, as_it_is);
}

}  // namespace usher::http

// The shop's name, colour, logo and legal pages: /api/shop and /api/admin/shop.
#include <utility>

#include "actors/market/identity/identity_service.hpp"
#include "actors/market/shows/show_service.hpp"
#include "http/accounts/access.hpp"
#include "http/core/inputs.hpp"
#include "http/front/json.hpp"
#include "http/identity/shop_forms.hpp"
#include "http/identity/shop_view.hpp"
#include "http/shows/description_html.hpp"
#include "http/shows/show_access.hpp"

namespace usher::http {
namespace shop_routes {
namespace {

Reply shop_after(Context& context, Task<IdentityService::Shared> step) {
  const auto brand = co_await std::move(step);
  co_return json_response(200, shop_json(*brand, context.options, context.market.rules));
}

// GET /api/shop  ->  200
Reply get_shop(Context& context, const Request&) {
  return shop_after(context, context.market.identity.brand(context.call_by({})));
}

// GET /api/shop/logo?v  ->  200 | 404
Reply get_logo(Context& context, const Request& request) {
  const auto brand = co_await attempt(context.market.identity.brand(context.call_by({})));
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
Reply get_page(Context& context, const Request& request) {
  const auto part = page_in(request);
  const auto brand = co_await attempt(context.market.identity.brand(context.call_by({})));
  if (!part || !brand) co_return not_found();
  const auto asked = request.query_param("version");
  const auto id = asked ? ShopFileId::parse(*asked) : (*brand)->identity.file(*part);
  if (!id) co_return not_found();
  const auto file = co_await context.market.identity.get_file(*id, context.deadline());
  if (file.state->part != part) co_return not_found();
  co_return json_response(
      200, json_of([&](JsonWriter& json) {
        json.begin_object().field("version", id->hex()).field("text", file.state->bytes);
        json.field("html", description_html(file.state->bytes)).end_object();
      }));
}

Reply audited(Context& context, const Request& request, std::string target,
              Task<IdentityService::Shared> change) {
  co_await audit_operator(context, request, AuditAction::change_identity, std::move(target));
  co_return co_await shop_after(context, std::move(change));
}

Reply set_part(Context& context, const Request& request, ShopPart part, std::string bytes) {
  return audited(context, request, std::string{usher::name_of(part)},
                 context.market.identity.set_file(context.call_by({}), part, std::move(bytes)));
}

// PUT /api/admin/shop {name?, colour?, email?, phone?}  ->  200 | 400 | 401 | 503
Reply put_details(Context& context, const Request& request, const Body& body) {
  const auto details = co_await shop_form.read(body);
  const ShopIdentity::Command command = ShopIdentity::SetDetails{details};
  co_return co_await audited(context, request, "details",
                             context.market.identity.change(context.call_by({}), command));
}

// PUT /api/admin/shop/pages/:name {text}  ->  200 | 400 | 401 | 404 | 503
Reply put_page(Context& context, const Request& request, const Body& body) {
  const auto part = page_in(request);
  if (!part) co_return not_found();
  const auto text = co_await legal_text_form.read(body);
  co_return co_await set_part(context, request, *part, text);
}

// PUT /api/admin/shop/logo, and DELETE  ->  200 | 400 | 401 | 413 | 415 | 501 | 503
Reply change_logo(Context& context, const Request& request) {
  const auto logo = std::make_shared<std::expected<std::string, PictureFault>>();
  if (request.method == "PUT") {
    if (const auto plausible = check_picture(request.body); !plausible)
      co_return picture_problem(plausible.error());
    // The worker may outlive the request.
    const auto upload = std::make_shared<const std::string>(request.take_body());
    const std::function<void()> convert = [logo, upload] { *logo = import_logo(*upload); };
    co_await context.market.shows.compute(client_key(request.client), convert);
    if (!*logo) co_return picture_problem(logo->error());
  }
  co_return co_await set_part(context, request, ShopPart::logo, **logo);
}

}  // namespace
}  // namespace shop_routes

void add_identity_routes(Routes& routes) {
  using namespace shop_routes;
  const Route change_logo_route{change_logo, operator_only};
  const Repeats as_it_is = replayed_by(get_shop);
  routes.on("GET", "/api/shop", get_shop)
      .on("GET", "/api/shop/logo", get_logo)
      .on("GET", "/api/shop/pages/:name", get_page)
      .on("PUT", "/api/admin/shop", takes(shop_form), {put_details, operator_only, form_body},
          as_it_is)
      .on("PUT", "/api/admin/shop/pages/:name", takes(legal_text_form),
          {put_page, operator_only, form_body}, as_it_is)
      .upload("/api/admin/shop/logo", change_logo_route, as_it_is)
      .on("DELETE", "/api/admin/shop/logo", change_logo_route, as_it_is);
}

}  // namespace usher::http

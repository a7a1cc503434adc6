// What the API says about itself: /openapi.yaml for programs, /docs for people.
#include "http/core/context.hpp"
#include "http/docs/openapi_yaml.hpp"
#include "http/front/message.hpp"

namespace usher::http {
namespace {

// GET /openapi.yaml  ->  200
Reply get_openapi(Context&, const Request&) {
  Response response;
  response.header("Content-Type", "application/yaml; charset=utf-8");
  response.body = openapi_yaml;
  co_return response;
}

// GET /docs  ->  200
Reply get_docs(Context&, const Request&) {
  Response response;
  response.header("Content-Type", "text/html; charset=utf-8");
  response.header("Content-Security-Policy", std::string{api_page_policy});
  response.body = api_page_html;
  co_return response;
}

}  // namespace

void add_docs_routes(Routes& routes) {
  routes.on("GET", "/openapi.yaml", get_openapi).on("GET", "/docs", get_docs);
}

}  // namespace usher::http

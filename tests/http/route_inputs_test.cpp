// What the declaration of a route does before its handler runs.
#include <doctest/doctest.h>

#include "http/core/inputs.hpp"
#include "tests/support/api_client.hpp"

namespace usher::http::route_inputs_test {

Reply echo(Context&, const Request&, const JsonValue& body, const OrderId& id) {
  Response response;
  response.body = id.hex() + ' ' + std::string{body.text_of("name")};
  co_return response;
}

TEST_CASE("the first guard or input that fails decides the response") {
  test::ApiClient api{test::strict_options()};
  Routes{api.router, api.context}.on("POST", "/echo/:id",
                                     {echo, operator_only, json_body, path_id<OrderId>});
  CHECK(api.send("POST", "/echo/x", "{").status == 401);
  CHECK(api.send("POST", "/echo/x", "{", {api.as_operator()}).status == 400);
  CHECK(api.send("POST", "/echo/x", "{}", {api.as_operator()}).status == 404);
  CHECK(api.send("POST", "/echo/" + test::unknown_id, R"({"name":"Ann"})", {api.as_operator()})
            .text == test::unknown_id + " Ann");
}

TEST_CASE("without api.strict, a body of another type is ignored, read or refused as declared") {
  const test::ApiClient api{test::course_options()};
  Request request;
  request.body = R"({"name":"Ann"})";
  CHECK(form_body(*api.context, request).value().text_of("name") == "Ann");
  CHECK(json_body(*api.context, request).value().children().empty());
  CHECK_FALSE(strict_body(*api.context, request));
}

TEST_CASE("a body is parsed once, into at most five times its size") {
  Request request;
  request.headers.add("Content-Type", "application/json");
  request.body = "[0";
  for (int i = 1; i < 1'000; ++i) request.body += ",0";
  request.body += ']';
  const JsonValue first = read_json(request, {}).value();
  CHECK(first.children().size() == 1'000);
  CHECK(first.packed.size() <= 5 * request.body.size());
  const auto document = request.json;
  CHECK(read_json(request, {}).has_value());
  CHECK(request.json == document);
}

TEST_CASE("only the routes that are declared as uploads may have a large body") {
  const test::ApiClient api;
  const std::string show = "/api/shows/" + test::unknown_id;
  CHECK(is_upload(*api.context, "PUT", show + "/seats?preview=true"));
  CHECK(is_upload(*api.context, "PUT", "/API/productions/" + test::unknown_id + "/picture/"));
  CHECK(is_upload(*api.context, "PUT", "/api/admin/shop/logo"));
  CHECK_FALSE(is_upload(*api.context, "DELETE", show + "/picture"));
  CHECK_FALSE(is_upload(*api.context, "PUT", show));
  CHECK_FALSE(is_upload(*api.context, "PUT", show + "?/seats"));
  CHECK_FALSE(is_upload(*api.context, "PUT", "/api/shows/x/seats"));
}

}  // namespace usher::http::route_inputs_test

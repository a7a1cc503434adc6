// What the declaration of a route does before its handler runs.
#include <doctest/doctest.h>

#include "http/core/field_types.hpp"
#include "http/core/inputs.hpp"
#include "tests/support/api_client.hpp"

namespace usher::http::route_inputs_test {

const Form<std::string> name_form{std::nullopt, {{"name", {}, as::Text{}, itself}}};

Reply echo(Context&, const Request&, const Body& body, const OrderId& id) {
  Response response;
  response.body = id.hex() + ' ' + name_form.read(body).value();
  co_return response;
}

TEST_CASE("the first guard or input that fails decides the response") {
  test::ApiClient api{test::strict_options()};
  Routes{api.router, api.context}.on("POST", "/echo/:id", takes(name_form),
                                     {echo, operator_only, json_body, path_id<OrderId>});
  CHECK(api.send("POST", "/echo/x", "{").status == 401);
  CHECK(api.send("POST", "/echo/x", "{", {api.as_operator()}).status == 400);
  CHECK(api.send("POST", "/echo/x", "{}", {api.as_operator()}).status == 404);
  CHECK(api.send("POST", "/echo/" + test::unknown_id, R"({"name":"Ann"})", {api.as_operator()})
            .text == test::unknown_id + " Ann");
}

TEST_CASE("without api.strict, a body of another type is ignored, read or refused as declared") {
  const test::ApiClient api{test::course_options()};
  const FieldShape shape = takes(name_form);
  Request request;
  request.shape = &shape;
  request.body = R"({"name":"Ann"})";
  CHECK(form_body(*api.context, request).value()["name"].text() == "Ann");
  CHECK(json_body(*api.context, request).value().size() == 0);
  CHECK_FALSE(strict_body(*api.context, request));
}

TEST_CASE("a body is parsed once") {
  const test::ApiClient api;
  const FieldShape shape = takes(name_form);
  Request request;
  request.shape = &shape;
  request.headers.add("Content-Type", "application/json");
  request.body = R"({"name":"Ann"})";
  CHECK(json_body(*api.context, request).has_value());
  const auto document = request.json;
  CHECK(strict_body(*api.context, request).value()["name"].text() == "Ann");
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

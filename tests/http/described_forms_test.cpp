// The forms of each route and the request schemas of docs/openapi.yaml state the same fields,
// types, limits and choices.
#include <doctest/doctest.h>
#include <yaml-cpp/yaml.h>

#include <algorithm>
#include <format>
#include <map>
#include <ranges>
#include <regex>
#include <set>
#include <string>
#include <vector>

#include "http/core/context.hpp"
#include "http/docs/openapi_yaml.hpp"
#include "service/cluster_routes.hpp"
#include "tests/support/api_client.hpp"

namespace usher::http::described_forms_test {

using Type = FieldShape::Type;
using Schemas = std::vector<YAML::Node>;

YAML::Node at(const YAML::Node& node, const std::string& key) {
  return node.IsMap() && node[key] ? node[key] : YAML::Node{};
}

class Comparison {
 public:
  explicit Comparison(std::string_view description) : root_(YAML::Load(std::string{description})) {}

  // The JSON bodies by "METHOD /path/:", also the empty ones. Uploads are left out.
  [[nodiscard]] std::map<std::string, YAML::Node> bodies() const {
    std::map<std::string, YAML::Node> found;
    for (const auto& item : at(root_, "paths"))
      for (const auto& [key, method] :
           {std::pair{"get", "GET"}, {"post", "POST"}, {"put", "PUT"}, {"delete", "DELETE"}}) {
        const YAML::Node operation = at(item.second, key);
        const YAML::Node content = at(resolved(at(operation, "requestBody")), "content");
        if (operation.IsMap())
          found.emplace(name_of(std::format("{} {}", method, item.first.Scalar())),
                        at(at(content, "application/json"), "schema"));
      }
    return found;
  }

  static std::string name_of(const std::string& route) {
    static const std::regex parameter{R"(\{\w+\}|:\w+)"};
    return std::regex_replace(route, parameter, ":");
  }

  // NOLINTNEXTLINE(misc-no-recursion): the forms bound its depth
  void compare(const FieldShape& form, const YAML::Node& schema, const std::string& path) {
    std::map<std::string, Schemas> properties;
    add_properties(schema, properties);
    for (const FieldShape& field : form.fields)
      if (!field.is_extra && !properties.contains(field.name))
        differences.push_back(std::format("{} {}: not described", path, field.name));
    for (const auto& [name, schemas] : properties) {
      const FieldShape* field = form.find(name);
      const std::string inner = std::format("{} {}", path, name);
      if (!field || field->is_extra) {
        differences.push_back(inner + ": in no form");
        continue;
      }
      for (const YAML::Node& each : schemas) {
        compare_value(*field, each, inner);
        compare(*field, each, inner);
      }
    }
  }

  std::vector<std::string> differences;

 private:
  // A reference has the form #/components/KIND/NAME.
  [[nodiscard]] YAML::Node resolved(const YAML::Node& node) const {
    if (!at(node, "$ref").IsScalar()) return node;
    const auto parts = at(node, "$ref").Scalar() | std::views::split('/') |
                       std::ranges::to<std::vector<std::string>>();
    return at(at(at(root_, parts.at(1)), parts.at(2)), parts.at(3));
  }

  // The schema, and all that it refers to or combines. NOLINTNEXTLINE(misc-no-recursion)
  void add_parts(const YAML::Node& schema, Schemas& parts) const {
    if (!schema.IsMap()) return;
    parts.push_back(schema);
    if (at(schema, "$ref").IsScalar()) add_parts(resolved(schema), parts);
    for (const char* list : {"allOf", "oneOf", "anyOf"})
      for (const auto& each : at(schema, list)) add_parts(each, parts);
  }

  // Of an object, or of the objects in a list. NOLINTNEXTLINE(misc-no-recursion)
  void add_properties(const YAML::Node& schema, std::map<std::string, Schemas>& properties) const {
    Schemas parts;
    add_parts(schema, parts);
    for (const YAML::Node& part : parts) {
      add_properties(at(part, "items"), properties);
      for (const auto& each : at(part, "properties"))
        properties[each.first.Scalar()].push_back(each.second);
    }
  }

  [[nodiscard]] std::set<std::string> values_of(const YAML::Node& schema, const char* key) const {
    Schemas parts;
    add_parts(schema, parts);
    std::set<std::string> values;
    for (const YAML::Node& part : parts) {
      const YAML::Node value = at(part, key);
      if (value.IsScalar()) values.insert(value.Scalar());
      for (const auto& each : value.IsSequence() ? value : YAML::Node{})
        if (each.IsScalar() && !each.Scalar().empty()) values.insert(each.Scalar());
    }
    return values;
  }

  void compare_value(const FieldShape& field, const YAML::Node& schema, const std::string& path) {
    const auto expect = [&](const char* key, const std::set<std::string>& wanted) {
      if (const auto found = values_of(schema, key); found != wanted)
        differences.push_back(std::format("{}: line {} has {} {}, and the form {}", path,
                                          schema.Mark().line + 1, key, found, wanted));
    };
    const auto expect_limit = [&](Type type, const char* key, std::optional<std::uint64_t> limit) {
      expect(key, field.type == type && limit ? std::set{std::to_string(*limit)}
                                              : std::set<std::string>{});
    };
    expect_limit(Type::text, "minLength", field.min);
    expect_limit(Type::text, "maxLength", field.max);
    expect_limit(Type::number, "minimum", field.min);
    expect_limit(Type::number, "maximum", field.max);
    expect_limit(Type::list, "minItems", field.min);
    expect_limit(Type::list, "maxItems", field.max);
    if (!field.choices.empty()) expect("enum", {field.choices.begin(), field.choices.end()});
    static const std::map<Type, std::set<std::string>> types{{Type::text, {"string"}},
                                                             {Type::number, {"number", "integer"}},
                                                             {Type::flag, {"boolean"}},
                                                             {Type::list, {"array"}},
                                                             {Type::object, {"object"}}};
    const auto described = values_of(schema, "type");
    const auto is_described = [&](const std::string& type) { return described.contains(type); };
    if (field.type != Type::any && !described.empty() &&
        std::ranges::none_of(types.at(field.type), is_described))
      differences.push_back(std::format("{}: has the type {}", path, described));
  }

  YAML::Node root_;
};

std::string lines_of(const std::vector<std::string>& differences) {
  return differences | std::views::join_with('\n') | std::ranges::to<std::string>();
}

TEST_CASE("each route takes the body that the API describes") {
  const test::ApiClient api;
  Comparison comparison{openapi_yaml};
  const auto described = comparison.bodies();
  std::map<std::string, FieldShape> taken;
  for (const auto& [route, input] : api.context->inputs)
    if (input.checks_body()) taken.emplace(Comparison::name_of(route), input.body());
  for (const auto& [path, body] : cluster_bodies())
    taken.emplace(Comparison::name_of(std::format("POST {}", path)), body);
  for (const auto& [route, body] : taken) comparison.compare(body, described.at(route), route);
  CHECK(lines_of(comparison.differences) == "");

  std::vector<std::string> unchecked;
  for (const auto& [route, schema] : described)
    if (schema.IsMap() && !taken.contains(route)) unchecked.push_back(route);
  CHECK(lines_of(unchecked) ==
        "POST /api/payments/webhook\nPUT /api/halls/:\nPUT /api/productions/:/seats\n"
        "PUT /api/shows/:/seats");
}

TEST_CASE("the comparison finds a field, a limit, a choice or a type that differs") {
  Comparison comparison{R"(
paths:
  /a:
    post:
      requestBody:
        content:
          application/json:
            schema:
              properties:
                gone: {}
                kind: {enum: [a]}
                list: {type: string, items: {properties: {name: {maxLength: 3}}}}
)"};
  FieldShape form;
  form.fields = {{"added"},
                 {.name = "kind", .choices = {"a", "b"}},
                 {.name = "list", .type = Type::list, .fields = {{"name", Type::text, {}, 4}}}};
  comparison.compare(form, comparison.bodies().at("POST /a"), "a");
  CHECK(lines_of(comparison.differences) ==
        "a added: not described\n"
        "a gone: in no form\n"
        "a kind: line 11 has enum {\"a\"}, and the form {\"a\", \"b\"}\n"
        "a list: has the type {\"string\"}\n"
        "a list name: line 12 has maxLength {\"3\"}, and the form {\"4\"}");
}

}  // namespace usher::http::described_forms_test

// For each operation of docs/openapi.yaml: its query parameters, and the fields of the resource
// that a client may send back. The build compiles them into the server (http/core/known_input.hpp).
#include <yaml-cpp/yaml.h>

#include <format>
#include <map>
#include <ranges>
#include <vector>

#include "http/docs/api_page.hpp"

namespace usher::http {
namespace api_inputs {
namespace {

// The fields of an object, or of the objects in a list.
struct Shape {
  std::map<std::string, Shape> fields;
};

// A null node if one of the keys is missing.
template <class... Keys>
YAML::Node at(const YAML::Node& node, const std::string& key, const Keys&... keys) {
  if (!node.IsMap() || !node[key]) return {};
  if constexpr (sizeof...(keys) == 0)
    return node[key];
  else
    return at(node[key], keys...);
}

class Description {
 public:
  explicit Description(std::string_view text) : root_(YAML::Load(std::string{text})) {}

  [[nodiscard]] std::string inputs() const {
    std::string json;
    for (const auto& item : at(root_, "paths")) {
      const auto path = item.first.as<std::string>();
      for (const std::string method : {"GET", "POST", "PUT", "DELETE"})
        if (operation(method, path).IsMap())
          json += std::format(R"({}"{} {}":{{"query":{},"resource":{}}})",
                              json.empty() ? "" : ",\n", method, without_parameter_names(path),
                              text_of(query_of(method, path)), text_of(sent_back_to(method, path)));
    }
    return '{' + json + '}';
  }

 private:
  static std::string without_parameter_names(std::string path) {
    for (auto open = path.find('{'); open != std::string::npos; open = path.find('{'))
      path.replace(open, path.find('}') - open + 1, ":");
    return path;
  }

  static std::string text_of(const Shape& shape) {
    std::string json;
    for (const auto& [name, field] : shape.fields)
      json += std::format(R"({}"{}":{})", json.empty() ? "" : ",", name, text_of(field));
    return '{' + json + '}';
  }

  [[nodiscard]] YAML::Node operation(std::string method, const std::string& path) const {
    for (char& letter : method) letter = static_cast<char>(letter - 'A' + 'a');
    return at(root_, "paths", path, method);
  }

  // A reference has the form #/components/KIND/NAME.
  [[nodiscard]] YAML::Node resolved(const YAML::Node& node) const {
    if (!at(node, "$ref").IsScalar()) return node;
    const auto parts = at(node, "$ref").as<std::string>() | std::views::split('/') |
                       std::ranges::to<std::vector<std::string>>();
    return resolved(at(root_, parts.at(1), parts.at(2), parts.at(3)));
  }

  void add_schema(Shape& shape, const YAML::Node& reference) const {
    const YAML::Node schema = resolved(reference);
    if (!schema.IsMap()) return;
    for (const char* list : {"allOf", "oneOf", "anyOf"})
      for (const auto& each : at(schema, list)) add_schema(shape, each);
    add_schema(shape, at(schema, "items"));
    for (const auto& each : at(schema, "properties"))
      add_schema(shape.fields[each.first.as<std::string>()], each.second);
  }

  [[nodiscard]] Shape query_of(const std::string& method, const std::string& path) const {
    Shape query;
    for (const YAML::Node& owner : {at(root_, "paths", path), operation(method, path)})
      for (const auto& each : at(owner, "parameters"))
        if (const YAML::Node found = resolved(each); at(found, "in").as<std::string>() == "query")
          query.fields[at(found, "name").as<std::string>()];
    return query;
  }

  // What a client reads of the resource that it can PUT to this path. A part of another resource,
  // such as an order's contact, answers with the whole, which is not sent back.
  [[nodiscard]] Shape resource_at(const std::string& path) const {
    Shape resource;
    if (!operation("PUT", path).IsMap()) return resource;
    for (const std::string method : {"GET", "PUT"})
      if (method == "GET" || !path.contains("}/"))
        add_schema(resource, at(resolved(at(operation(method, path), "responses", "200")),
                                "content", "application/json", "schema"));
    return resource;
  }

  [[nodiscard]] Shape sent_back_to(const std::string& method, const std::string& path) const {
    if (method == "PUT") return resource_at(path);
    if (method != "POST") return {};
    return resource_at(path.ends_with("/copy") ? path.substr(0, path.rfind('/')) : path + "/{id}");
  }

  YAML::Node root_;
};

}  // namespace
}  // namespace api_inputs

std::string described_inputs(std::string_view description) {
  return api_inputs::Description{description}.inputs();
}

}  // namespace usher::http

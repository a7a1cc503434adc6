#include "http/core/known_input.hpp"

#include <algorithm>
#include <cstddef>
#include <nlohmann/json.hpp>
#include <numeric>
#include <ranges>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "base/text.hpp"
#include "http/core/error_codes.hpp"
#include "http/docs/openapi_yaml.hpp"
#include "http/front/errors.hpp"

namespace usher::http {
namespace known_input {
namespace {

constexpr std::size_t complaints_max = 10;
constexpr std::size_t name_bytes_max = 100;  // of a name in a message

// Normalising also replaces invalid UTF-8, which JSON cannot carry.
std::string shown_name(std::string_view name) {
  return normal_form(std::string{name.substr(0, name_bytes_max)});
}

// The Levenshtein distance.
std::size_t edits_between(std::string_view from, std::string_view to) {
  std::vector<std::size_t> row(to.size() + 1);
  std::ranges::iota(row, std::size_t{0});
  for (const char letter : from) {
    std::size_t diagonal = row[0]++;
    for (std::size_t i = 1; i < row.size(); ++i) {
      const std::size_t replaced = diagonal + (letter == to[i - 1] ? 0 : 1);
      diagonal = std::exchange(row[i], std::min({replaced, row[i] + 1, row[i - 1] + 1}));
    }
  }
  return row.back();
}

// The known name that differs least, if it is a likely typo or a part of the other. Or else empty.
std::string nearest_name(const FieldShape& known, const std::string& name) {
  constexpr std::size_t typos_max = 2, part_bytes_min = 3;
  const std::string given = folded(name);
  std::string nearest;
  std::size_t least = SIZE_MAX;
  for (const FieldShape& each : known.fields) {
    if (each.is_extra) continue;
    const std::string other = folded(each.name);
    const std::size_t edits = edits_between(given, other);
    const std::size_t shorter = std::min(given.size(), other.size());
    const bool is_part =
        shorter >= part_bytes_min && (given.contains(other) || other.contains(given));
    if (!is_part && edits > std::min(typos_max, shorter / 2)) continue;
    if (std::tie(edits, each.name) >= std::tie(least, nearest)) continue;
    nearest = each.name;
    least = edits;
  }
  return nearest;
}

struct Check {
  bool takes_reason = false;
  Complaints complaints = {};

  [[nodiscard]] bool is_full() const { return complaints.size() >= complaints_max; }

  // A name that begins with `_` is a client's way around caches.
  void query(const Request& request, const FieldShape& known) {
    std::vector<std::string_view> seen;
    for (const auto& [name, value] : request.query) {
      if (is_full()) return;
      if (name.empty() || name.starts_with('_')) continue;
      if (!known.find(name) && !(takes_reason && name == "reason")) {
        const std::string shown = shown_name(name), nearest = nearest_name(known, shown);
        complaints.push_back(complaint_of(
            code::unknown_parameter,
            nearest.empty()
                ? phrase("There is no parameter {0}", shown)
                : phrase("There is no parameter {0}. Did you mean {1}?", shown, nearest),
            shown));
      } else if (std::ranges::contains(seen, std::string_view{name})) {
        complaints.push_back(complaint_of(code::invalid_parameter,
                                          phrase("There is more than one {0}", name), name));
      }
      seen.emplace_back(name);
    }
  }

  void unknown_field(const std::string& prefix, std::string_view given, const FieldShape& known) {
    if (is_full()) return;
    const std::string name = shown_name(given), nearest = nearest_name(known, name);
    complaints.push_back(complaint_of(
        code::unknown_field,
        nearest.empty()
            ? phrase("There is no field {0}", prefix + name)
            : phrase("There is no field {0}. Did you mean {1}?", prefix + name, nearest),
        prefix + name));
  }

  // Read-only fields are ignored in a resource that is sent back. Otherwise one was meant to be
  // stored.
  void fields(const Body& body) {
    for (const JsonDocument::Unknown& each : body.document().unknown)
      unknown_field(each.prefix, each.name, *each.object);
    std::vector<std::string> read_only;
    bool lacks_read_only = false;
    for (const FieldShape& field : body.shape().fields) {
      if (!field.is_extra) continue;
      const bool is_given = body[field.name].is_given();
      if (field.name == "reason") {
        if (is_given && !takes_reason) unknown_field("", field.name, body.shape());
      } else if (is_given) {
        read_only.push_back(field.name);
      } else {
        lacks_read_only = true;
      }
    }
    const bool is_sent_back = read_only.size() > 1 || (!lacks_read_only && body.size() > 1);
    if (!complaints.empty() || read_only.empty() || is_sent_back) return;
    if (const std::string& name = read_only.front(); name != "id" && name != "version")
      complaints.push_back(
          complaint_of(code::unknown_field, phrase("The field {0} is read-only", name), name));
  }
};

// NOLINTNEXTLINE(misc-no-recursion): the forms bound its depth
void add_read_only(FieldShape& written, const JsonValue& resource) {
  for (const std::string_view name : resource.names()) {
    const auto field = std::ranges::find(written.fields, name, &FieldShape::name);
    if (field == written.fields.end())
      written.fields.push_back({.name = std::string{name}, .is_extra = true});
    else if (!field->fields.empty())
      add_read_only(*field, resource[name]);
  }
}

JsonValue description_of(std::string_view method, std::string_view pattern) {
  // Stripe decides what its events contain, and a monitor may add anything to /healthz.
  if (!pattern.starts_with("/api/") || pattern == "/api/payments/webhook") return {};
  static const JsonTree operations = JsonTree::parse(api_inputs_json);
  std::string name = std::string{method} + ' ';
  for (const auto segment : pattern.substr(1) | std::views::split('/')) {
    const std::string_view text{segment};
    name.append(1, '/').append(text.starts_with(':') ? ":" : text);
  }
  return JsonValue{operations}[name];
}

}  // namespace
}  // namespace known_input

KnownInput::KnownInput(std::string_view method, std::string_view pattern, FieldShape body,
                       bool is_upload)
    : body_(std::move(body)) {
  const JsonValue described = known_input::description_of(method, pattern);
  checks_query_ = described.is_given();
  checks_body_ = described.is_given() && !is_upload;
  for (const std::string_view name : described["query"].names())
    query_.fields.push_back({std::string{name}});
  known_input::add_read_only(body_, described["resource"]);
  if (!body_.find("reason")) body_.fields.push_back({.name = "reason", .is_extra = true});
}

Complaints KnownInput::complaints_about(const Request& request, const Body& body,
                                        bool takes_reason) const {
  known_input::Check check{takes_reason};
  if (checks_query_) check.query(request, query_);
  check.fields(body);
  return std::move(check.complaints);
}

}  // namespace usher::http

#include "http/core/known_input.hpp"

#include <algorithm>
#include <cstddef>
#include <numeric>
#include <ranges>
#include <string>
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
std::string nearest_name(const JsonValue& known, const std::string& name) {
  constexpr std::size_t typos_max = 2, part_bytes_min = 3;
  const std::string given = folded(name);
  std::string nearest;
  std::size_t least = SIZE_MAX;
  for (const JsonValue& each : known.children()) {
    if (each.key.starts_with('=')) continue;
    const std::string other = folded(std::string{each.key});
    const std::size_t edits = edits_between(given, other);
    const std::size_t shorter = std::min(given.size(), other.size());
    const bool is_part =
        shorter >= part_bytes_min && (given.contains(other) || other.contains(given));
    if (edits >= least || (!is_part && edits > std::min(typos_max, shorter / 2))) continue;
    nearest = each.key;
    least = edits;
  }
  return nearest;
}

struct Check {
  bool takes_reason = false;
  Complaints complaints = {};

  [[nodiscard]] bool is_full() const { return complaints.size() >= complaints_max; }

  // A name that begins with `_` is a client's way around caches.
  void query(const Request& request, const JsonValue& known) {
    std::vector<std::string_view> seen;
    for (const auto& [name, value] : request.query) {
      if (is_full()) return;
      if (name.empty() || name.starts_with('_')) continue;
      if (!known.contains(name) && !(takes_reason && name == "reason")) {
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

  // A resource that is sent back has several read-only fields. One alone was meant to be stored.
  void body(const JsonValue& root, const JsonValue& known) {
    fields(root, known, {});
    if (!complaints.empty()) return;
    const auto members = root.children();
    const auto is_read_only = [&](const JsonValue& member) {
      return known.contains('=' + std::string{member.key});
    };
    const auto first = std::ranges::find_if(members, is_read_only);
    if (first != members.end() && first->key != "id" && first->key != "version" &&
        std::none_of(first + 1, members.end(), is_read_only))
      complaints.push_back(complaint_of(
          code::unknown_field, phrase("The field {0} is read-only", std::string{first->key}),
          std::string{first->key}));
  }

  // `path` names the value, such as "items[0]". It is empty for the body.
  void fields(const JsonValue& value, const JsonValue& known, const std::string& path) {
    if (!known.is_object()) return;
    for (const auto& [index, child] : value.children() | std::views::enumerate) {
      if (is_full()) return;
      if (value.is_object())
        field(child, known, path.empty() ? path : path + '.');
      else if (child.is_object() && !child.packed.empty())
        fields(child, known, path + '[' + std::to_string(index) + ']');
    }
  }

  void field(const JsonValue& member, const JsonValue& known, const std::string& prefix) {
    if (const auto inner = known.find(member.key); inner && !member.key.starts_with('='))
      return fields(member, *inner, prefix + std::string{member.key});
    if (known.contains('=' + std::string{member.key})) return;
    if (takes_reason && prefix.empty() && member.key == "reason") return;
    const std::string name = shown_name(member.key), nearest = nearest_name(known, name);
    complaints.push_back(complaint_of(
        code::unknown_field,
        nearest.empty()
            ? phrase("There is no field {0}", prefix + name)
            : phrase("There is no field {0}. Did you mean {1}?", prefix + name, nearest),
        prefix + name));
  }
};

}  // namespace
}  // namespace known_input

KnownInput::KnownInput(std::string_view method, std::string_view pattern) {
  // Stripe decides what its events contain, and a monitor may add anything to /healthz.
  if (!pattern.starts_with("/api/") || pattern == "/api/payments/webhook") return;
  static const JsonDocument operations = parse_json(api_inputs_json).value();
  std::string name = std::string{method} + ' ';
  for (const auto segment : pattern.substr(1) | std::views::split('/')) {
    const std::string_view text{segment};
    name.append(1, '/').append(text.starts_with(':') ? ":" : text);
  }
  described_ = operations.root().find(name);
}

Complaints KnownInput::complaints_about(const Request& request, const BodyRules& rules,
                                        bool takes_reason) const {
  if (!described_) return {};
  known_input::Check check{takes_reason};
  if (!request.query.empty()) check.query(request, described_->find("query").value());
  if (request.body.empty()) return std::move(check.complaints);
  if (const JsonValue known = described_->find("body").value(); known.is_object())
    if (const auto body = read_json(request, rules); body && body->is_object())
      check.body(*body, known);
  return std::move(check.complaints);
}

}  // namespace usher::http

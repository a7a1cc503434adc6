#include "http/events/subscription_forms.hpp"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <utility>

#include "actors/market/domain/events/subject.hpp"
#include "base/hex.hpp"
#include "http/core/error_codes.hpp"
#include "http/front/fields.hpp"
#include "http/front/public_event.hpp"

namespace usher::http {
namespace {

constexpr std::size_t name_length_max = 64;
constexpr std::size_t subjects_max = 16;
constexpr DurationMs second = 1'000;
constexpr DurationMs one_day = 86'400'000;
constexpr DurationMs expires_in_ms = 90 * one_day;
constexpr DurationMs expires_in_ms_max = 3'650 * one_day;

Complaint complain(Phrase message, std::string_view field,
                   ErrorCode code = code::invalid_subscription) {
  return complaint_of(code, std::move(message), std::string{field});
}

std::optional<Complaint> fault_of_subjects(const std::optional<std::vector<std::string>>& subjects,
                                           ErrorCode code) {
  const bool is_right = subjects && !subjects->empty() && subjects->size() <= subjects_max &&
                        std::all_of(subjects->begin(), subjects->end(),
                                    [](const std::string& each) { return is_pattern(each); });
  if (is_right) return std::nullopt;
  return complain(
      phrase(
          "Subjects must be 1 to {0} subjects, such as \"ticket:created\", \"ticket:*\" or \"*\"",
          subjects_max),
      "subjects", code);
}

// Collects what is wrong, and goes on.
template <class T>
T value_or_complaint(Validated<T> read, Complaints& complaints) {
  if (read) return *std::move(read);
  complaints.insert(complaints.end(), read.error().begin(), read.error().end());
  return {};
}

// Of a text field; empty when it is missing, nullopt when it is anything but a text with something
// in it: an empty one is the variable of a script that is not set, and no wish for the default.
std::optional<std::string> text_of(const JsonValue& body, const char* name) {
  const auto found = body.find(name);
  if (!found || found->is_null()) return "";
  if (!found->is_string() || found->text.empty()) return std::nullopt;
  return std::string{found->text};
}
// Of a field that is a list of texts.
std::optional<std::vector<std::string>> texts_of(const JsonValue& body, const char* name) {
  const auto found = body.find(name);
  if (!found || !found->is_array()) return std::nullopt;
  std::vector<std::string> texts;
  for (const auto& each : found->children()) {
    if (!each.is_string()) return std::nullopt;
    texts.emplace_back(each.text);
  }
  return texts;
}

}  // namespace

std::expected<JsonValue, BodyError> as_object(const JsonValue& body) {
  if (body.is_object()) return body;
  // As {} it would mean something else than was asked for: a replay from the start.
  return std::unexpected{BodyError{
      400, complaint_of(code::malformed_json,
                        phrase("The body must be a JSON object whose numbers fit in 64 bits"))}};
}

std::optional<Complaint> fault_of_fields(const JsonValue& body,
                                         const std::vector<std::string_view>& known,
                                         ErrorCode code) {
  std::string names;
  for (const auto name : known) names.append(names.empty() ? "" : ", ").append(name);
  std::optional<std::string_view> first;  // in alphabetical order
  for (const JsonValue& field : body.children())
    if (std::ranges::count(known, field.key) == 0)
      first = std::min(first.value_or(field.key), field.key);
  if (!first) return std::nullopt;
  return complain(phrase("Unknown field {0}; allowed: {1}", *first, names), *first, code);
}

bool is_name(std::string_view text) {
  return !text.empty() && text.size() <= name_length_max &&
         std::all_of(text.begin(), text.end(), [](char c) {
           return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-';
         });
}

Validated<std::int64_t> read_number(const JsonValue& body, std::string_view name, std::int64_t min,
                                    std::int64_t max, std::int64_t fallback) {
  const auto field = body.find(name);
  if (!field || field->is_null()) return fallback;
  // 5000.0 and 5e3 are whole numbers, too, and what some languages write. A double holds exactly
  // every one up to `max`.
  const auto number = field->as_double();
  if (number && *number == std::trunc(*number) && *number >= static_cast<double>(min) &&
      *number <= static_cast<double>(max))
    return static_cast<std::int64_t>(*number);
  return std::unexpected{
      Complaints{must_be_between(code::invalid_subscription, name, static_cast<std::uint64_t>(min),
                                 static_cast<std::uint64_t>(max), {})}};
}

Validated<ServiceToken::Grant> read_grant(const JsonValue& body, TimeMs now) {
  Complaints complaints;
  if (auto fault = fault_of_fields(body, {"service", "subjects", "scopes", "expiresInMs"},
                                   code::invalid_grant))
    complaints.push_back(*std::move(fault));
  ServiceToken::Grant grant;
  grant.service = text_of(body, "service").value_or("");
  if (!is_name(grant.service))
    complaints.push_back(complain(phrase("Service must be 1 to 64 of a-z, 0-9 and -"), "service",
                                  code::invalid_grant));
  grant.subjects = {"*"};
  if (body.contains("subjects")) {
    const auto subjects = texts_of(body, "subjects");
    if (auto fault = fault_of_subjects(subjects, code::invalid_grant))
      complaints.push_back(*std::move(fault));
    else
      grant.subjects = *subjects;
  }
  const auto names = body.contains("scopes")
                         ? texts_of(body, "scopes")
                         : std::optional{std::vector<std::string>{"subscriptions"}};
  const auto is_there = [&](Scope scope) {
    return std::find(grant.scopes.begin(), grant.scopes.end(), scope) != grant.scopes.end();
  };
  for (const auto& name : names.value_or(std::vector<std::string>{}))
    for (const auto& [scope, known] : scope_names)
      if (known == name && !is_there(scope)) grant.scopes.push_back(scope);
  if (!names || names->empty() || grant.scopes.size() != names->size())
    complaints.push_back(
        complain(phrase("Scopes must be a list of: subscriptions, events, cluster"), "scopes",
                 code::invalid_grant));
  auto expires = read_number(body, "expiresInMs", second, expires_in_ms_max, expires_in_ms);
  if (!expires) expires.error().front().code = code::invalid_grant;
  grant.expires_at = now + value_or_complaint(std::move(expires), complaints);
  if (!complaints.empty()) return std::unexpected{std::move(complaints)};
  return grant;
}

Validated<Subscription::Definition> read_definition(const JsonValue& body,
                                                    const SubscriptionLimits& limits,
                                                    const WebhookOptions& webhooks,
                                                    const std::vector<std::string>& granted) {
  Complaints complaints;
  Subscription::Definition definition;
  const auto subjects = texts_of(body, "subjects");
  if (auto fault = fault_of_subjects(subjects, code::invalid_subscription)) {
    complaints.push_back(*std::move(fault));
  } else {
    definition.subjects = *subjects;
    for (const auto& subject : *subjects)
      if (!covers(granted, subject))
        complaints.push_back(
            complain(phrase("The token does not grant access to {0}", subject), "subjects"));
  }
  const auto number = [&](std::string_view name, std::int64_t min, std::int64_t max,
                          std::int64_t fallback) {
    return value_or_complaint(read_number(body, name, min, max, fallback), complaints);
  };
  definition.url = text_of(body, "url").value_or("?");
  const bool is_webhook = !definition.url.empty();
  if (const auto fault = is_webhook ? fault_of_webhook(definition.url, webhooks) : Phrase{};
      !fault.empty())
    complaints.push_back(complain(phrase("Url {0}", fault), "url"));
  // A webhook's attempts have their own end: it is for when the node dies in the middle of one.
  const DurationMs webhook_wait_ms = 6 * webhooks.timeout_ms;
  definition.ack_wait_ms = number("ackWaitMs", std::min(second, limits.ack_wait_ms),
                                  limits.lease_ms_max, limits.ack_wait_ms);
  if (is_webhook) definition.ack_wait_ms = webhook_wait_ms;
  const auto in_flight_max = static_cast<std::int64_t>(limits.in_flight_max);
  definition.in_flight_max =
      static_cast<std::uint64_t>(number("inFlightMax", 1, in_flight_max, in_flight_max));
  constexpr std::int64_t deliveries_most = 1'000'000;
  definition.deliveries_max = static_cast<std::uint64_t>(number(
      "deliveriesMax", 1, deliveries_most,
      static_cast<std::int64_t>(is_webhook ? webhook_deliveries_max : limits.deliveries_max)));
  const auto behind = text_of(body, "behindLetters").value_or("?");
  if (!behind.empty() && behind != "pass" && behind != "wait")
    complaints.push_back(complain(phrase("BehindLetters must be pass or wait"), "behindLetters"));
  definition.waits_behind_letters = behind == "wait";
  if (!complaints.empty()) return std::unexpected{std::move(complaints)};
  return definition;
}

Validated<BeginAt> read_start(const JsonValue& body) {
  BeginAt begin;
  begin.from = text_of(body, "from").value_or("?");
  if (begin.from.empty()) begin.from = "start";
  if (begin.from == "start") return begin;
  begin.is_end = begin.from == "now";
  if (begin.is_end) return begin;
  // A place that holds on every node of a cluster: whoever finds it knows whether it is one.
  if (begin.from.find('.') != std::string::npos) return begin;
  const auto cursor = parse_cursor(begin.from);
  // A bare number proves nothing, and another node counts otherwise. But 0 is the beginning
  // everywhere, and what a poll of an empty feed says.
  if (!cursor || (!cursor->mark && cursor->seq > 0))
    return std::unexpected{Complaints{complain(
        phrase("From must be start, now, or the id of an event of GET /api/events"), "from")}};
  begin.after = cursor->seq / 2;
  begin.is_second = cursor->seq % 2 == 1;
  begin.mark = cursor->mark;
  return begin;
}

Validated<Delivery::Next> read_next(const JsonValue& body, const SubscriptionLimits& limits) {
  Complaints complaints;
  Delivery::Next next;
  next.limit = static_cast<std::size_t>(value_or_complaint(
      read_number(body, "limit", 1, static_cast<std::int64_t>(limits.events_max), 1), complaints));
  next.wait_ms =
      value_or_complaint(read_number(body, "waitMs", 0, limits.wait_ms_max, 0), complaints);
  next.members_max = limits.members_max;
  if (!complaints.empty()) return std::unexpected{std::move(complaints)};
  return next;
}

Validated<std::vector<LeaseId>> read_leases(const JsonValue& body,
                                            const SubscriptionLimits& limits) {
  const auto texts = texts_of(body, "leases");
  std::vector<LeaseId> leases;
  for (const auto& text : texts.value_or(std::vector<std::string>{}))
    if (const auto lease = parse_lease(text)) leases.push_back(*lease);
  if (texts && !texts->empty() && texts->size() <= limits.events_max &&
      leases.size() == texts->size())
    return leases;
  return std::unexpected{Complaints{
      complain(phrase("Leases must be 1 to {0} lease IDs from delivered events", limits.events_max),
               "leases")}};
}

Validated<std::string> read_event_id(const JsonValue& body, std::size_t shards) {
  auto text = text_of(body, "event").value_or("");
  std::pair<std::uint64_t, Place> id;
  const char* const begin = text.data();
  const char* const end = begin + text.size();
  const char* const colon = std::find(begin, end, ':');
  const auto shard = std::from_chars(colon == end ? begin : colon + 1, end, id.first);
  if (shard.ec == std::errc{} && shard.ptr != end && *shard.ptr == '-') {
    const auto place = std::from_chars(shard.ptr + 1, end, id.second);
    const auto name = place_name(shards, id.first, id.second);
    constexpr std::size_t mark_bytes = 4;
    const auto is_mark = [&](std::string_view rest) {
      return rest.starts_with('-') && from_hex(rest.substr(1)).value_or("").size() == mark_bytes;
    };
    if (place.ec == std::errc{} && text.starts_with(name) &&
        (text == name || is_mark(std::string_view{text}.substr(name.size()))))
      return text;
  }
  return std::unexpected{Complaints{complain(
      phrase("Event must be an event ID, such as {0}", place_name(shards, 12, 345)), "event")}};
}

}  // namespace usher::http

#include "http/events/subscription_forms.hpp"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <utility>

#include "actors/market/domain/events/subject.hpp"
#include "base/hex.hpp"
#include "http/core/field_types.hpp"
#include "http/events/unknown_subject.hpp"
#include "http/front/fields.hpp"
#include "http/front/public_event.hpp"

namespace usher::http {
namespace subscription_forms {
namespace {

constexpr std::size_t name_length_max = 64;
constexpr std::size_t subjects_max = 16;
constexpr std::int64_t deliveries_most = 1'000'000;
constexpr DurationMs second = 1'000, one_day = 86'400'000;

// A JSON number. 5000.0 and 5e3 are whole numbers too, and what some languages write. A double
// holds each one up to `max` exactly.
struct Number {
  using Value = std::int64_t;
  std::int64_t min;
  std::int64_t max;
  std::int64_t fallback;  // if the field is absent or null

  void read(const FormField& field, std::integral auto& value) const {
    const bool is_absent = !field.is_given() || field.is_null();
    const auto number = is_absent ? static_cast<double>(fallback) : field.as_double();
    if (is_absent || (number && *number == std::trunc(*number) &&
                      *number >= static_cast<double>(min) && *number <= static_cast<double>(max)))
      value = static_cast<std::remove_reference_t<decltype(value)>>(number.value());
    else
      field.report(
          must_be_between(code::bad_request, field.name(), *shape().min, *shape().max, {}).phrase);
  }
  [[nodiscard]] FieldShape shape() const {
    return {.type = FieldShape::Type::number, .min = min, .max = max};
  }
};

// Empty if it is absent or null. Anything else but a text with content gives "?", which no field
// accepts: an empty text is a script's unset variable, and no wish for the default.
std::string text_in(const FormField& field) {
  if (!field.is_given() || field.is_null()) return "";
  return field.is_string() && !field.text().empty() ? std::string{field.text()} : "?";
}

struct Subjects {
  using Value = std::vector<std::string>;
  as::Need need;

  [[nodiscard]] as::List list() const {
    return {1, subjects_max,
            phrase("Subjects must be 1 to {0} subjects, such as \"ticket:created\", "
                   "\"ticket:*\" or \"*\"",
                   subjects_max),
            need};
  }
  void read(const FormField& field, Value& subjects) const {
    as::List::Value items;
    if (!list().read(field, items)) return;
    Value found;
    for (const FormField& item : items) {
      if (!item.is_string()) return field.refuse(list().cause);
      if (!is_pattern(item.text())) return field.report(unknown_subject(item.text()));
      found.emplace_back(item.text());
    }
    subjects = std::move(found);
  }
  [[nodiscard]] FieldShape shape() const { return list().shape(); }
};

std::optional<Scope> parse_scope(const JsonValue& value) {
  for (const auto& [scope, name] : scope_names)
    if (value.text() == name) return scope;
  return std::nullopt;
}

void read_start(const FormField& field, BeginAt& begin) {
  begin.from = text_in(field);
  if (begin.from.empty()) begin.from = "start";
  begin.is_end = begin.from == "now";
  // A position with a dot holds on every node of a cluster, and is checked where it is looked up.
  if (begin.from == "start" || begin.is_end || begin.from.contains('.')) return;
  const auto cursor = parse_cursor(begin.from);
  // A bare number proves nothing, and another node counts otherwise. But 0 is the beginning
  // everywhere, and what a poll of an empty feed says.
  if (!cursor || (!cursor->mark && cursor->seq > 0))
    return field.report(
        phrase("From must be start, now, or the id of an event of GET /api/events"));
  begin.after = cursor->seq / 2;
  begin.is_second = cursor->seq % 2 == 1;
  begin.mark = cursor->mark;
}

bool is_event_id(std::string_view text, std::size_t shards) {
  constexpr std::size_t mark_bytes = 4;
  std::pair<std::uint64_t, Place> id;
  const char* const begin = text.data();
  const char* const end = begin + text.size();
  const char* const colon = std::find(begin, end, ':');
  const auto shard = std::from_chars(colon == end ? begin : colon + 1, end, id.first);
  if (shard.ec != std::errc{} || shard.ptr == end || *shard.ptr != '-') return false;
  const auto place = std::from_chars(shard.ptr + 1, end, id.second);
  const auto name = place_name(shards, id.first, id.second);
  if (place.ec != std::errc{} || !text.starts_with(name)) return false;
  const std::string_view rest = text.substr(name.size());
  return rest.empty() ||
         (rest.starts_with('-') && from_hex(rest.substr(1)).value_or("").size() == mark_bytes);
}

}  // namespace
}  // namespace subscription_forms

bool is_name(std::string_view text) {
  return !text.empty() && text.size() <= subscription_forms::name_length_max &&
         std::all_of(text.begin(), text.end(), [](char c) {
           return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-';
         });
}

const Form<ServiceToken::Grant> grant_form = [] {
  using namespace subscription_forms;
  using Grant = ServiceToken::Grant;
  return Form<Grant>{
      code::invalid_grant,
      {[](const FormField&, Grant& grant) {
         grant.subjects = {"*"};
         grant.scopes = {Scope::subscriptions};
       },
       {"service",
        [](const FormField& field, Grant& grant) {
          grant.service = text_in(field);
          if (!is_name(grant.service))
            field.report(phrase("Service must be 1 to 64 of a-z, 0-9 and -"));
        }},
       {"subjects", {}, Subjects{as::optional}, &Grant::subjects},
       {"scopes",
        {},
        as::Values<Scope>{
            {1, std::size(scope_names),
             phrase("Scopes must be a list of: subscriptions, events, cluster"), as::optional},
            parse_scope},
        &Grant::scopes},
       {"expiresInMs", {}, Number{second, 3'650 * one_day, 90 * one_day}, &Grant::expires_at}}};
}();

const Form<BeginAt> start_form{code::invalid_subscription,
                               {{"from", subscription_forms::read_start}}};

const Form<DurationMs> overlap_form{
    code::invalid_subscription,
    {{"overlapMs",
      {},
      subscription_forms::Number{0, 7 * subscription_forms::one_day, subscription_forms::one_day},
      itself}}};

Form<Subscription::Definition> definition_form(const SubscriptionLimits& limits,
                                               const WebhookOptions& webhooks,
                                               std::vector<std::string> granted) {
  using namespace subscription_forms;
  using Definition = Subscription::Definition;
  const auto in_flight_max = static_cast<std::int64_t>(limits.in_flight_max);
  return {code::invalid_subscription,
          {{"subjects", {}, Subjects{as::required}, &Definition::subjects},
           [granted = std::move(granted)](const FormField& form, Definition& definition) {
             for (const std::string& subject : definition.subjects)
               if (!covers(granted, subject))
                 form["subjects"].report(phrase("The token does not grant access to {0}", subject));
           },
           {"url",
            [&webhooks](const FormField& field, Definition& definition) {
              definition.url = text_in(field);
              if (definition.url.empty()) return;
              if (const Phrase fault = fault_of_webhook(definition.url, webhooks); !fault.empty())
                field.report(phrase("Url {0}", fault));
            }},
           {"ackWaitMs",
            {},
            Number{std::min(second, limits.ack_wait_ms), limits.lease_ms_max, limits.ack_wait_ms},
            &Definition::ack_wait_ms},
           {"inFlightMax", {}, Number{1, in_flight_max, in_flight_max}, &Definition::in_flight_max},
           {"deliveriesMax", {}, Number{1, deliveries_most, 0}, &Definition::deliveries_max},
           {"behindLetters",
            [](const FormField& field, Definition& definition) {
              const std::string behind = text_in(field);
              if (!behind.empty() && behind != "pass" && behind != "wait")
                field.report(phrase("behindLetters must be pass or wait"));
              definition.waits_behind_letters = behind == "wait";
            }},
           [&webhooks, deliveries_max = limits.deliveries_max](const FormField&,
                                                               Definition& definition) {
             const bool is_webhook = !definition.url.empty();
             // A webhook's attempts have their own end. This is for a node that dies during one.
             if (is_webhook) definition.ack_wait_ms = 6 * webhooks.timeout_ms;
             if (definition.deliveries_max == 0)
               definition.deliveries_max = is_webhook ? webhook_deliveries_max : deliveries_max;
           }}};
}

Form<Delivery::Next> next_form(const SubscriptionLimits& limits) {
  using subscription_forms::Number;
  return {code::invalid_subscription,
          {{"limit",
            {},
            Number{1, static_cast<std::int64_t>(limits.events_max), 1},
            &Delivery::Next::limit},
           {"waitMs", {}, Number{0, limits.wait_ms_max, 0}, &Delivery::Next::wait_ms},
           [most = limits.members_max](const FormField&, Delivery::Next& next) {
             next.members_max = most;
           }}};
}

Form<std::vector<LeaseId>> leases_form(const SubscriptionLimits& limits) {
  const auto parse = [](const JsonValue& value) {
    return value.is_string() ? parse_lease(value.text()) : std::nullopt;
  };
  const Phrase cause =
      phrase("Leases must be 1 to {0} lease IDs from delivered events", limits.events_max);
  return {code::invalid_subscription,
          {{"leases",
            {},
            as::Values<LeaseId>{{1, limits.events_max, cause}, parse, as::Duplicates::allowed},
            itself}}};
}

Form<DurationMs> pause_form(const SubscriptionLimits& limits) {
  return {code::invalid_subscription,
          {{"pauseMs", {}, subscription_forms::Number{0, limits.lease_ms_max, 0}, itself}}};
}

Form<std::string> event_form(std::size_t shards) {
  return {code::invalid_subscription,
          {{"event", [shards](const FormField& field, std::string& id) {
              id = subscription_forms::text_in(field);
              if (!subscription_forms::is_event_id(id, shards))
                field.report(
                    phrase("Event must be an event ID, such as {0}", place_name(shards, 12, 345)));
            }}}};
}

}  // namespace usher::http

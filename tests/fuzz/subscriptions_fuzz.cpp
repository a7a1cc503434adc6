// Bodies of requests for subscriptions and service tokens. A refusal gives a reason. An accepted
// value is within its limits and its token's grant, and reads the same when it is sent again.
// Webhook URLs are only checked, never resolved or called.
#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <nlohmann/json.hpp>

#include "actors/market/domain/events/subject.hpp"
#include "http/events/subscription_forms.hpp"
#include "http/front/public_event.hpp"
#include "http/front/text.hpp"
#include "tests/fuzz/target.hpp"
#include "tests/fuzz/text_reference.hpp"
#include "tests/support/forms.hpp"

namespace subscriptions_fuzz {

namespace {

using namespace usher;
using namespace usher::http;
using namespace usher::reference;
using Json = nlohmann::json;

constexpr DurationMs day_ms = 86'400'000;
constexpr SubscriptionLimits limits{.events_max = 4};

void demand(bool condition) {
  if (!condition) std::abort();
}

template <class T>
bool is_accepted(const Validated<T>& result) {
  if (result) return true;
  demand(!result.error().empty());
  for (const Complaint& complaint : result.error())
    demand(!complaint.message.empty() && is_utf8(complaint.message));
  return false;
}

void check_subjects(const std::vector<std::string>& subjects) {
  demand(!subjects.empty() && subjects.size() <= 16);
  for (const std::string& pattern : subjects)
    demand(pattern == "*" || std::ranges::any_of(all_subjects, [&](std::string_view subject) {
             return pattern == subject || pattern == split(subject, ':').front() + ":*";
           }));
}

void check_grant(std::string_view text, const Json& reference) {
  const auto grant = test::read_form(grant_form, text);
  if (!is_accepted(grant)) return;
  check_subjects(grant->subjects);
  demand(!grant->service.empty() && grant->service.size() <= 64);
  demand(consists_of(grant->service, "abcdefghijklmnopqrstuvwxyz0123456789-"));
  demand(grant->expires_at >= 1'000 && grant->expires_at <= 3'650 * day_ms);
  Json again = {{"service", grant->service},
                {"subjects", grant->subjects},
                {"expiresInMs", grant->expires_at}};
  for (const Scope scope : grant->scopes)
    again["scopes"].push_back(scope_names.at(static_cast<std::size_t>(scope) - 1).second);
  demand(again["scopes"] == reference.value("scopes", Json::array({"subscriptions"})));
  demand(test::read_form(grant_form, again.dump()) == grant);
}

// The URL is passed on as a C string and goes into a request line.
void check_url(const std::string& url) {
  demand(url.starts_with("https://") && url.size() <= 2'000);
  demand(std::ranges::none_of(url, [](unsigned char c) { return c <= ' ' || c == 0x7f; }));
}

const http::Form<Subscription::Definition>& subscription_form() {
  static const WebhookOptions webhooks;
  static const auto form = definition_form(limits, webhooks, {"ticket:*", "order:created"});
  return form;
}

void check_definition(const Body& body) {
  const auto definition = subscription_form().read(body);
  if (!is_accepted(definition)) return;
  check_subjects(definition->subjects);
  for (const std::string_view subject : all_subjects)
    if (covers(definition->subjects, subject))
      demand(subject.starts_with("ticket:") || subject == "order:created");
  demand(definition->ack_wait_ms >= 1'000 && definition->ack_wait_ms <= limits.lease_ms_max);
  demand(definition->in_flight_max >= 1 && definition->in_flight_max <= limits.in_flight_max);
  demand(definition->deliveries_max >= 1 && definition->deliveries_max <= 1'000'000);
  Json again = {{"subjects", definition->subjects},
                {"ackWaitMs", definition->ack_wait_ms},
                {"inFlightMax", definition->in_flight_max},
                {"deliveriesMax", definition->deliveries_max},
                {"behindLetters", definition->waits_behind_letters ? "wait" : "pass"}};
  if (!definition->url.empty()) {
    check_url(definition->url);
    again["url"] = definition->url;
  }
  demand(test::read_form(subscription_form(), again.dump()) == definition);
}

void check_start(const Body& body, const Json& reference) {
  const auto start = start_form.read(body);
  if (!is_accepted(start)) return;
  const Json sent = reference.value("from", Json{});
  demand(sent.is_null() ? start->from == "start" : sent == start->from);
  demand(start->is_end == (start->from == "now"));
  const auto cursor = parse_cursor(start->from);
  demand(start->after.has_value() == cursor.has_value());
  if (!cursor) return;
  demand(*cursor == FeedCursor{2 * *start->after + (start->is_second ? 1 : 0), start->mark});
  demand(cursor->mark || cursor->seq == 0);
}

void check_next(const Body& body, const Json& reference) {
  const auto next = next_form(limits).read(body);
  if (!is_accepted(next)) return;
  demand(next->limit >= 1 && next->limit <= limits.events_max);
  demand(next->wait_ms >= 0 && next->wait_ms <= limits.wait_ms_max);
  // No number is rounded or clamped.
  const Json limit = reference.value("limit", Json{}), wait = reference.value("waitMs", Json{});
  demand(limit.is_null() ? next->limit == 1 : limit == next->limit);
  demand(wait.is_null() ? next->wait_ms == 0 : wait == next->wait_ms);
}

void check_leases(const Body& body, const Json& reference) {
  const auto leases = leases_form(limits).read(body);
  if (!is_accepted(leases)) return;
  demand(!leases->empty() && leases->size() <= limits.events_max);
  demand(leases->size() == reference.at("leases").size());
  for (const LeaseId& lease : *leases) demand(parse_lease(text_of(lease)) == lease);
}

bool is_canonical_number(const std::string& text) {
  return text == std::to_string(std::strtoull(text.c_str(), nullptr, 10));
}

// [SHARDS:]SHARD-PLACE[-MARK], where the prefix is left out for 64 shards.
bool is_event_id(std::string_view text, std::size_t shards) {
  const std::string prefix = shards == 64 ? "" : std::to_string(shards) + ':';
  if (!text.starts_with(prefix)) return false;
  const auto parts = split(text.substr(prefix.size()), '-');
  const bool has_mark =
      parts.size() == 3 && parts[2].size() == 8 && consists_of(lower(parts[2]), hex_digits);
  return (parts.size() == 2 || has_mark) && is_canonical_number(parts[0]) &&
         is_canonical_number(parts[1]);
}

void check_event_id(const Body& body, const Json& reference, std::size_t shards) {
  const Json sent = reference.value("event", Json{});
  const auto id = event_form(shards).read(body);
  demand(is_accepted(id) == (sent.is_string() && is_event_id(sent.get<std::string>(), shards)));
  demand(!id || sent == *id);
}

}  // namespace

int test_one_input(const std::uint8_t* data, std::size_t size) {
  const std::string_view text =
      size == 0 ? "{}" : std::string_view{reinterpret_cast<const char*>(data), size};
  static const FieldShape shape = takes(subscription_form(), start_form, next_form(limits),
                                        leases_form(limits), event_form(64));
  const test::SentBody sent{text, shape, {}, {.depth_max = 8}};
  if (const auto& parsed = sent.document(); !parsed) {
    demand(parsed.error().status == 400 && !parsed.error().complaint.message.empty());
    return 0;
  }
  const Body body = sent.body();
  if (!body.is_object()) return 0;
  const Json reference = Json::parse(text, nullptr, false);
  if (reference.is_discarded()) return 0;  // a number does not fit a double
  check_grant(text, reference);
  check_definition(body);
  check_start(body, reference);
  check_next(body, reference);
  check_leases(body, reference);
  check_event_id(body, reference, 64);
  check_event_id(body, reference, 128);
  return 0;
}

const usher::fuzz::Target registration{"subscriptions", test_one_input};

}  // namespace subscriptions_fuzz

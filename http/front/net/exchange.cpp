#include "http/front/net/exchange.hpp"

#include <cstdlib>
#include <utility>

#include "http/front/accept.hpp"
#include "http/front/errors.hpp"
#include "http/front/protocol/parser.hpp"
#include "http/front/protocol/response_head.hpp"
#include "http/front/rate_limit.hpp"

namespace usher::http {
namespace {

// An EventSource never reconnects after an error status. So a client that accepts a stream, but no
// JSON error, gets a temporary refusal as an empty stream that says when to retry.
void keep_event_source_retrying(const Request& request, Response& response, IoThread& thread) {
  if ((response.status != 503 && response.status != 429) || request.method != "GET") return;
  const auto accept = request.headers.joined("Accept").value_or("");
  if (!accept_names(accept, "text/event-stream") || accept_names(accept, "application/json"))
    return;
  if (!response.headers.find("Retry-After")) response.header("Retry-After", "1");
  const std::string seconds{*response.headers.find("Retry-After")};
  constexpr std::uint64_t jitter_ms = 2'000;
  const auto retry_ms =
      std::strtoull(seconds.c_str(), nullptr, 10) * 1'000 + thread.draw() % jitter_ms;
  std::erase_if(response.headers.entries, [](const auto& header) {
    return header.first == "Content-Type" || header.first == "Cache-Control";
  });
  response.header("Content-Type", "text/event-stream").header("Cache-Control", "no-store");
  response.status = 200;
  response.errors.reset();
  response.body = "retry: " + std::to_string(retry_ms) + "\n\n";
}

}  // namespace

asio::awaitable<void> Exchange::answer(FramedRequest framed, const Asker& asker) {
  FrontState& state = thread_.state();
  ++state.requests;
  const bool http_1_0 = framed.http_1_0;
  const bool wants_more = framed.keep_alive;
  auto parsed = parse_request(framed);
  if (!parsed) {
    unreadable_ = std::move(parsed.error());
    request_.method = std::move(framed.method);
    request_.target = std::move(framed.target);
    request_.headers = std::move(framed.headers);
    co_return;
  }
  request_ = std::move(*parsed);
  identify(request_, asker, thread_);
  trace_ = trace_of(request_, thread_);
  watch_.note(request_);
  const bool head_only = request_.method == "HEAD";

  auto answering = answer_request(thread_, request_, trace_, asker.turns);
  Answer answered = co_await std::move(answering);
  response_ = std::move(answered.response);
  pattern_ = answered.pattern;
  bool is_refused = pattern_ == pattern_of_refusals;
  keep_alive_ = wants_more && !answered.close && !state.stopping;

  const auto tell_route =
      response_.stream ? std::exchange(response_.stream->answered, {}) : nullptr;
  std::string_view refusal;
  if (response_.stream && !head_only) {
    response_.stream->client = client_key(request_.client);
    if (!state.stopping && state.add_stream(response_.stream->client)) {
      opens_stream_ = true;
      if (tell_route) tell_route(response_.status);  // before its client can know
      co_return;
    }
    refusal = "Too many event streams";
  } else if (!head_only && !has_room_for_answer()) {
    refusal = "Too many large responses are in progress: request less data at once";
  }
  if (!refusal.empty()) {
    ++state.requests_refused;
    if (response_.undelivered) response_.undelivered();
    response_ = overloaded(503, refusal);
    keep_alive_ = false;
    is_refused = true;
  }
  if (tell_route) tell_route(response_.status);
  if (is_refused && state.on_refusal) state.on_refusal(request_, response_);
  keep_event_source_retrying(request_, response_, thread_);
  render(head_only, http_1_0);
}

// What has been done is said, however much there is to say.
bool Exchange::has_room_for_answer() {
  const bool may_be_refused = request_.method == "GET" || response_.undelivered;
  const bool is_small = response_.shared_body || response_.body.size() <= Held::bytes_free;
  if (is_small || !may_be_refused) return true;
  held_.emplace(thread_.state().held, client_key(request_.client));
  return held_->resize(response_.body.size());
}

void Exchange::render(bool head_only, bool http_1_0) {
  render_errors(response_, thread_.state().error_codes);
  HeadFacts facts{.date = thread_.date(),
                  .request_id = request_id(),
                  .content_length = std::nullopt,
                  .keep_alive = keep_alive_,
                  .http_1_0 = http_1_0};
  const std::string& body = response_.shared_body ? *response_.shared_body : response_.body;
  const bool has_body = may_have_body(response_.status);
  if (has_body && !response_.stream) facts.content_length = body.size();
  head_ = response_head(response_, facts);
  if (has_body && !head_only) body_ = body;
}

void Exchange::refuse(int status, std::string_view reason, std::string_view client, Asked asked) {
  trace_ = {RequestId{thread_.draw_id()}, {}};
  request_.method = asked.method;
  request_.target = escaped_target(asked.target);
  if (!asked.origin.empty()) request_.headers.add("Origin", std::string{asked.origin});
  watch_.method = request_.method;
  watch_.target = request_.target;
  watch_.client = client;
  response_ = status == 503 ? overloaded(status, reason) : error_response(status, reason);
  pattern_ = pattern_of_refusals;
  keep_alive_ = false;
  // A browser's script can't read an answer that does not name its origin.
  if (const auto& on_refusal = thread_.state().on_refusal) on_refusal(request_, response_);
  render(asked.method == "HEAD", false);
}

}  // namespace usher::http

// Health, metrics, settings for the web client, and the operator's view.
#include <array>
#include <memory>
#include <mutex>
#include <utility>

#include "http/core/auth.hpp"
#include "http/core/context.hpp"
#include "http/core/inputs.hpp"
#include "http/core/sessions.hpp"
#include "http/front/errors.hpp"
#include "http/front/json.hpp"
#include "http/page/page_view.hpp"
#include "service/refusals.hpp"

namespace usher::http {
namespace {

std::vector<Figure> figures(const Context& context) {
  return context.services.collect ? context.services.collect() : std::vector<Figure>{};
}

// GET /healthz  ->  200
Reply get_health(Context&, const Request&) {
  auto response = json_response(200, R"({"status":"ok"})");
  response.header("Cache-Control", "no-store");
  co_return response;
}

// GET /readyz  ->  200 | 503
Reply get_readiness(Context& context, const Request&) {
  const auto reason = context.not_ready_because();
  const std::size_t down = context.services.shards_down ? context.services.shards_down() : 0;
  const std::string degraded = down == 0 ? "" : R"(,"shardsDown":)" + std::to_string(down);
  auto response =
      reason ? not_ready(*reason) : json_response(200, R"({"status":"ready")" + degraded + "}");
  response.header("Cache-Control", "no-store");
  co_return response;
}

// GET /metrics  ->  200 | 401
Reply get_metrics(Context& context, const Request& request) {
  if (!context.options.metrics_are_public && !is_operator(context.options.auth, request))
    co_return error_response(401,
                             phrase("Not authorized. Send USHER_OPERATOR_TOKEN as a bearer token"));
  Response response;
  response.header("Content-Type", "text/plain; version=0.0.4; charset=utf-8");
  response.header("Cache-Control", "no-store");
  response.body = context.metrics.as_text(figures(context));
  co_return response;
}

// GET /api/admin/stats  ->  200 | 401
Reply get_stats(Context& context, const Request&) {
  co_return private_json(200, context.metrics.as_json(figures(context), context.market.now()));
}

// GET /api/admin/health?fresh  ->  200 | 401 | 404 | 503
Reply list_health(Context& context, const Request& request) {
  if (!context.services.health) co_return not_found();
  const bool is_fresh = request.query_param("fresh") == "true";
  const auto items = co_await context.services.health(is_fresh);
  const auto write_item = [](JsonWriter& json, const HealthItem& item) {
    constexpr std::array statuses{"ok", "warning", "failed"};
    json.begin_object().field("name", item.name);
    json.field("status", statuses.at(static_cast<std::size_t>(item.status)))
        .field("text", item.text);
    if (!item.advice.empty()) json.field("advice", item.advice);
    json.end_object();
  };
  co_return private_json(200, json_of([&](JsonWriter& json) { json.array(items, write_item); }));
}

// Backups belong to a node, so a repeat is answered from memory with the node's newest one.
struct NewestBackup {
  std::mutex mutex;  // guards body
  std::string body;
};

// POST /api/admin/backup  ->  201 {"folder", "number", "shardEnds"} | 401 | 404 | 503
Reply post_backup(std::shared_ptr<NewestBackup> newest, Context& context, const Request&) {
  if (!context.services.backup) co_return not_found();
  const auto made = co_await attempt(context.services.backup());
  if (!made) {
    ErrorAnswer why = answer_to(std::get<Failure>(made.error().why));
    if (!made.error().detail.empty()) why.message = made.error().detail;
    co_return response_of(why, made.error());
  }
  Response response =
      json_response(201, json_of([&](JsonWriter& json) {
                      json.begin_object()
                          .field("folder", made->folder)
                          .field("number", std::uint64_t{made->number});
                      json.key("shardEnds").array(made->shard_ends, [](JsonWriter& out, auto end) {
                        out.value(end);
                      });
                      json.end_object();
                    }));
  const std::lock_guard lock{newest->mutex};
  newest->body = response.body;
  co_return response;
}

Reply replay_backup(std::shared_ptr<NewestBackup> newest, Context& context,
                    const Request& request) {
  std::string body;
  {
    const std::lock_guard lock{newest->mutex};
    body = newest->body;
  }
  if (!body.empty()) co_return json_response(201, std::move(body));
  co_return co_await post_backup(newest, context, request);
}

// GET /api/config  ->  200
Reply get_config(Context& context, const Request&) {
  co_return json_response(200, config_json(context.options));
}

}  // namespace

void add_operation_routes(Routes& routes) {
  const auto newest = std::make_shared<NewestBackup>();
  routes.on("GET", "/healthz", get_health)
      .on("GET", "/readyz", get_readiness)
      .on("GET", "/metrics", get_metrics)
      .on("GET", "/api/admin/stats", {get_stats, operator_only})
      .on("GET", "/api/admin/health", {list_health, operator_only})
      .on("POST", "/api/admin/backup", {std::bind_front(post_backup, newest), token_only},
          replayed_by({std::bind_front(replay_backup, newest), token_only}))
      .on("GET", "/api/config", get_config);
}

}  // namespace usher::http

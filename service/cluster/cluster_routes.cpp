#include "service/cluster_routes.hpp"

#include <algorithm>
#include <asio/post.hpp>
#include <asio/thread_pool.hpp>
#include <charconv>
#include <format>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "actors/runtime/door.hpp"
#include "actors/runtime/replication/comparison.hpp"
#include "actors/runtime/routing/forwarding.hpp"
#include "base/hex.hpp"
#include "base/json_writer.hpp"
#include "http/front/bearer.hpp"
#include "http/front/errors.hpp"
#include "http/front/fields.hpp"
#include "http/front/json.hpp"
#include "service/refusals.hpp"

namespace usher {
namespace {

using http::Request;
using http::Response;
using What = NodeChange::What;

constexpr std::size_t address_characters_max = 300;  // a name of 253, and a port

// nullopt: it is none, or too large.
template <class Number>
std::optional<Number> number_of(std::string_view digits) {
  Number number = 0;
  const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), number);
  if (error != std::errc{} || end != digits.data() + digits.size()) return std::nullopt;
  return number;
}

// Likewise: 0.
template <class Number>
Number number_in(const Request& request, std::string_view name) {
  return number_of<Number>(request.path_param(name)).value_or(0);
}

// By its number, or by the id of something that lives there.
std::optional<ShardNumber> shard_in(const Request& request, const ShardMap& shards,
                                    const ClusterRouteOptions& options) {
  const auto name = request.path_param("shard");
  if (const auto slot = options.slot_of ? options.slot_of(name) : std::nullopt)
    return shards.shard_of(*slot);
  const auto shard = number_of<ShardNumber>(name);
  return shard && *shard < shards.count() ? shard : std::nullopt;
}

// Each of these bodies has one field.
std::expected<std::string, Response> only_field(const Request& request) {
  const http::FieldShape& shape = cluster_bodies().at(request.pattern);
  const auto body = http::parse_body(request, shape);
  if (!body) return std::unexpected(http::problem(body.error()));
  return (*body)[shape.fields.front().name].as_text().value_or("");
}

std::expected<NodeNumber, Response> read_node(const std::string& text) {
  const auto node = number_of<NodeNumber>(text);
  if (node && *node > 0 && *node <= nodes_max) return *node;
  return std::unexpected(
      http::problem({http::must_be_between(http::code::bad_request, "node", 1, nodes_max, "")}));
}

std::expected<NodeChange, Response> read_replicas(const std::string& text) {
  if (text != "3" && text != "5" && text != "all")
    return std::unexpected(http::error_response(400, "replicas must be 3, 5 or \"all\""));
  return NodeChange{.what = What::replicate,
                    .replicas = number_of<std::uint8_t>(text).value_or(replicas_all)};
}

std::expected<NodeChange, Response> read_change(const Request& request, What what,
                                                const ShardMap& shards,
                                                const ClusterRouteOptions& options) {
  if (what == What::replicate) return only_field(request).and_then(read_replicas);
  NodeChange change{what, number_in<NodeNumber>(request, "node")};
  if (what == What::add)
    return http::read_text(request, "address", 1, address_characters_max)
        .transform([&](auto address) {
          change.address = std::move(address);
          return change;
        });
  if (what != What::move && what != What::unmove) return change;
  const auto shard = shard_in(request, shards, options);
  if (!shard) {
    auto message =
        std::format("there is no such shard: use a number from 0 to {}", shards.count() - 1);
    if (options.slot_of) message += ", or " + options.ids;
    return std::unexpected(http::error_response(409, message));
  }
  change.shard = *shard;
  if (what == What::unmove) return change;
  return only_field(request).and_then(read_node).transform([&](NodeNumber node) {
    change.node = node;
    return change;
  });
}

// POST   /api/admin/cluster/nodes               {"address"}  ->  200 | 400 | 401 | 403 | 409 | 503
// DELETE /api/admin/cluster/nodes/:node                      ->  likewise
// POST   /api/admin/cluster/nodes/:node/replace              ->  likewise
// POST   /api/admin/cluster/nodes/:node/drain                ->  likewise; DELETE undoes it
// POST   /api/admin/cluster/shards/:shard/move  {"node"}     ->  likewise; DELETE undoes it
// POST   /api/admin/cluster/balance                          ->  likewise; DELETE undoes it
// POST   /api/admin/cluster/replicas            {"replicas"} ->  likewise
http::Reply change_nodes(ClusterPart& part, const Runtime& runtime,
                         const ClusterRouteOptions& options, const Request& request, What what) {
  const auto change = co_await read_change(request, what, runtime.shards, options);
  const StoreId store_before = part.member_store(change.node);
  auto start = [&part, &change](Callback<NodeNumber> done) {
    part.change(change, std::move(done));
  };
  const auto changed = co_await attempt(from_callback<NodeNumber>(start));
  if (!changed) {
    const auto why = std::get<Failure>(changed.error().why);
    if (why == Failure::unavailable) co_return http::error_response(409, changed.error().detail);
    ErrorAnswer again = answer_to(why);
    again.message = changed.error().detail;
    co_return response_of(again, changed.error());
  }
  co_return http::json_response(
      200, json_of([&](JsonWriter& json) {
        json.begin_object();
        if (*changed != 0) json.field("node", *changed);
        if (what == What::replace && part.member_store(*changed) == store_before)
          json.field("unchanged", true);
        if (what == What::move || what == What::unmove) json.field("shard", change.shard);
        json.end_object();
      }));
}

// POST /api/admin/cluster/force {"acceptLoss"}  ->  200 | 400 | 401 | 409. It may copy shards, so
// it runs on `worker`.
http::Reply force(ClusterPart& part, const Runtime& runtime, asio::thread_pool& worker,
                  const Request& request) {
  const auto given = co_await only_field(request);
  const bool accepts_loss = given == "true";
  auto start = [&part, &runtime, &worker, accepts_loss](Callback<std::string> done) {
    asio::post(worker, [&part, &runtime, accepts_loss, done = std::move(done)] {
      done(part.force(runtime, accepts_loss).transform_error([](std::string why) {
        return Refusal{Failure::unavailable, 0, std::move(why)};
      }));
    });
  };
  const auto loss = co_await attempt(from_callback<std::string>(start));
  if (!loss) co_return http::error_response(409, loss.error().detail);
  co_return http::json_response(200, json_of([&](JsonWriter& json) {
                                  json.begin_object().field("node", runtime.cluster.self);
                                  json.field("restarts", part.is_forced());
                                  json.field("loss", *loss).end_object();
                                }));
}

// GET /api/admin/cluster  ->  200 | 401 | 403
http::Reply get_cluster(const ClusterPart& part, const Runtime& runtime) {
  co_return http::private_json(200, part.status(runtime));
}

// GET /api/admin/cluster/requests/:id  ->  200 | 401
http::Reply get_request(const ClusterPart& part, const Runtime& runtime, DurationMs wait_ms,
                        const Request& request) {
  using Lines = std::vector<log::KeptLine>;
  std::vector<NodeNumber> nodes{runtime.cluster.self}, silent;
  for (const auto& peer : part.figures().peers) nodes.push_back(peer.node);
  std::vector<std::pair<NodeNumber, log::KeptLine>> all;
  for (const NodeNumber node : nodes) {
    auto start = [&runtime, &request, wait_ms, node](Callback<Lines> done) {
      runtime.forwarding->ask_for_lines(node, std::string{request.path_param("id")},
                                        runtime.clock.now_ms() + wait_ms, std::move(done));
    };
    auto lines = co_await attempt(from_callback<Lines>(start));
    if (!lines) silent.push_back(node);
    if (lines)
      for (auto& line : *lines) all.emplace_back(node, std::move(line));
  }
  std::stable_sort(all.begin(), all.end(), [](const auto& one, const auto& other) {
    return one.second.at_us < other.second.at_us;
  });
  co_return http::private_json(
      200, json_of([&](JsonWriter& json) {
        json.begin_object().key("lines").array(all, [](JsonWriter& out, const auto& one) {
          const auto& [node, line] = one;
          out.begin_object().field("time", http::iso_time(line.at_us / 1'000)).field("node", node);
          out.field("level", line.level).field("text", line.text).end_object();
        });
        json.key("silent").array(silent, [](JsonWriter& out, NodeNumber node) { out.value(node); });
        json.end_object();
      }));
}

// GET /api/admin/cluster/records  ->  200 | 401: how many this node has, by shard
http::Reply count_records(const ClusterPart& part, const Runtime& runtime) {
  std::string text;
  JsonWriter json{text};
  json.begin_object().field("node", runtime.cluster.self).field("history", part.history());
  json.key("held").array(runtime.journal.held_shards(),
                         [](JsonWriter& out, ShardNumber shard) { out.value(shard); });
  json.key("records").begin_array();
  for (ShardNumber shard = 0; shard < runtime.journal.shard_count(); ++shard)
    json.value(runtime.journal.shard_end(shard));
  json.end_array().end_object();
  co_return http::private_json(200, std::move(text));
}

// GET /api/admin/cluster/records/:shard/:from/:until  ->  200 | 401 | 503: a hash of these records,
//                                                         or of the first of them
http::Reply hash_records(Door& door, const Request& request) {
  constexpr std::size_t hashed_bytes_max = 8 << 20;
  auto start = [&door, shard = number_in<ShardNumber>(request, "shard"),
                from = number_in<Offset>(request, "from"),
                until = number_in<Offset>(request, "until")](Callback<std::string> done) {
    door.run(door.runtime().lists, {}, std::move(done),
             [&journal = door.runtime().journal, shard, from, until]() -> Answered<std::string> {
               const auto sum = sum_of_records(journal, shard, from, until, hashed_bytes_max);
               if (!sum) return failed_with(Failure::unavailable);
               std::string hash, text;
               for (const std::uint8_t byte : sum->hash) append_hex(hash, byte);
               JsonWriter json{text};
               json.begin_object().field("until", sum->until).field("hash", hash);
               json.end_object();
               return text;
             });
  };
  auto hashed = co_await from_callback<std::string>(start);
  co_return http::private_json(200, std::move(hashed));
}

// GET /readyz  ->  200 | 503
http::Reply get_readiness(const ClusterPart& part, const Runtime& runtime) {
  const auto why = part.not_ready_because(runtime);
  co_return why ? http::error_response(503, *why)
                : http::private_json(200, R"({"status":"ready"})");
}

http::Reply if_operator(const std::string& token, const Request& request,
                        const http::ReplyHandler& handler) {
  if (!http::has_bearer(request, token)) co_return http::not_authorized();
  co_return co_await handler(request);
}

}  // namespace

const std::map<std::string_view, http::FieldShape>& cluster_bodies() {
  using enum http::FieldShape::Type;
  const auto with = [](http::FieldShape field) {
    return http::FieldShape{.type = object, .fields = {std::move(field)}};
  };
  static const std::map<std::string_view, http::FieldShape> bodies{
      {"/api/admin/cluster/nodes", with({"address", text, 1, address_characters_max})},
      {"/api/admin/cluster/shards/:shard/move", with({"node", number, 1, nodes_max})},
      {"/api/admin/cluster/replicas", with({"replicas"})},
      {"/api/admin/cluster/force", with({"acceptLoss", flag})}};
  return bodies;
}

std::vector<ClusterRoute> cluster_routes(ClusterPart& part, const Runtime& runtime,
                                         const ClusterRouteOptions& options) {
  std::vector<ClusterRoute> routes;
  const auto on = [&](const char* method, const char* path, http::ReplyHandler handler) -> auto& {
    return routes.emplace_back(
        ClusterRoute{method, std::string{"/api/admin/cluster"} + path, std::move(handler)});
  };
  // Logs say who has bought what; and a service's token takes a majority to be read.
  on("GET", "/requests/:id", [&part, &runtime, wait_ms = options.wait_ms](const Request& request) {
    return get_request(part, runtime, wait_ms, request);
  }).is_operators_alone = true;
  const auto worker = std::make_shared<asio::thread_pool>(1);
  on("POST", "/force", [&part, &runtime, worker](const Request& request) {
    return force(part, runtime, *worker, request);
  }).is_operators_alone = true;

  on("GET", "", [&part, &runtime](const Request&) { return get_cluster(part, runtime); });
  on("GET", "/records", [&part, &runtime](const Request&) { return count_records(part, runtime); });
  on("GET", "/records/:shard/:from/:until",
     [door = std::make_shared<Door>(runtime, 0)](const Request& request) {
       return hash_records(*door, request);
     });

  const auto change = [&](const char* method, const char* path, What what) {
    on(method, path, [&part, &runtime, options, what](const Request& request) {
      return change_nodes(part, runtime, options, request, what);
    });
  };
  change("POST", "/nodes", What::add);
  change("DELETE", "/nodes/:node", What::remove);
  change("POST", "/nodes/:node/replace", What::replace);
  change("POST", "/nodes/:node/drain", What::drain);
  change("DELETE", "/nodes/:node/drain", What::undrain);
  change("POST", "/shards/:shard/move", What::move);
  change("DELETE", "/shards/:shard/move", What::unmove);
  change("POST", "/replicas", What::replicate);
  change("POST", "/balance", What::balance);
  change("DELETE", "/balance", What::unbalance);
  return routes;
}

void add_operator_routes(http::Router& router, const NodePlace& place, const Runtime& runtime,
                         const std::string& operator_token) {
  if (!place.cluster) return;
  ClusterPart& part = *place.cluster;
  const auto readiness = [&part, &runtime](const Request&) { return get_readiness(part, runtime); };
  router.on("GET", "/readyz", http::handler_of(readiness));
  for (ClusterRoute& route : cluster_routes(part, runtime, {})) {
    auto guarded = [operator_token, handler = std::move(route.handler)](const Request& request) {
      return if_operator(operator_token, request, handler);
    };
    router.on(route.method, route.path, http::handler_of(std::move(guarded)));
  }
}

}  // namespace usher

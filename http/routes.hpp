// All routes of the API, over any Market.
#pragma once

#include <prometheus/registry.h>

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "actors/market/mail/printing/document_pdf.hpp"
#include "actors/market/market.hpp"
#include "actors/runtime/tasks/task.hpp"
#include "http/core/options.hpp"
#include "http/front/metrics.hpp"
#include "http/front/router.hpp"

namespace usher {
class ClusterFeed;
class FeedNames;
class PaymentGateway;
class Reconciler;
}  // namespace usher

namespace usher::http {

struct BackupTaken {
  std::string folder;
  std::uint32_t number = 0;
  std::vector<std::uint64_t> shard_ends;  // how many events of each it holds at least
};

// One line of the health list. Its texts are for the operator, in English, and have no secret.
struct HealthItem {
  enum class Status : std::uint8_t { ok, warning, failed };
  std::string name;
  Status status = Status::ok;
  std::string text;
  std::string advice = {};  // what to do, unless it is ok
};
using HealthList = std::vector<HealthItem>;

struct RouteServices {
  std::shared_ptr<prometheus::Registry> registry;  // null: one of its own
  CollectFigures collect;                          // null: none
  // nullopt when the node takes reads and writes, else why not. Null: always ready.
  std::function<std::optional<std::string>()> not_ready_because;
  // Makes a backup of the running node; a refusal's detail says why there is none. Null: not on
  // this node.
  std::function<Task<BackupTaken>()> backup;
  // Cursors of the feed that hold on every node of a cluster. Null: this node is alone.
  std::shared_ptr<FeedNames> feed_names;
  std::shared_ptr<ClusterFeed> cluster_feed = {};  // for when the node lacks shards; may be null
  // Which past the versions of this shop belong to (http/core/conditional.hpp). Null: its only
  // one.
  std::function<std::uint32_t()> history;
  std::function<TimeMs()> steady_now_ms;  // null: the machine's; tests have their own
  // To hear_of_guess on all other nodes. Null: this node is alone.
  std::function<void(const std::string& news)> tell_of_guess;
  // The market's gateway. May be null unless RouteOptions::connect is set.
  PaymentGateway* gateway = nullptr;
  Reconciler* reconciler = nullptr;  // null: this node cannot reconcile
  // Makes a PDF for a user on a worker. Null: this node cannot print.
  std::function<Task<std::string>(UserId, Printout)> print = {};
  // Gauges::partial_reads, and the number of shards that are down. Null: this node is alone.
  std::function<std::uint64_t()> partial_reads = {};
  std::function<std::size_t()> shards_down = {};
  // With `true`, it first tries the outside services again. Null: this node has no list.
  std::function<Task<HealthList>(bool)> health = {};
};

// Of a request: the user whom the client acts for, percent-encoded. 401 when the session is
// another's or nobody's. Without it the session alone counts.
inline constexpr std::string_view acts_for_header = "Usher-Acts-For";

struct Context;  // http/core/context.hpp: what every route shares

// The market must outlive the router. Throws std::logic_error on options that cannot work (an
// empty signing key). The context is for page_state() and for otherwise().
std::shared_ptr<Context> add_routes(Router& router, Market& market, RouteOptions options,
                                    RouteServices services);

// For FramingLimits::is_upload: whether the request is for a route that takes a file.
[[nodiscard]] bool is_upload(const Context& context, std::string_view method,
                             std::string_view target);

// Gives what the front has answered by itself the headers that all answers have.
void finish_refusal(const Context& context, const Request& request, Response& response);

// A sign-out that was committed: what this node need not look up to know.
void hear_of_sign_out(Context& context, const Account::SignedOut& sign_out);

// What another node's routes have told of somebody who signs in (http/accounts/sign_in_guard.hpp).
void hear_of_guess(Context& context, std::string_view news);

// From where people have signed in, for the next run (SignInGuard::friends_to_keep).
[[nodiscard]] std::optional<std::string> sign_ins_to_keep(Context& context);
void remember_sign_ins(Context& context, std::string_view kept);

// For Router::otherwise: unknown paths under /api are 404 in the error shape; everything else is
// `page`'s, or 404 as well when that is null.
[[nodiscard]] Handler api_or(std::shared_ptr<Context> context, Handler page);

}  // namespace usher::http

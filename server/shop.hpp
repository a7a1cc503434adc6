// A node of the shop with all that stands around it: webhooks, event streams, routes, backups, and
// the front where clients and operators reach it. Made over an open store, from the inside out;
// stopped from the outside in.
#pragma once

#include <atomic>
#include <cstdint>
#include <expected>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "actors/market/archive/archiver.hpp"
#include "actors/market/events/delivery/webhooks.hpp"
#include "actors/market/ledger/reconciler.hpp"
#include "actors/market/wiring/node.hpp"
#include "config/config.hpp"
#include "http/events/event_style.hpp"
#include "http/front/front.hpp"
#include "http/front/static_files.hpp"
#include "http/routes.hpp"
#include "persistence/rocksdb/rocksdb_store.hpp"
#include "server/customers.hpp"
#include "server/health.hpp"
#include "server/jobs.hpp"
#include "server/live_backups.hpp"
#include "server/record_relay.hpp"
#include "server/sales.hpp"
#include "server/subscriptions_seen.hpp"
#include "service/cluster.hpp"
#include "service/cluster/feed_names.hpp"
#include "service/process/signals.hpp"

namespace usher::cli {

// All outlive the shop.
struct ShopParts {
  const Config& config;  // nothing in it is left open
  const Secrets& secrets;
  const std::string& key;  // signs sessions
  const std::filesystem::path& data;
  const std::filesystem::path& backups;
  const Clock& clock;
  RocksdbStore& store;
  Journal& journal;
  PaymentGateway& gateway;
  const NodePlace& place;
  Signals& signals;
};

// Answers that the node is alive and not ready, while it waits to be added to a cluster and has no
// shop yet. It serves until it is destroyed. Null if it cannot listen; the log says why.
[[nodiscard]] std::unique_ptr<http::Front> open_waiting_room(const Config& config);

class Shop {
 public:
  // Wires everything and sets nothing going. `page`: null for none.
  Shop(const ShopParts& parts, std::shared_ptr<const http::StaticFiles> page);
  Shop(const Shop&) = delete;
  Shop& operator=(const Shop&) = delete;

  // Serves from now on; a node of a cluster refuses until it has joined. In words, why it can't.
  [[nodiscard]] std::expected<void, std::string> start();
  [[nodiscard]] std::string address() const;  // http://HOST:PORT, of a shop that has started

  // Looks after the node until it is to end: the program's exit status.
  [[nodiscard]] int wait_until_over();

  [[nodiscard]] bool journal_has_failed() const { return node_.gauges().journal_failed.load(); }

  // Answers what is in flight, within the time that the signals leave; false: something was not
  // finished, and its actors still use this shop.
  [[nodiscard]] bool stop();

 private:
  [[nodiscard]] NodeParts node_parts();
  [[nodiscard]] http::RouteServices route_services();
  [[nodiscard]] http::FrontOptions front_settings();
  [[nodiscard]] std::vector<http::Figure> figures() const;
  [[nodiscard]] std::optional<std::string> not_ready_because() const;
  void take_committed(const std::vector<FeedRecord>& records);
  void tell_routes(const std::vector<FeedRecord>& records);
  void hear(const std::string& news);
  void start_archiver();
  void reload_certificate();
  void add_jobs();
  void add_cluster_jobs();
  void remember_sign_ins();
  void keep_sign_ins();

  const ShopParts parts_;
  const std::filesystem::path sign_ins_;  // the file
  const Currency& currency_;
  const http::EventStyle event_style_{currency_, parts_.config.is_course()};
  ClusterPart* const cluster_;  // null on a node that is alone
  Sales sales_;
  Sales led_sales_;  // of the records that this node wrote as leader
  RecordRelay relay_;
  std::shared_ptr<ClusterFeed> feed_;  // null on a standalone node
  SubscriptionsSeen subscriptions_seen_;
  std::atomic<std::int64_t> certificate_ends_s_;  // since 1970; 0: there is none
  std::shared_ptr<http::EventStreams> streams_;
  std::shared_ptr<http::Context> context_;
  std::shared_ptr<FeedNames> names_;  // null on a node that is alone
  Node node_;                         // calls the above once it has started
  Webhooks webhooks_;
  LiveBackups backups_;
  Reconciler reconciler_;
  Customers customers_{parts_.config, parts_.secrets, node_};
  std::unique_ptr<archive::Archiver> archiver_;  // null without archive.url
  JobRunner jobs_;
  std::unique_ptr<http::Front> front_;
  Health health_{parts_.config, parts_.secrets, node_.market(), [this] { return figures(); }};
};

}  // namespace usher::cli

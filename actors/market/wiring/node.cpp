#include "actors/market/wiring/node.hpp"

#include <caf/actor_system.hpp>
#include <caf/send.hpp>
#include <utility>

#include "actors/market/admission/admission_service.hpp"
#include "actors/market/sales/caf_market.hpp"
#include "actors/market/events/delivery/caf_subscriptions.hpp"
#include "actors/market/events/delivery/delivery_parts.hpp"
#include "actors/market/events/delivery/remote_log.hpp"
#include "actors/market/payments/call_scheduler.hpp"
#include "actors/market/payments/gateway_actor.hpp"
#include "actors/market/search/list_readers.hpp"
#include "actors/market/shows/show_service.hpp"
#include "actors/market/wiring/ticket_shop.hpp"
#include "actors/runtime/queries/log_tail.hpp"
#include "actors/runtime/queries/remote_queries.hpp"
#include "actors/runtime/runtime_node.hpp"
#include "actors/runtime/scheduling/fair_line.hpp"
#include "actors/runtime/scheduling/worker_pool.hpp"

namespace usher {

namespace {

// One door to whoever asks for the market, two interfaces.
class ShopDoor final : public CafMarket, public CafSubscriptions {
 public:
  template <class... Rest>
  ShopDoor(const Runtime& runtime, const ShopLists& shop_lists, Rest&&... rest)
      : CafMarket(runtime, std::forward<Rest>(rest)...), CafSubscriptions(runtime, shop_lists) {}

  std::unique_ptr<AdmissionService> admission_service;
  AdmissionService* admission() override { return admission_service.get(); }
  std::unique_ptr<ShowService> show_service;
  const ShowService* shows() override { return show_service.get(); }

  void close_all() {
    close();
    close_subscriptions();
  }
};

}  // namespace

struct Node::Impl {
  Impl(caf::actor_system& system, NodeParts parts)
      : options(parts.options),
        pacer(parts.gateway.rates(), static_cast<std::uint8_t>(parts.cluster.self),
              [this](const std::string& call) { announce(call); }),
        node(system,
             {.clock = parts.clock,
              .journal = parts.journal,
              .options = options,
              .reminder_rules = TicketShop::reminder_rules(options),
              .gauges = gauges,
              .on_committed = listener(std::move(parts.on_committed), parts.live_per_buyer_max),
              .log = parts.log,
              .core = std::move(parts.core),
              .cluster = parts.cluster,
              .on_question =
                  [this](const std::string& question, TimeMs deadline, Callback<Told> done) {
                    market.answer(question, deadline, std::move(done));
                  },
              .on_news =
                  [this, &system, others = std::move(parts.on_news)](const std::string& news) {
                    if (!pacer.hear(news, system.clock().now()) && others) others(news);
                  }},
             hosting_of<TicketShop>()),
        scheduler(
            spawn_call_scheduler(system, node.runtime(), options, gauges, parts.gateway, pacer)),
        gateway(spawn_gateway_actor(system, node.runtime(), options, gauges, parts.gateway,
                                    parts.log, &pacer, scheduler)),
        password_workers(spawn_worker_pool(system, options, gauges,
                                           {.name = "password workers",
                                            .workers = options.password_workers,
                                            .queue_max = options.password_workers},
                                           nullptr, parts.log)),
        passwords(spawn_fair_line(system, password_workers,
                                  {.name = "the line of password workers",
                                   .limits = {options.password_workers, options.password_queue_max,
                                              options.password_wait_ms_max},
                                   .simulated = options.simulated},
                                  {&gauges.password_queue, &gauges.failures, &gauges.actor_failed},
                                  parts.log)),
        readers(system, node.runtime(), options, gauges),
        queries(node.runtime()),
        tail(system, cluster_log, LogTail::Starts::without_a_shard),
        lists(queries, readers),
        market(node.runtime(), lists, options, passwords, parts.scrypt, parts.id_seed,
               parts.live_per_buyer_max, lists, PaymentParts{parts.gateway, gauges, scheduler}) {
    gauges.delivery.log = &remote_log;
    market.show_service = std::make_unique<ShowService>(queries, readers);
    node.outside(gateway);
    market.admission_service = make_admission_service(market, queries, readers);
  }

  // `others`, then the actors that read.
  std::vector<caf::actor> with_readers(std::vector<caf::actor> others) const {
    others.insert(others.end(), {market.limit_actor(), tail.actor()});
    return readers.actors_after(std::move(others));
  }

  void announce(const std::string& call) const {
    const auto& forwarding = node.runtime().forwarding;
    if (forwarding && all_nodes_read_payment_terms()) forwarding->tell_others(call);
  }

  using Listener = std::function<void(std::vector<FeedRecord>)>;
  Listener listener(Listener then, std::size_t live_per_buyer_max) {
    return [this, then = std::move(then), counts = live_per_buyer_max > 0](auto records) {
      if (counts) market.see(records);
      gauges.delivery.doorbell.ring();
      readers.update_index();
      if (then) then(std::move(records));
    };
  }

  ShopGauges gauges;
  const MarketOptions options;
  GatewayPacer pacer;
  RuntimeNode node;
  caf::actor scheduler;
  caf::actor gateway;
  caf::actor password_workers;  // behind the next one
  caf::actor passwords;
  ListReaders readers;
  RemoteQueries queries;
  ClusterLog cluster_log{queries};
  RemoteLog remote_log{cluster_log, gauges.delivery.doorbell};
  LogTail tail;
  ShopLists lists;
  ShopDoor market;
};

Node::Node(caf::actor_system& system, NodeParts parts)
    : impl_(std::make_unique<Impl>(system, std::move(parts))) {}
Node::~Node() { impl_->queries.abort(); }  // while the objects that await results still exist

void Node::start() {
  impl_->node.start();
  impl_->readers.update_index();
}

PeerListener Node::listener() { return impl_->node.listener(); }

Market& Node::market() { return impl_->market; }
RemoteQueries& Node::queries() { return impl_->queries; }
LogTail& Node::tail() { return impl_->tail; }
MarketGauges& Node::gauges() const { return impl_->gauges; }
const Runtime& Node::runtime() const { return impl_->node.runtime(); }

void Node::tell_others(const std::string& news) {
  if (const auto& forwarding = runtime().forwarding) forwarding->tell_others(news);
}

bool Node::stop(DurationMs limit_ms) {
  impl_->market.close_all();
  impl_->queries.door().close();
  return impl_->node.stop(
      limit_ms, impl_->with_readers(
                    {impl_->gateway, impl_->scheduler, impl_->passwords, impl_->password_workers}));
}

void Node::kill() {
  impl_->market.close_all();
  impl_->queries.door().close();
  for (auto* actor :
       {&impl_->gateway, &impl_->scheduler, &impl_->passwords, &impl_->password_workers})
    caf::anon_send_exit(*actor, caf::exit_reason::kill);
  for (const auto& actor : impl_->with_readers({}))
    caf::anon_send_exit(actor, caf::exit_reason::kill);
  impl_->node.kill();
}

}  // namespace usher

#include "actors/market/wiring/node.hpp"

#include <caf/actor_system.hpp>
#include <caf/send.hpp>
#include <utility>

#include "actors/market/accounts/account_service.hpp"
#include "actors/market/accounts/audit_log.hpp"
#include "actors/market/accounts/caf_passwords.hpp"
#include "actors/market/admission/admission_service.hpp"
#include "actors/market/audience/audience_service.hpp"
#include "actors/market/codes/code_uses.hpp"
#include "actors/market/codes/vouchers.hpp"
#include "actors/market/core/answers.hpp"
#include "actors/market/core/leader_calls.hpp"
#include "actors/market/customers/closing.hpp"
#include "actors/market/events/delivery/delivery_parts.hpp"
#include "actors/market/events/delivery/remote_log.hpp"
#include "actors/market/identity/identity_service.hpp"
#include "actors/market/invoices/invoicers.hpp"
#include "actors/market/ledger/ledger_service.hpp"
#include "actors/market/ledger/totals/running_totals.hpp"
#include "actors/market/mail/recipient.hpp"
#include "actors/market/organisations/organisation_records.hpp"
#include "actors/market/outbox/mail_outbox.hpp"
#include "actors/market/payments/call_scheduler.hpp"
#include "actors/market/sales/buyer_calls.hpp"
#include "actors/market/sales/caf_orders.hpp"
#include "actors/market/sales/decline_limit.hpp"
#include "actors/market/sales/hold_limits.hpp"
#include "actors/market/sales/parts.hpp"
#include "actors/market/search/list_readers.hpp"
#include "actors/market/shows/allocation/allocation_service.hpp"
#include "actors/market/shows/allocation/show_on_sale.hpp"
#include "actors/market/shows/allocation/stock_cache.hpp"
#include "actors/market/shows/productions/dates.hpp"
#include "actors/market/shows/productions/production_lists.hpp"
#include "actors/market/shows/show_service.hpp"
#include "actors/market/tickets/ticket_service.hpp"
#include "actors/market/wiring/ticket_shop.hpp"
#include "actors/runtime/door.hpp"
#include "actors/runtime/queries/log_tail.hpp"
#include "actors/runtime/queries/remote_queries.hpp"
#include "actors/runtime/runtime_node.hpp"
#include "actors/runtime/scheduling/fair_line.hpp"
#include "actors/runtime/scheduling/worker_pool.hpp"
#include "actors/runtime/tasks/door_tasks.hpp"

namespace usher {

namespace {

class NodeIds final : public IdSource, public RequestKeys {
 public:
  NodeIds(Door& door, std::uint64_t seed) : door_(door), seeded_(door.runtime(), seed) {}

  TimeMs now() const override { return door_.runtime().clock.now_ms(); }
  TicketId new_ticket_id() override { return seeded_.new_id<TicketId>(); }
  OrderId new_order_id(Slot slot) override { return seeded_.new_id<OrderId>(slot); }
  PaymentId new_payment_id(Slot slot) override { return seeded_.new_id<PaymentId>(slot); }
  Task<Seen<RequestKey>> ask(RequestKeyId id, RequestKey::Command command,
                             AskOptions options) override {
    return usher::ask<RequestKey>(door_, id, command, options);
  }
  Task<Seen<RequestKey>> get(RequestKeyId id, TimeMs deadline) override {
    return usher::get<RequestKey>(door_, id, deadline);
  }

 private:
  Door& door_;
  Door seeded_;  // only draws ids
};

template <class... Queries>
void define_compiled_lists(RemoteQueries& queries) {
  (CompiledList<Queries>::define(queries), ...);
}

}  // namespace

struct Node::Impl {
  Impl(caf::actor_system& system, NodeParts parts)
      : options(parts.options),
        totals(parts.journal, parts.gateway.mode() != PaymentMode::live, parts.totals_folder),
        pacer(parts.gateway.rates(), static_cast<std::uint8_t>(parts.cluster.self),
              [this](const std::string& call) { tell_others(call); }),
        node(system,
             {.clock = parts.clock,
              .journal = parts.journal,
              .options = options,
              .reminder_rules = TicketShop::reminder_rules(options),
              .gauges = gauges,
              .on_committed = listener(std::move(parts.on_committed)),
              .log = parts.log,
              .core = std::move(parts.core),
              .cluster = parts.cluster,
              .on_question =
                  [this](const std::string& question, TimeMs deadline, Callback<Told> done) {
                    if (!leaders.serve(question, deadline, done))
                      reservations.answer(question, deadline, std::move(done));
                  },
              .on_news =
                  [this, &system, others = std::move(parts.on_news)](const std::string& news) {
                    if (pacer.hear(news, system.clock().now()) || keys.hear(news)) return;
                    declines.hear(news);
                    if (others) others(news);
                  }},
             hosting_of<TicketShop>()),
        scheduler(spawn_call_scheduler(system, node.runtime(), options, gauges, parts.gateway,
                                       pacer, std::bind_front(&Impl::add_addresses, this))),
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
        ids(queries.door(), parts.id_seed),
        password_service(queries.door(), passwords, parts.scrypt),
        reservations(system, queries, parts.live_per_buyer_max,
                     std::max(options.rules.limits_holds() ? options.rules.repeat_window_ms : 0,
                              options.hold_ms_max)),
        allocation(queries, parts.live_per_buyer_max, options.rules.unpaid_places_max),
        rooms(queries.door(), std::move(parts.waiting_rooms)),
        orders(market, queries, readers, reservations, options, {parts.gateway, gauges, scheduler}),
        declines(parts.clock, gauges, parts.declines,
                 [this](const std::string& news) { tell_others(news); }),
        keys(queries, std::move(parts.data_keys)),
        ledger(queries, totals, parts.gateway),
        mail_limits(system, leaders, parts.mail) {
    define_compiled_lists<OperatorActions, MemberActions, Organisations, ProductionsOf,
                          ModelPlanPiece, VouchersOf, OrdersToBill, DocumentsIn>(queries);
    define_hold_limits(queries, leaders);
    define_buyer_calls(leaders);
    define_show_calls(leaders);
    gauges.stocks = &stocks;
    gauges.totals = &totals;
    gauges.check_closing = std::bind_front(&Impl::check_closing, this);
    gauges.check_holder = std::bind_front(&Impl::look_up_holder, this);
    gauges.tell_parts = std::bind_front(&Impl::run_for_order, this, tell_parts);
    gauges.follow_baskets = std::bind_front(&Impl::run_for_order, this, follow_baskets);
    gauges.update_dates = std::bind_front(&Impl::resume_dates, this);
    gauges.check_uses = std::bind_front(&Impl::settle_uses, this);
    gauges.delivery.log = &remote_log;
    node.outside(scheduler);
  }

  // The shop's own actors, in the order in which to stop them.
  std::vector<caf::actor> actors() const {
    std::vector<caf::actor> all{scheduler,        passwords,
                                password_workers, reservations.actor(),
                                tail.actor(),     mail_limits.actor()};
    return readers.actors_after(std::move(all));
  }

  void tell_others(const std::string& news) const {
    if (const auto& forwarding = node.runtime().forwarding) forwarding->tell_others(news);
  }

  void add_addresses(Order::GatewayCall call, Callback<Order::GatewayCall> done) {
    with_addresses(background_call(), std::move(call)).start(std::move(done));
  }

  // A reminder repeats each of these if it fails.
  [[nodiscard]] Invocation background_call() {
    constexpr DurationMs step_ms = 10'000;
    return {market, Principal::the_operator(), step_ms};
  }
  void check_closing(const AccountKey& key) {
    finish_closing(background_call(), key).start([](const auto&) {});
  }
  void look_up_holder(const OrderId& order, const UserId& holder) {
    check_holder(background_call(), order, holder).start([](const auto&) {});
  }
  void run_for_order(Task<> (*use_case)(Invocation, OrderId), const OrderId& order) {
    use_case(background_call(), order).start([](const auto&) {});
  }
  void resume_dates(const ProductionId& production) {
    update_dates(background_call(), production).start([](const auto&) {});
  }
  void settle_uses(const VoucherId& voucher, const UsesToCheck& uses) {
    check_uses(background_call(), voucher, uses).start([](const auto&) {});
  }

  using Listener = std::function<void(std::vector<FeedRecord>)>;
  Listener listener(Listener then) {
    return [this, then = std::move(then)](auto records) {
      reservations.see(records);
      for (const FeedRecord& each : records) declines.see(each.record);
      gauges.delivery.doorbell.ring();
      readers.update_index();
      if (then) then(std::move(records));
    };
  }

  ShopGauges gauges;
  const MarketOptions options;
  StockCache stocks{options.inventory_bytes_max, gauges.inventory_bytes};
  RunningTotals totals;
  GatewayPacer pacer;
  RuntimeNode node;
  caf::actor scheduler;
  caf::actor password_workers;  // behind the next one
  caf::actor passwords;
  ListReaders readers;
  RemoteQueries queries;
  ClusterLog cluster_log{queries};
  RemoteLog remote_log{cluster_log, gauges.delivery.doorbell};
  LogTail tail;

  // Each service registers its queries when it is constructed. None uses `market` before start().
  NodeIds ids;
  LeaderCalls leaders{market, queries.door(), options.payments_awaited_max};
  MailOutbox outbox{queries};
  const std::unique_ptr<AccountService> accounts = make_account_service(queries);
  CafPasswords password_service;
  BuyerLimit reservations;
  const std::unique_ptr<TicketService> tickets =
      make_ticket_service(queries, readers, reservations);
  ShowService shows{queries, readers};
  AllocationService allocation;
  WaitingRooms rooms;
  CafOrders orders;
  DeclineLimit declines;
  KeyRing keys;
  AdmissionService admission{market, queries, readers, keys};
  const std::unique_ptr<FeedService> feed = make_feed_service(queries.door());
  SubscriptionDoor subscriptions{queries};
  LedgerService ledger;
  AudienceService audience{queries, totals};
  IdentityService identity{queries.door()};
  MailLimits mail_limits;
  Market market{queries.door(),
                queries,
                ids,
                ids,
                outbox,
                *accounts,
                password_service,
                *tickets,
                shows,
                allocation,
                rooms,
                orders,
                orders.payments(),
                declines,
                admission,
                *feed,
                subscriptions,
                reservations,
                ledger,
                audience,
                identity,
                leaders,
                mail_limits,
                options.rules};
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

void Node::tell_others(const std::string& news) { impl_->tell_others(news); }

bool Node::stop(DurationMs limit_ms) {
  impl_->queries.door().close();
  return impl_->node.stop(limit_ms, impl_->actors());
}

void Node::kill() {
  impl_->queries.door().close();
  for (const auto& actor : impl_->actors()) caf::anon_send_exit(actor, caf::exit_reason::kill);
  impl_->node.kill();
}

}  // namespace usher

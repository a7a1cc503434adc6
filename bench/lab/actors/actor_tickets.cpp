#include "bench/lab/actors/actor_tickets.hpp"

#include <algorithm>
#include <caf/actor_system.hpp>
#include <caf/actor_system_config.hpp>
#include <caf/allowed_unsafe_message_type.hpp>
#include <caf/event_based_actor.hpp>
#include <caf/exit_reason.hpp>
#include <caf/response_promise.hpp>
#include <caf/scoped_actor.hpp>
#include <caf/send.hpp>
#include <caf/stateful_actor.hpp>
#include <deque>
#include <functional>
#include <latch>
#include <limits>
#include <list>
#include <optional>
#include <thread>
#include <typeinfo>
#include <utility>

#include "actors/runtime/scheduling/actor_scheduler.hpp"
#include "actors/runtime/scheduling/actor_threads.hpp"
#include "base/invariant.hpp"
#include "base/scheduler_threads.hpp"
#include "bench/lab/client.hpp"
#include "bench/lab/durable_log.hpp"

namespace usher::lab {
namespace {

// As between the server's actors, nothing is copied: call and answer belong to a client who waits.
struct Ask {
  const Call* call;
  Answer* answer;
  std::uint32_t number = 1;  // the how many-th message for this call
};
struct Answered {};
struct CopiedAsk {  // its response is an Answer
  Call call;
  std::uint32_t number = 1;
};
struct Peek {  // by the ticket's place with its owner
  std::size_t place, ticket;
};
struct Peeked {
  std::size_t ticket;
  VersionedTicket state;
};
struct Synced {};  // the log, as far as the owner wanted
struct Go {};      // a client: begin
struct Now {};     // a client: its pause is over

}  // namespace
}  // namespace usher::lab

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::lab::Ask)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::lab::Answered)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::lab::CopiedAsk)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::lab::Peek)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::lab::Synced)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::lab::Go)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::lab::Now)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::lab::Answer)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(usher::lab::Peeked)

namespace usher::lab {
namespace {

// The tickets of one owner.
struct Owned {
  std::vector<VersionedTicket> tickets;
  Work work;
  std::size_t owners = 1;

  // `number`: of the message that asks.
  Answer serve(const Call& call, std::uint32_t number) {
    Answer answer = work.serve(tickets[call.ticket / owners], call);
    answer.messages = number + 1;
    return answer;
  }
};

caf::behavior owner(caf::stateful_actor<Owned>* self, Owned owned) {
  self->state = std::move(owned);
  return {
      [=](const Ask& ask) {
        *ask.answer = self->state.serve(*ask.call, ask.number);
        return Answered{};
      },
      [=](const CopiedAsk& ask) { return self->state.serve(ask.call, ask.number); },
      [=](Peek peek) { return Peeked{peek.ticket, self->state.tickets[peek.place]}; },
  };
}

// Decides while the log syncs, and answers when what the answer follows from is durable.
class Journaled {
 public:
  using Self = caf::stateful_actor<Journaled>;

  static caf::behavior make(Self* self, Owned owned, DurableLog* log) {
    Journaled& own = self->state;
    own.self_ = self;
    own.owned_ = std::move(owned);
    own.log_ = log;
    return {
        [&own](const Ask& ask) {
          *ask.answer = own.serve(*ask.call, ask.number);
          own.answer(Answered{});
        },
        [&own](const CopiedAsk& ask) { own.answer(own.serve(ask.call, ask.number)); },
        [&own](Synced) { own.on_synced(); },
        [&own](Peek peek) { return Peeked{peek.ticket, own.owned_.tickets[peek.place]}; },
    };
  }

 private:
  Answer serve(const Call& call, std::uint32_t number) {
    Answer answer = owned_.serve(call, number);
    if (!answer.events.empty()) last_change_ = log_->append(answer.events.size());
    return answer;
  }

  template <class Message>
  void answer(Message message) {
    auto deliver = [promise = self_->make_response_promise(),
                    message = std::move(message)]() mutable { promise.deliver(message); };
    unanswered_.emplace_back(last_change_, std::move(deliver));
    if (unanswered_.size() == 1) wait();
  }

  void wait() {
    log_->then(unanswered_.back().first,
               [me = caf::actor{self_}] { caf::anon_send(me, Synced{}); });
  }

  void on_synced() {
    const auto durable = log_->durable();
    for (; !unanswered_.empty() && unanswered_.front().first <= durable; unanswered_.pop_front())
      unanswered_.front().second();
    if (!unanswered_.empty()) wait();
  }

  Self* self_ = nullptr;
  Owned owned_;
  DurableLog* log_ = nullptr;
  DurableLog::Place last_change_ = 0;
  std::deque<std::pair<DurableLog::Place, std::function<void()>>> unanswered_;
};

// A shard whose tickets have an actor (their host) only while they are in use, as a node's
// aggregates do. When more than `awake_max` have one, the ticket that was asked for longest ago
// loses it; who asks for that ticket while its host leaves waits here.
class Shard {
 public:
  using Self = caf::stateful_actor<Shard>;

  static caf::behavior make(Self* self, Owned owned, std::size_t awake_max) {
    const std::size_t shards = owned.owners;
    Shard& shard = self->state;
    shard.self_ = self;
    shard.work_ = owned.work;
    shard.awake_max_ = awake_max;
    for (VersionedTicket& ticket : owned.tickets) shard.places_.push_back({std::move(ticket)});
    return {
        [=, &shard](Ask ask) {
          ++ask.number;
          shard.pass_on(ask.call->ticket / shards, ask);
        },
        [=, &shard](CopiedAsk& ask) {
          ++ask.number;
          const auto place = ask.call.ticket / shards;
          shard.pass_on(place, std::move(ask));
        },
        [&shard](Peek peek) { shard.pass_on(peek.place, Peek{0, peek.ticket}); },
    };
  }

 private:
  struct Place {
    VersionedTicket ticket;                                  // as it was left
    caf::actor host{};                                       // null: not in use
    std::list<std::size_t>::iterator use{};                  // in uses_, while it has a host
    bool is_leaving = false;                                 // the host
    std::vector<std::function<void(caf::actor)>> waiting{};  // for the next host
  };

  template <class Message>
  void pass_on(std::size_t place, Message message) {
    auto promise = self_->make_response_promise();
    if (places_[place].is_leaving)
      places_[place].waiting.emplace_back(
          [=](const caf::actor& host) mutable { promise.delegate(host, std::move(message)); });
    else
      promise.delegate(host_of(place), std::move(message));
  }

  caf::actor host_of(std::size_t number) {
    Place& place = places_[number];
    if (place.host) {
      uses_.splice(uses_.end(), uses_, place.use);
      return place.host;
    }
    constexpr auto alone = std::numeric_limits<std::size_t>::max();  // its place is always 0
    place.host = self_->spawn(owner, Owned{{std::move(place.ticket)}, work_, alone});
    place.use = uses_.insert(uses_.end(), number);
    if (uses_.size() > awake_max_) let_go(uses_.front());
    return place.host;
  }

  void let_go(std::size_t number) {
    uses_.erase(places_[number].use);
    places_[number].is_leaving = true;
    self_->request(places_[number].host, caf::infinite, Peek{0, number})
        .then([this, number](Peeked& left) {
          Place& place = places_[number];
          self_->send_exit(std::exchange(place.host, {}), caf::exit_reason::user_shutdown);
          place.ticket = std::move(left.state);
          place.is_leaving = false;
          for (const auto& deliver : std::exchange(place.waiting, {})) deliver(host_of(number));
        });
  }

  Self* self_ = nullptr;
  Work work_;
  std::size_t awake_max_ = 1;
  std::vector<Place> places_;
  std::list<std::size_t> uses_;  // those that have a host; the last one was asked for last
};

// `client` belongs to this actor until it counts down.
caf::behavior client_actor(caf::stateful_actor<Answer>* self, Client* client,
                           const std::vector<caf::actor>* owners, bool copies,
                           std::latch* all_are_done) {
  const auto ask = [=](const Call* call) {
    client->asks();
    const caf::actor& owner = (*owners)[call->ticket % owners->size()];
    if (copies)
      self->send(owner, CopiedAsk{*call});
    else
      self->send(owner, Ask{call, &self->state});
  };
  const auto go_on = [=] {
    const Call* call = client->next();
    if (call == nullptr) {
      self->quit();
      all_are_done->count_down();
    } else if (client->pause().count() > 0) {
      self->delayed_send(self, client->pause(), Now{});
    } else {
      ask(call);
    }
  };
  return {
      [=](Go) { go_on(); },
      [=](Now) { ask(client->current()); },
      [=](Answered) {
        client->answered(self->state);
        go_on();
      },
      [=](const Answer& answer) {
        client->answered(answer);
        go_on();
      },
  };
}

struct Config : caf::actor_system_config {
  explicit Config(const ActorSettings& settings) {
    set("scheduler.max-threads", settings.workers > 0
                                     ? settings.workers
                                     : scheduler_threads_for(std::thread::hardware_concurrency()));
    if (settings.quantum > 0) set("scheduler.max-throughput", settings.quantum);
    if (!settings.steals) load<ActorScheduler>();
  }
};

std::string describe(caf::actor_system& system) {
  const auto& scheduler = system.scheduler();
  return std::string{typeid(scheduler).name()} + ", threads " +
         std::to_string(scheduler.num_workers()) + ", quantum " +
         std::to_string(scheduler.max_throughput());
}

}  // namespace

struct ActorTickets::Impl {
  explicit Impl(const ActorSettings& settings) : copies(settings.copies), config(settings) {}
  const bool copies;
  std::optional<DurableLog> log;  // outlives the actors
  Config config;
  caf::actor_system system{config};
  std::size_t tickets = 0;
  std::vector<caf::actor> owners;
  std::deque<caf::scoped_actor> waiting;  // one for each client, when clients are threads
  std::vector<VersionedTicket> left;      // final states, once somebody has asked for one
};

ActorTickets::ActorTickets(Setup setup, const Kind& kind)
    : impl_(std::make_unique<Impl>(setup.actors)) {
  const std::size_t owners = std::min(kind.owners, setup.tickets.size());
  const std::size_t awake_max = std::max<std::size_t>(setup.actors.awake / owners, 1);
  std::vector<std::vector<VersionedTicket>> groups(owners);
  for (std::size_t i = 0; i < setup.tickets.size(); ++i)
    groups[i % owners].push_back(std::move(setup.tickets[i]));
  impl_->tickets = setup.tickets.size();
  auto& system = impl_->system;
  if (kind.is_durable) impl_->log.emplace();
  for (auto& group : groups) {
    Owned owned{std::move(group), setup.work, owners};
    impl_->owners.push_back(
        kind.is_durable   ? system.spawn(Journaled::make, std::move(owned), &*impl_->log)
        : kind.passivates ? system.spawn(Shard::make, std::move(owned), awake_max)
                          : system.spawn(owner, std::move(owned)));
  }
  if (!kind.blocks) return;
  for (std::size_t i = 0; i < setup.clients; ++i) impl_->waiting.emplace_back(impl_->system);
}

ActorTickets::~ActorTickets() {
  for (const caf::actor& owner : impl_->owners)
    caf::anon_send_exit(owner, caf::exit_reason::user_shutdown);
}

Answer ActorTickets::execute(const Call& call) {
  Answer answer;
  const auto die = [](const caf::error&) { INVARIANT(!"an owner of tickets has died"); };
  auto& self = *impl_->waiting.at(call.client);
  const caf::actor& owner = impl_->owners[call.ticket % impl_->owners.size()];
  if (impl_->copies)
    self.request(owner, caf::infinite, CopiedAsk{call})
        .receive([&](Answer& given) { answer = std::move(given); }, die);
  else
    self.request(owner, caf::infinite, Ask{&call, &answer}).receive([](Answered) {}, die);
  return answer;
}

VersionedTicket ActorTickets::final_state(std::size_t ticket) {
  const std::vector<caf::actor>& owners = impl_->owners;
  std::vector<VersionedTicket>& left = impl_->left;
  if (left.empty()) {  // all at once: to wait for each would take longer than the run
    caf::scoped_actor self{impl_->system};
    left.resize(impl_->tickets);
    for (std::size_t i = 0; i < left.size(); ++i)
      self->send(owners[i % owners.size()], Peek{i / owners.size(), i});
    for (std::size_t i = 0; i < left.size(); ++i)
      self->receive([&](Peeked& each) { left[each.ticket] = std::move(each.state); });
  }
  return left[ticket];
}

void ActorTickets::drive(std::span<Client> clients) {
  if (!impl_->waiting.empty()) return Strategy::drive(clients);
  std::latch all_are_done{static_cast<std::ptrdiff_t>(clients.size())};
  std::vector<caf::actor> actors;
  for (Client& client : clients)
    actors.push_back(
        impl_->system.spawn(client_actor, &client, &impl_->owners, impl_->copies, &all_are_done));
  for (const caf::actor& actor : actors) caf::anon_send(actor, Go{});
  all_are_done.wait();
}

std::string describe_actors(const ActorSettings& settings) {
  Config config{settings};
  caf::actor_system system{config};
  return describe(system);
}

std::string describe_actors_of_the_server() {
  ActorThreads threads{scheduler_threads_for(std::thread::hardware_concurrency())};
  return describe(threads.system());
}

}  // namespace usher::lab

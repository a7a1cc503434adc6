// usher-nats: publishes what happens in the shop to a stream of NATS JetStream, for those who have
// a broker. It is a member of a subscription (docs/reference/events.md), so its place is kept by
// the shop: who kills it, or the broker, or the shop, makes it publish again what was not
// acknowledged, and leaves nothing out. Start two, and they share the work.
//
//   USHER_TOKEN=usher_... usher-nats --shop http://127.0.0.1:3000 --nats nats://127.0.0.1:4222
//
// `audit` compares the stream with the shop's journal; `rebuild` makes a deleted one again.
#include <CLI/CLI.hpp>
#include <algorithm>
#include <atomic>
#include <chrono>
#include <cstdio>
#include <format>
#include <future>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "examples/nats/audit.hpp"
#include "examples/nats/broker.hpp"
#include "examples/nats/events.hpp"
#include "examples/nats/faults.hpp"
#include "examples/nats/shop.hpp"

namespace {

using namespace usher::nats;
using Steady = std::chrono::steady_clock;

constexpr std::chrono::seconds pause_after_fault{1};
constexpr int members_at_once = 4, batch = 250;  // as many as the shop gives at a time
constexpr int shop_wait_ms = 5'000;              // for the next events
constexpr int once_wait_ms = 1'000;
constexpr int close_wait_ms = 5'000;
constexpr std::chrono::seconds once_patience{40};  // longer than a lease lasts
constexpr int too_large_pause_ms = 600'000;

struct Options {
  std::string shop = "http://127.0.0.1:3000", subscription = "nats";
  Broker::Options broker;
  bool is_once = false;
};

void say(const std::string& text) { std::fprintf(stderr, "%s\n", text.c_str()); }

// ---- publishing

// A stream that somebody has deleted would begin in the middle: nobody makes it anew unasked.
void prepare(Shop& shop, Broker& broker, const Options& options) {
  const bool is_subscribed = !shop.look().is_null();
  if (!broker.look().is_there) {
    if (is_subscribed)
      throw Hopeless{"the stream " + options.broker.stream +
                     " is gone. `usher-nats rebuild` makes it again, with all events"};
    broker.make_stream();
  }
  broker.update_replicas();
  if (!is_subscribed) shop.subscribe();
}

// False: one of them is too large.
bool publish(Shop& shop, Broker& broker, const Json& events) {
  std::vector<Message> messages;
  Json leases = Json::array(), too_large = Json::array();
  for (const Json& event : events) {
    auto message = message_of(event);
    if (!broker.takes(message)) {
      say(message.id +
          " is larger than the broker takes (max_payload, max_msg_size): its order waits");
      too_large.push_back(event.at("lease"));
      continue;
    }
    messages.push_back(std::move(message));
    leases.push_back(event.at("lease"));
  }
  shop.refuse(too_large, too_large_pause_ms);
  std::vector<bool> stored;
  const auto acknowledge = [&] {
    Json done = Json::array(), not_done = Json::array();
    for (std::size_t i = 0; i < stored.size(); ++i)
      (stored[i] ? done : not_done).push_back(leases[i]);
    shop.acknowledge(done);
    shop.refuse(not_done, 0);
  };
  try {
    broker.publish(messages, stored);
  } catch (const Fault&) {
    acknowledge();
    throw;
  }
  acknowledge();
  return too_large.empty();
}

// Several members at a time: while one waits for the shop's disk another publishes. The shop gives
// no two events of one ticket at a time. Until there is nothing more, if that is wanted.
void carry(const Options& options) {
  std::atomic<bool> is_over{false}, are_all_taken{true};
  std::atomic<Steady::time_point> last_events{Steady::now()};
  const auto member = [&] {
    try {
      Shop shop{options.shop, options.subscription};
      Broker broker{options.broker};
      (void)broker.look();  // how much its stream takes
      while (!is_over) {
        const Json events = shop.next(batch, options.is_once ? once_wait_ms : shop_wait_ms);
        if (!events.empty()) last_events = Steady::now();
        // The shop gives nothing either while others hold events, such as a bridge that was killed.
        if (events.empty() && options.is_once) {
          if (!are_all_taken || is_idle(shop.look())) return;
          if (Steady::now() - last_events.load() > once_patience)
            throw Hopeless{
                "some events are not published: they were put off, or another holds them"};
        }
        if (!publish(shop, broker, events)) are_all_taken = false;
      }
    } catch (...) {
      is_over = true;
      throw;
    }
  };
  std::vector<std::future<void>> members(members_at_once);
  for (auto& each : members) each = std::async(std::launch::async, member);
  for (auto& each : members) each.get();
}

void run(const Options& options) {
  std::string last;
  for (;;) {
    try {
      Shop shop{options.shop, options.subscription};
      Broker broker{options.broker};
      prepare(shop, broker, options);
      if (!std::exchange(last, {}).empty()) say("reconnected");
      return carry(options);
    } catch (const Hopeless&) {
      throw;
    } catch (const std::exception& error) {
      if (last != error.what()) say(std::string{"trying again: "} + error.what());
      last = error.what();
    }
    std::this_thread::sleep_for(pause_after_fault);
  }
}

// ---- the other commands

void rebuild(const Options& options) {
  Shop shop{options.shop, options.subscription};
  Broker broker{options.broker};
  const auto stream = broker.look();
  if (stream.messages > 0)
    throw Hopeless{std::format("the stream {} has {} messages: delete it first",
                               options.broker.stream, stream.messages)};
  // In this order: whoever is stopped in between finds no stream, and has to do this again.
  shop.look().is_null() ? shop.subscribe() : shop.replay();
  if (!stream.is_there) broker.make_stream();
  say("the stream " + options.broker.stream + " exists: usher-nats publishes all events to it");
}

bool audit(const Options& options) {
  Shop bridge{options.shop, options.subscription};
  Shop reader{options.shop, options.subscription + "-audit"};
  Broker broker{options.broker};
  const auto found = usher::nats::audit(bridge, reader, broker);
  bool is_right = true;
  const auto tell = [&is_right](const std::vector<std::string>& ids, const std::string& what) {
    constexpr std::size_t shown_max = 10;
    if (ids.empty()) return;
    is_right = false;
    std::string text = std::format("{} {}:", ids.size(), what);
    for (std::size_t i = 0; i < std::min(ids.size(), shown_max); ++i) text += " " + ids[i];
    say(text + (ids.size() > shown_max ? " ..." : ""));
  };
  tell(found.missing, "are not in the stream");
  tell(found.different, "are not in the stream as they happened");
  tell(found.unknown, "are in the stream, and not in the shop");
  tell(found.out_of_order, "are out of order");
  say(std::format("{} events were compared{}", found.events,
                  is_right ? ": the stream has them all, in order" : ""));
  return is_right;
}

}  // namespace

int main(int argc, char** argv) {
  Options options;
  CLI::App app{"Publishes the events of a shop to NATS JetStream"};
  app.add_option("--shop", options.shop, "URL of the shop")->capture_default_str();
  app.add_option("--subscription", options.subscription, "Subscription that stores the position")
      ->capture_default_str();
  // Who has a name and a password in that address gives it where no list of processes shows it.
  app.add_option("--nats", options.broker.url, "NATS server URLs, separated by commas")
      ->capture_default_str()
      ->envname("NATS_URL");
  app.add_option("--credentials", options.broker.credentials, "A .creds file for the broker")
      ->envname("NATS_CREDENTIALS");
  app.add_option("--stream", options.broker.stream, "Stream name; created at the first start")
      ->capture_default_str();
  app.add_option("--prefix", options.broker.prefix, "PREFIX.ticket.created")->capture_default_str();
  app.add_option(
         "--replicas", options.broker.replicas,
         "Replicas of the stream; also changes an existing stream (default for a new one: 1)")
      ->check(CLI::Range(1, 5))
      ->envname("NATS_REPLICAS");
  app.add_flag("--once", options.is_once,
               "Exit when caught up; status 1 if events remain leased or delayed");
  app.require_subcommand(0, 1);
  app.fallthrough();
  const auto* audits = app.add_subcommand("audit", "Compare the stream with the shop's journal");
  const auto* rebuilds = app.add_subcommand(
      "rebuild", "Make a stream that was deleted again; all events are published to it");
  CLI11_PARSE(app, argc, argv);
  int status = 0;
  try {
    if (*audits)
      status = audit(options) ? 0 : 1;
    else if (*rebuilds)
      rebuild(options);
    else
      run(options);
  } catch (const std::exception& error) {
    say(std::string{"usher-nats: "} + error.what());
    status = 1;
  }
  // Without the wait, the library frees its lock at exit while its last thread may still take it.
  nats_CloseAndWait(close_wait_ms);
  return status;
}

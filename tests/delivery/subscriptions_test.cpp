// Durable subscriptions over a whole node: its actors, its journal, and a store in memory that
// outlives it.
#include <doctest/doctest.h>

#include <atomic>
#include <caf/send.hpp>
#include <functional>
#include <future>
#include <map>
#include <set>
#include <thread>

#include "actors/market/core/codec.hpp"
#include "actors/market/events/delivery/delivery_parts.hpp"
#include "actors/market/events/delivery/subscription_lists.hpp"
#include "actors/market/events/subscription_log.hpp"
#include "actors/market/events/subscriptions/event_id.hpp"
#include "actors/market/wiring/restored_shop.hpp"
#include "actors/runtime/messages.hpp"
#include "tests/support/other_shards.hpp"
#include "tests/support/test_node.hpp"

namespace subscriptions_test {

using namespace usher;
using namespace usher::testing;

namespace {

const UserId seller{"seller"};
const SubscriptionId id{"mailer", "new"};

SubscriptionDoor& door(TestNode& node) { return node.market().subscriptions; }
AskOptions soon(TestNode& node) { return {node.market().now() + patience_ms, {}}; }

TicketId offer(TestNode& node, const std::string& title = "a") {
  const auto ticket = node.market().ids.new_ticket_id();
  REQUIRE(node.ask(ticket, Ticket::Create{{seller, title, Money{100}}}));
  return ticket;
}

Subscription::Definition wanting(std::vector<std::string> subjects) {
  Subscription::Definition definition;
  definition.subjects = std::move(subjects);
  definition.ack_wait_ms = 300;
  return definition;
}

Answered<Seen<Subscription>> tell(TestNode& node, Subscription::Command command) {
  return node.wait(door(node).ask(id, std::move(command), soon(node)));
}
void subscribe(TestNode& node, Subscription::Definition definition,
               const std::string& from = "start") {
  const Places end = *node.wait(door(node).end_of_log());
  REQUIRE(tell(node, Subscription::Put{definition, {from, from == "now" ? end : Places{}}, end}));
}

Answered<Seen<Delivery>> ask(TestNode& node, Delivery::Command command) {
  return node.wait(door(node).ask(id, std::move(command), soon(node)));
}
std::vector<Lease> next(TestNode& node, std::size_t limit, DurationMs wait_ms = 10'000) {
  const auto answer = ask(node, Delivery::Next{limit, wait_ms, 64});
  REQUIRE(answer);
  return answer->state->leases;
}
std::size_t acknowledge(TestNode& node, const std::vector<Lease>& leases) {
  Delivery::Acknowledge done;
  for (const auto& lease : leases) done.leases.push_back(lease.id);
  const auto answer = ask(node, done);
  REQUIRE(answer);
  return leases.size() - answer->state->refused.size();
}
std::string stream(const Lease& lease) { return lease.event.record->stream; }

}  // namespace

TEST_CASE(
    "a service gets each event that it wants, from the start, until it says that it is done") {
  auto disk = std::make_shared<MemoryDisk>();
  std::set<std::string> offered;
  {
    TestNode node{{}, disk};
    for (int i = 0; i < 30; ++i) offered.insert(stream_of(offer(node)));
    subscribe(node, wanting({"ticket:created"}));
    std::set<std::string> seen;
    while (seen.size() < 20) {
      const auto leases = next(node, 7);
      for (const auto& lease : leases) CHECK(seen.insert(stream(lease)).second);
      CHECK(acknowledge(node, leases) == leases.size());
    }
    for (const auto& each : seen) offered.erase(each);
  }
  // What was acknowledged does not come again, all the rest does.
  TestNode node{{}, disk};
  while (!offered.empty()) {
    const auto leases = next(node, 100);
    REQUIRE_FALSE(leases.empty());
    for (const auto& lease : leases) CHECK(offered.erase(stream(lease)) == 1);
    acknowledge(node, leases);
  }
  CHECK(next(node, 1, 0).empty());
}

TEST_CASE("given an event that is to rest, when its node is started again, then it still does") {
  const auto disk = std::make_shared<MemoryDisk>();
  const auto clock = std::make_shared<ShiftedClock>();
  constexpr DurationMs pause = 3'600'000;
  {
    TestNode node{{}, disk, clock};
    offer(node);
    subscribe(node, wanting({"ticket:created"}));
    const auto leases = next(node, 1);
    REQUIRE(leases.size() == 1);
    REQUIRE(ask(node, Delivery::Refuse{{leases[0].id}, pause}));
  }
  {
    TestNode node{{}, disk, clock};
    CHECK(next(node, 1, 1'000).empty());
  }
  clock->advance_ms(pause);
  TestNode node{{}, disk, clock};
  const auto leases = next(node, 1);
  REQUIRE(leases.size() == 1);
  CHECK(leases[0].id.delivery == 2);
}

// It heard that there was nothing: the event had been read, but not yet noted as under way.
TEST_CASE("whoever does not wait gets what has happened before") {
  TestNode node;
  subscribe(node, wanting({"ticket:created"}));
  for (int i = 0; i < 50; ++i) {
    const auto ticket = offer(node);
    const auto leases = next(node, 10, 0);
    REQUIRE(leases.size() == 1);
    CHECK(stream(leases[0]) == stream_of(ticket));
    acknowledge(node, leases);
  }
}

TEST_CASE("events of one ticket come one after the other, those of others beside them") {
  TestNode node;
  subscribe(node, wanting({"ticket:*"}));
  const auto first = offer(node), second = offer(node);
  for (int i = 0; i < 5; ++i) REQUIRE(node.ask(first, Ticket::Edit{seller, "b", Money{100 + i}}));
  std::map<std::string, Version> versions;
  for (int events = 0; events < 7;) {
    const auto leases = next(node, 10);
    REQUIRE_FALSE(leases.empty());
    std::set<std::string> at_once;
    for (const auto& lease : leases) {
      CHECK(at_once.insert(stream(lease)).second);
      CHECK(lease.event.record->version == ++versions[stream(lease)]);
      ++events;
    }
    acknowledge(node, leases);
  }
  CHECK(versions[stream_of(first)] == 6);
  CHECK(versions[stream_of(second)] == 1);
}

TEST_CASE("who reads a stream has no more events at a time than wanted") {
  TestNode node;
  auto definition = wanting({"ticket:created"});
  definition.ack_wait_ms = 600'000;
  subscribe(node, definition);
  for (int i = 0; i < 5; ++i) offer(node);
  std::vector<Lease> leases;
  while (leases.size() < 2)
    for (auto& lease : next(node, 2 - leases.size())) leases.push_back(std::move(lease));
  const Delivery::Next more{2, 0, 64, {leases[0].id, leases[1].id}};
  const auto none = ask(node, more);
  REQUIRE(none);
  CHECK(none->state->leases.empty());
  REQUIRE(acknowledge(node, {leases[0]}) == 1);
  const auto one = ask(node, more);
  REQUIRE(one);
  CHECK(one->state->leases.size() == 1);
  CHECK(one->state->refused == std::vector<std::size_t>{0});
}

// It came alone, and all others right behind it: whoever fell over it took them along each time,
// until all were dead letters.
TEST_CASE("what has failed once is alone with its member, also in a stream") {
  TestNode node;
  auto definition = wanting({"ticket:created"});
  definition.ack_wait_ms = 600'000;
  subscribe(node, definition);
  offer(node);
  offer(node);
  const auto one = next(node, 1), other = next(node, 1);
  REQUIRE((one.size() == 1 && other.size() == 1));
  REQUIRE(ask(node, Delivery::Refuse{{one[0].id, other[0].id}, 0}));
  const auto first = next(node, 2);
  REQUIRE(first.size() == 1);
  const auto more = [&](const Lease& given) {
    const auto answer = ask(node, Delivery::Next{2, 0, 64, {given.id}});
    REQUIRE(answer);
    return answer->state->leases;
  };
  CHECK(more(first[0]).empty());
  offer(node);
  CHECK(more(first[0]).empty());

  REQUIRE(acknowledge(node, first) == 1);
  const auto second = more(first[0]);
  REQUIRE(second.size() == 1);
  CHECK(second[0].id.delivery == 2);
  const auto fresh = next(node, 1);
  REQUIRE(fresh.size() == 1);
  CHECK(fresh[0].id.delivery == 1);
  REQUIRE(ask(node, Delivery::Refuse{{second[0].id}, 0}));
  CHECK(more(fresh[0]).empty());
  REQUIRE(acknowledge(node, fresh) == 1);
  CHECK(more(fresh[0]).size() == 1);
}

TEST_CASE("a member that waits gets the event as it happens") {
  TestNode node;
  offer(node);
  subscribe(node, wanting({"ticket:created"}), "now");
  std::vector<Lease> leases;
  std::thread member{[&] { leases = next(node, 1); }};
  REQUIRE(node.eventually([&] { return node.gauges().asks_in_flight.load() > 0; }));
  const auto ticket = offer(node);
  member.join();
  REQUIRE(leases.size() == 1);
  CHECK(stream(leases[0]) == stream_of(ticket));
}

TEST_CASE("what a member does not acknowledge goes to another, and at last is a dead letter") {
  TestNode node;
  auto definition = wanting({"ticket:created"});
  definition.deliveries_max = 2;
  subscribe(node, definition);
  offer(node);
  const auto first = next(node, 1);
  REQUIRE(first.size() == 1);
  const auto second = next(node, 1);
  REQUIRE(second.size() == 1);
  CHECK(second[0].id.delivery == 2);
  CHECK(acknowledge(node, first) == 0);
  CHECK(delivery_parts(node.runtime()).handed_out_again.load() == 1);
  std::vector<DeadLetter> letters;
  CHECK(node.eventually([&] {
    const auto read = node.wait(door(node).letters(id));
    REQUIRE(read);
    letters = *read;
    return !letters.empty();
  }));
  REQUIRE(letters.size() == 1);
  CHECK(std::holds_alternative<Happened<Ticket>>(letters[0].entry.what));
  CHECK(acknowledge(node, second) == 0);
  const auto letter = letters[0].letter;
  REQUIRE(tell(node, Subscription::Settle{letter.shard, letter.place}));
  CHECK(next(node, 1, 0).empty());
}

TEST_CASE("after one expired lease an event reaches the live member, past twelve silent ones") {
  constexpr int silent_members = 12;
  int silent_after = 0;
  bool are_silent_streams = false, is_live_stream = false;
  SUBCASE("the live poll is the newest") {}
  SUBCASE("the live poll is in the middle") { silent_after = 5; }
  SUBCASE("the silent members are streams") { are_silent_streams = true; }
  SUBCASE("the live member is a stream") { is_live_stream = true, silent_after = 5; }
  SUBCASE("all are streams") { is_live_stream = are_silent_streams = true; }
  SUBCASE("the live stream is among newer silent ones") {
    is_live_stream = are_silent_streams = true;
    silent_after = 5;
  }

  std::atomic<std::uint64_t> delivery{0};
  std::function<void()> poll;
  TestNode node;
  subscribe(node, wanting({"ticket:created"}));
  CHECK(next(node, 1, 0).empty());
  const auto request = [&](bool is_stream) {
    return Delivery::Next{1, patience_ms, 64, {}, is_stream ? node.market().now() : 0};
  };
  const auto add_silent = [&](int count) {
    for (int i = 0; i < count; ++i)
      door(node)
          .ask(id, request(are_silent_streams), soon(node))
          .start([](const Answered<Seen<Delivery>>&) {});
  };
  poll = [&] {
    door(node)
        .ask(id, request(is_live_stream), soon(node))
        .start([&](const Answered<Seen<Delivery>>& answer) {
          if (!answer) return;
          if (answer->state->leases.empty()) return poll();
          delivery = answer->state->leases[0].id.delivery;
        });
  };
  add_silent(silent_members - silent_after);
  poll();
  add_silent(silent_after);
  offer(node);
  REQUIRE(node.eventually([&] { return delivery != 0; }));
  CHECK(delivery == 2);
}

TEST_CASE("an expiry is two events, one after the other") {
  TestNode node;
  subscribe(node, wanting({"expiration:complete", "order:cancelled"}));
  const auto ticket = offer(node);
  const auto order = node.market().ids.new_order_id(ticket.slot());
  REQUIRE(node.ask(ticket, Ticket::Reserve{order, {"bob"}, 50}));
  for (const Place part : {0, 1}) {
    const auto leases = next(node, 10);
    REQUIRE(leases.size() == 1);
    CHECK(stream(leases[0]) == stream_of(order));
    CHECK(leases[0].event.place % 2 == part);
    acknowledge(node, leases);
  }
}

TEST_CASE("a replay begins again, a deleted subscription has nothing") {
  TestNode node;
  subscribe(node, wanting({"ticket:created"}));
  const auto ticket = offer(node);
  acknowledge(node, next(node, 1));
  REQUIRE(tell(node, Subscription::Replay{{"start", {}}}));
  const auto again = next(node, 1);
  REQUIRE(again.size() == 1);
  CHECK(stream(again[0]) == stream_of(ticket));
  REQUIRE(tell(node, Subscription::Delete{}));
  CHECK(rejection_of(ask(node, Delivery::Next{1, 0, 64})) == Rejection::not_found);
  CHECK(rejection_of(ask(node, Delivery::Acknowledge{{again[0].id}})) == Rejection::not_found);
  subscribe(node, wanting({"ticket:created"}));
  CHECK(acknowledge(node, again) == 0);
  CHECK(next(node, 1).size() == 1);
}

// It was told that there is no such subscription.
TEST_CASE("a member that waits while all begins again has nothing, and may ask again") {
  TestNode node;
  subscribe(node, wanting({"order:created"}));
  auto waiting =
      std::async(std::launch::async, [&] { return ask(node, Delivery::Next{1, 20'000, 64}); });
  CHECK(node.eventually([&] { return !ask(node, Delivery::Next{1, 0, /*members_max=*/1}); }));
  REQUIRE(tell(node, Subscription::Replay{{"start", {}}}));
  const auto answer = waiting.get();
  REQUIRE(answer);
  CHECK(answer->state->leases.empty());
}

// Members that had hung up kept all others out for as long as they had wanted to wait.
TEST_CASE("a member that has waited for some seconds makes room for a new one") {
  TestNode node;
  subscribe(node, wanting({"order:created"}));
  auto waiting =
      std::async(std::launch::async, [&] { return ask(node, Delivery::Next{1, 600'000, 64}); });
  const auto is_heard = [&] { return ask(node, Delivery::Next{1, 0, 1}).has_value(); };
  CHECK(node.eventually([&] { return !is_heard(); }));
  CHECK(node.eventually(is_heard));
  const auto answer = waiting.get();
  REQUIRE_FALSE(answer);
  CHECK(std::get<Failure>(answer.error().why) == Failure::overloaded);
}

// What happened right behind the answer was judged by the former subjects, and passed over for
// good.
TEST_CASE("whoever is answered that a subscription wants more gets all that happens from then on") {
  TestNode node;
  for (std::size_t round = 0; round < Subscription::changes_max / 2; ++round) {
    CAPTURE(round);
    subscribe(node, wanting({"order:*"}));
    auto waiting = std::async(std::launch::async, [&] { return next(node, 1); });
    CHECK(node.eventually([&] { return node.gauges().asks_in_flight.load() > 0; }));
    const Places end = *node.wait(door(node).end_of_log());
    const auto ticket = node.market().ids.new_ticket_id();
    const auto offered = node.wait(from_callback<Seen<Ticket>>([&](auto done) {
      const auto offer_at_once = [&, done](const Answered<Seen<Subscription>>& changed) {
        CHECK(changed);
        node.ask_task(ticket, Ticket::Create{{seller, "a", Money{100}}}).start(done);
      };
      door(node)
          .ask(id, Subscription::Put{wanting({"ticket:created"}), {"start", {}}, end}, soon(node))
          .start(offer_at_once);
    }));
    CHECK(offered);
    const auto leases = waiting.get();
    REQUIRE(leases.size() == 1);
    CHECK(stream(leases[0]) == stream_of(ticket));
    CHECK(acknowledge(node, leases) == 1);
  }
}

TEST_CASE("only so many members wait at a time") {
  TestNode node;
  subscribe(node, wanting({"ticket:created"}));
  std::thread member{[&] { CHECK(next(node, 1).size() == 1); }};
  CHECK(node.eventually([&] {
    const auto refused = ask(node, Delivery::Next{1, 0, 1});
    return !refused && refused.error().why == decltype(refused.error().why){Failure::overloaded};
  }));
  offer(node);  // which it waits for
  member.join();
}

TEST_CASE("a subscription begins behind any event of the feed") {
  TestNode node;
  std::vector<TicketId> tickets;
  for (int i = 0; i < 40; ++i) tickets.push_back(offer(node));
  const auto feed = node.journal().read_feed(0, 100);
  REQUIRE(feed);
  for (const std::size_t seq : {0, 1, 17, 40}) {
    CAPTURE(seq);
    const auto start = start_at(node.journal(), {.from = "", .after = seq, .mark = {}});
    REQUIRE(start);
    std::set<FeedSeq> behind;
    for (const auto& fed : *feed) {
      const Place place = 2 * fed.record.offset;
      if (start->places.empty() || place >= start->places[fed.record.shard]) behind.insert(fed.seq);
    }
    CHECK(behind.size() == 40 - seq);
    if (!behind.empty()) CHECK(*behind.begin() == seq + 1);
  }
  const auto gone = start_at(node.journal(), {.from = "", .after = 41, .mark = {}});
  CHECK(rejection_of(gone) == Rejection::not_found);
  const auto other = start_at(node.journal(), {.from = "", .after = 17, .mark = 1});
  CHECK(rejection_of(other) == Rejection::not_found);
}

// Whoever leads the subscription since a moment may lack what the one before it had looked at.
TEST_CASE("given a mark of another node, then what comes next is not known before it is here") {
  TestNode node;
  const auto ticket = offer(node);
  const auto shard = node.runtime().shards.shard_of(ticket.slot());
  const Place end = 2 * node.journal().shard_end(shard);
  Subscription::State all;
  all.definition = wanting({"*"});
  Dispatcher::Question question{stream_of(ticket), shard, 1, end - 2, end};
  const auto nothing = find_next(node.journal(), all, question);
  REQUIRE(nothing.has_value());
  CHECK_FALSE(nothing->has_value());
  question.below = end + 2;
  CHECK_FALSE(find_next(node.journal(), all, question).has_value());
  REQUIRE(node.ask(ticket, Ticket::Edit{seller, "b", Money{1}}));
  const auto next = find_next(node.journal(), all, question);
  REQUIRE((next.has_value() && next->has_value()));
  CHECK((*next)->place == end);
}

// It was answered with yes, and nothing was sent.
TEST_CASE(
    "given a dead letter that the node lacks yet, then it can't be sent again before it is there") {
  TestNode node;
  subscribe(node, wanting({"order:created"}));
  constexpr ShardNumber shard = 0;
  const Place place = 2 * node.journal().shard_end(shard);
  REQUIRE(tell(node, Subscription::Bury{1, {shard, place, 10, 0}}));
  const auto send_again = [&] { return ask(node, Delivery::SendAgain{shard, place}); };
  const auto too_early = send_again();
  REQUIRE_FALSE(too_early);
  CHECK(too_early.error().why == decltype(too_early.error().why){Failure::unavailable});
  const auto ticket = TicketId::mint(node.market().now(), /*slot=*/0, 1);
  REQUIRE(node.ask(ticket, Ticket::Create{{seller, "a", Money{100}}}));
  CHECK(send_again());
  const auto leases = next(node, 1);
  REQUIRE(leases.size() == 1);
  CHECK(stream(leases[0]) == stream_of(ticket));
  CHECK(acknowledge(node, leases) == 1);
  CHECK(node.eventually([&] { return rejection_of(send_again()) == Rejection::not_found; }));
}

TEST_CASE("given a dead letter is to be sent again, when its node is started again, then it is") {
  const auto disk = std::make_shared<MemoryDisk>();
  std::string letter;
  {
    TestNode node{{}, disk};
    letter = stream_of(offer(node));
    auto once = wanting({"ticket:created"});
    once.deliveries_max = 1;
    subscribe(node, once);
    const auto leases = next(node, 1);
    REQUIRE(leases.size() == 1);
    REQUIRE(ask(node, Delivery::Refuse{{leases[0].id}, 0}));
    const Delivery::SendAgain send_again{leases[0].id.shard, leases[0].id.place};
    REQUIRE(node.eventually([&] { return ask(node, send_again).has_value(); }));
  }
  TestNode node{{}, disk};
  const auto leases = next(node, 1);
  REQUIRE(leases.size() == 1);
  CHECK(stream(leases[0]) == letter);
  CHECK(acknowledge(node, leases) == 1);
}

// Else what had happened there would be judged by the new subjects.
TEST_CASE("given other nodes have more of the log, then new subjects hold from its end there on") {
  TestNode node;
  std::optional<TicketId> elsewhere;
  const_cast<Runtime&>(node.runtime()).fence = [&](auto done) {
    if (!elsewhere) elsewhere = offer(node);
    done(true);
  };
  const auto end = node.wait(door(node).end_of_log());
  REQUIRE((end.has_value() && elsewhere.has_value()));
  CHECK(end->at(node.runtime().shards.shard_of(elsewhere->slot())) == 2);
}

TEST_CASE("how far a subscription got is seen, and no record is written for it") {
  TestNode node;
  for (int i = 0; i < 10; ++i) offer(node);
  subscribe(node, wanting({"*"}));
  const auto records = node.journal().feed_end();
  const auto row = [&] {
    const auto rows = list_subscriptions(node.journal(), "mailer");
    REQUIRE(rows);
    REQUIRE(rows->size() == 1);
    return rows->front();
  };
  CHECK(row().behind == 11);  // and its own making
  const auto leases = next(node, 4);
  // And as many for when the member comes back.
  CHECK(node.eventually([&] { return row().unsettled == 8; }));
  acknowledge(node, leases);
  CHECK(node.eventually([&] { return row().unsettled == 4; }));
  CHECK(row().behind <= 3);
  for (std::size_t left = 6; left > 0;) left -= acknowledge(node, next(node, 4));
  CHECK(node.eventually([&] { return row().unsettled == 0; }));
  CHECK(node.journal().feed_end() == records);
  CHECK(list_subscriptions(node.journal(), "other")->empty());
}

// A ticket, and behind it what only a newer program reads: the subscription stays before that.
static void check_waits_before(NewRecord of_tomorrow) {
  TestNode node;
  const auto ticket = offer(node);
  const auto feed = node.journal().read_feed(0, 1);
  REQUIRE(feed);
  const Record& made = feed->front().record;
  Append newer;
  newer.shard = made.shard;
  newer.epoch = made.epoch;
  newer.streams.push_back({made.stream, made.version, {std::move(of_tomorrow)}});
  caf::anon_send(node.runtime().journal_actor, AppendRequest{std::move(newer)});
  REQUIRE(node.eventually([&] { return node.journal().feed_end() == 2; }));
  subscribe(node, wanting({"ticket:*"}));
  const auto leases = next(node, 10);
  REQUIRE(leases.size() == 1);
  CHECK(stream(leases[0]) == stream_of(ticket));
  CHECK(acknowledge(node, leases) == 1);
  CHECK(next(node, 10, 0).empty());
  const auto rows = list_subscriptions(node.journal(), "mailer");
  REQUIRE(rows);
  CHECK(rows->front().behind > 0);
}

// While a cluster was upgraded, an old node that handed out what a new one had written ended
// itself.
TEST_CASE("an event in a form that is not known here waits for a program that knows it") {
  check_waits_before({static_cast<std::uint16_t>(RecordType::ticket_edited), 999, "?"});
}

// It has a subject there, perhaps one that is wanted. It was passed over, for good.
TEST_CASE("nor is an event passed over whose type is not known here") {
  constexpr std::uint16_t type_of_tomorrow = 9;
  check_waits_before({type_of_tomorrow, 1, "?"});
}

// What was lost and what happened instead had one id, so a service took the second for a repeat;
// and whoever still worked on the first acknowledged the second.
TEST_CASE("after a backup was restored nothing has the name of what was lost") {
  const auto disk = std::make_shared<MemoryDisk>();
  TicketId ticket;
  {
    TestNode node{{}, disk};
    subscribe(node, wanting({"ticket:*"}));
    ticket = offer(node);
  }
  const auto backup = disk->copy();
  {
    MemoryStore store{backup};
    REQUIRE(begin_restored_shop(store));
  }
  struct Had {
    std::string creation, edit;  // ids
    std::vector<Lease> held;     // of the edit
  };
  const auto goes_on = [&](TestNode& node, const std::string& title) {
    REQUIRE(node.ask(ticket, Ticket::Edit{seller, title, Money{100}}));
    const auto id_of = [&](const std::vector<Lease>& leases) {
      REQUIRE(leases.size() == 1);
      return event_id(node.journal().shard_count(), leases[0].event);
    };
    const auto first = next(node, 10);
    Had had{id_of(first), {}, {}};
    CHECK(acknowledge(node, first) == 1);
    had.held = next(node, 10);
    had.edit = id_of(had.held);
    return had;
  };
  TestNode former{{}, disk}, restored{{}, backup};
  restored.clock().advance_ms(1'000);  // nobody restores a backup within a millisecond
  const auto lost = goes_on(former, "lost"), instead = goes_on(restored, "instead");
  CHECK(lost.creation == instead.creation);  // a service that has had it knows it again
  CHECK(instead.edit.starts_with(lost.edit + "-"));
  CHECK(acknowledge(restored, lost.held) == 0);
  CHECK(acknowledge(restored, instead.held) == 1);
}

// A node of a cluster had heard how far the subscription was before it had the events, and never
// got these. Whatever stood in their place later was passed over, and nobody knew.
TEST_CASE(
    "given a backup that lacks what a subscription has seen, then it sees what comes instead") {
  const auto disk = std::make_shared<MemoryDisk>();
  {
    TestNode node{{}, disk};
    subscribe(node, wanting({"ticket:created"}));
    offer(node);
    CHECK(acknowledge(node, next(node, 1)) == 1);
    REQUIRE(tell(node, Subscription::Bury{1, {.shard = 0, .place = 2 * 20}}));
  }
  constexpr Place lost = 2 * 5;
  {
    MemoryStore store{disk};
    const auto journal = open_journal_of<TicketShop>(store);
    REQUIRE(journal.has_value());
    auto position = read_position(**journal, id);
    REQUIRE((position.has_value() && position->has_value()));
    for (ShardNumber shard = 0; shard < (*journal)->shard_count(); ++shard) {
      (*position)->marks[shard] = 2 * (*journal)->shard_end(shard) + lost;
      (*position)->unsettled.push_back({shard, 2 * (*journal)->shard_end(shard)});
    }
    WriteBatch batch;
    put_position(batch, id, **position, (*journal)->shard_count());
    REQUIRE(store.write(batch));
  }
  const auto restore = [&] {
    MemoryStore store{disk};
    REQUIRE(begin_restored_shop(store));
  };
  auto served = disk;
  SUBCASE("when it is restored") { restore(); }
  SUBCASE("when it is rebuilt in other shards") { served = in_shards(in_shards(disk, 3), 8); }
  SUBCASE("when both is done") { restore(), served = in_shards(in_shards(disk, 3), 8); }
  TestNode node{{}, served};
  CHECK(list_subscriptions(node.journal(), {}).value().at(0).state.letters.empty());
  std::set<std::string> offered;
  for (int i = 0; i < 40; ++i) offered.insert(stream_of(offer(node)));
  while (!offered.empty()) {
    const auto leases = next(node, 100);
    REQUIRE_FALSE(leases.empty());
    for (const auto& lease : leases) CHECK(offered.erase(stream(lease)) == 1);
    acknowledge(node, leases);
  }
}

TEST_CASE("in other shards a subscription goes on where it was, and has its dead letters") {
  auto disk = std::make_shared<MemoryDisk>();
  std::set<std::string> open;
  std::string dead;
  std::vector<Lease> held;
  const auto letters_of = [](TestNode& node) {
    const auto letters = node.wait(door(node).letters(id));
    REQUIRE(letters);
    return *letters;
  };
  {
    TestNode node{{}, disk};
    auto definition = wanting({"ticket:created"});
    definition.deliveries_max = 2;
    definition.ack_wait_ms = 3'000;
    subscribe(node, definition);
    dead = stream_of(offer(node));
    for (int i = 0; i < 2; ++i) REQUIRE(ask(node, Delivery::Refuse{{next(node, 1).at(0).id}, 0}));
    REQUIRE(node.eventually([&] { return letters_of(node).size() == 1; }));
    for (int i = 0; i < 40; ++i) open.insert(stream_of(offer(node)));
    while (held.size() < open.size())
      for (auto& lease : next(node, 100)) held.push_back(std::move(lease));
    for (; held.size() > 5; held.pop_back()) {
      CHECK(acknowledge(node, {held.back()}) == 1);
      open.erase(stream(held.back()));
    }
  }
  TestNode node{{}, in_shards(in_shards(disk, 3), 8)};
  // Names of places that are others now.
  CHECK(acknowledge(node, held) == 0);
  while (!open.empty()) {
    const auto leases = next(node, 100);
    REQUIRE_FALSE(leases.empty());
    for (const auto& lease : leases) CHECK(open.erase(stream(lease)) == 1);
    CHECK(acknowledge(node, leases) == leases.size());
  }
  CHECK(next(node, 1, 0).empty());
  const auto letters = letters_of(node);
  REQUIRE(letters.size() == 1);
  const auto* created = std::get_if<Happened<Ticket>>(&letters[0].entry.what);
  REQUIRE(created);
  CHECK(stream_of(created->id) == dead);
  CHECK(tell(node, Subscription::Settle{letters[0].letter.shard, letters[0].letter.place}));
}

}  // namespace subscriptions_test

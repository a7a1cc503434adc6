// What a subscription is, and what it refuses (actors/market/domain/events/subscription.hpp).
#include "actors/market/domain/events/subscription.hpp"

#include "actors/market/domain/events/subject.hpp"
#include "tests/support/aggregate_spec.hpp"

namespace subscription_test {

using namespace usher;
using namespace usher::test;

namespace {

constexpr TimeMs now = 1'000;
const Subscription::Start from_start{"start", {}};
const Places end{40, 60};

Subscription::Definition wanting(std::vector<std::string> subjects) {
  Subscription::Definition definition;
  definition.subjects = std::move(subjects);
  return definition;
}
const auto tickets = wanting({"ticket:*"});
const auto orders = wanting({"order:created"});

const std::vector<Subscription::Effect> told{Subscription::TellDelivery{}};
const auto made = given<Subscription>({Subscription::Made{tickets, from_start, now}});
const Subscription::Letter letter{1, 8, 10, now};
const auto with_letter = made.and_then({Subscription::Buried{letter}});

}  // namespace

TEST_CASE("a pattern takes a subject, all of one kind, or everything") {
  CHECK(covers("ticket:created", "ticket:created"));
  CHECK_FALSE(covers("ticket:created", "ticket:updated"));
  CHECK(covers("ticket:*", "ticket:updated"));
  CHECK_FALSE(covers("ticket:*", "order:created"));
  CHECK(covers("*", "order:created"));
  CHECK(covers("ticket:*", "ticket:*"));
  CHECK_FALSE(covers("ticket:*", "*"));
  for (const std::string right : {"*", "ticket:*", "expiration:complete"}) CHECK(is_pattern(right));
  for (const std::string wrong : {"", "ticket", "ticket:", "tickets:*", ":*", "ticket:creat*"})
    CHECK_FALSE(is_pattern(wrong));
}

TEST_CASE("a subscription that is put again as it is stays so") {
  given_nothing<Subscription>()
      .when(Subscription::Put{tickets, from_start, end}, now)
      .then({Subscription::Made{tickets, from_start, now}})
      .then_effects(told)
      .then_reminders({});
  made.when(Subscription::Put{tickets, from_start, end}, now).then_nothing();
  CHECK(made.state().generation == 1);
}

TEST_CASE("one that began elsewhere is not there") {
  made.when(Subscription::Put{tickets, {"now", end}, end}, now)
      .then_rejected(Rejection::already_exists);
}

// Each copy of a service says when it starts where its subscription began, and knows of no replay.
TEST_CASE("one that was replayed is still there for whoever puts it as ever") {
  const auto replayed = made.and_then({Subscription::Replayed{{"now", end}, now}});
  replayed.when(Subscription::Put{tickets, from_start, end}, now).then_nothing();
  replayed.when(Subscription::Put{tickets, {"now", end}, end}, now).then_nothing();
}

TEST_CASE("the same subjects in another order are no change") {
  const auto both = given<Subscription>(
      {Subscription::Made{wanting({"order:created", "ticket:*"}), from_start, now}});
  for (const auto& subjects : {std::vector<std::string>{"ticket:*", "order:created"},
                               {"ticket:*", "order:created", "ticket:*"}})
    both.when(Subscription::Put{wanting(subjects), from_start, end}, now).then_nothing();
}

TEST_CASE("new subjects hold from the end of the log on, before it those of then") {
  made.when(Subscription::Put{orders, from_start, end}, now)
      .then({Subscription::Changed{orders, end}});
  const auto changed = made.and_then({Subscription::Changed{orders, end}}).state();
  CHECK(changed.wants("ticket:created", 0, 39));
  CHECK_FALSE(changed.wants("order:created", 0, 39));
  CHECK(changed.wants("order:created", 0, 40));
  CHECK_FALSE(changed.wants("ticket:created", 0, 40));
  CHECK(changed.wants("ticket:created", 1, 59));
  auto often = made;
  for (std::size_t i = 0; i < Subscription::changes_max; ++i)
    often = often.and_then({Subscription::Changed{i % 2 == 0 ? orders : tickets, end}});
  often.when(Subscription::Put{orders, from_start, end}, now)
      .then_rejected(Rejection::already_exists);
}

TEST_CASE("what is deleted is not there, and made again it is another generation") {
  const auto deleted = made.and_then({Subscription::Deleted{now}});
  for (const Subscription::Command& command :
       {Subscription::Command{Subscription::Delete{}},
        Subscription::Command{Subscription::Replay{}},
        Subscription::Command{Subscription::Bury{1, letter}}})
    deleted.when(command, now).then_rejected(Rejection::not_found);
  const auto again = deleted.and_then({Subscription::Made{orders, {"now", end}, now}});
  CHECK(again.state().generation == 2);
  CHECK_FALSE(again.state().is_deleted);
}

TEST_CASE("a replay is a new generation, without the letters of the old one") {
  with_letter.when(Subscription::Replay{{"now", end}}, now)
      .then({Subscription::Replayed{{"now", end}, now}});
  const auto replayed = with_letter.and_then({Subscription::Replayed{{"now", end}, now}});
  CHECK(replayed.state().generation == 2);
  CHECK(replayed.state().letters.empty());
  replayed.when(Subscription::Bury{1, letter}, now).then_rejected(Rejection::not_found);
}

TEST_CASE("an event becomes a dead letter once, and is one until it is settled") {
  made.when(Subscription::Bury{1, letter}, now).then({Subscription::Buried{letter}});
  with_letter.when(Subscription::Bury{1, letter}, now).then_nothing();
  with_letter.when(Subscription::Settle{1, 8}, now).then({Subscription::Settled{1, 8}});
  with_letter.when(Subscription::Settle{1, 10}, now).then_rejected(Rejection::not_found);
  CHECK(with_letter.and_then({Subscription::Settled{1, 8}}).state().letters.empty());
}

TEST_CASE("there are only so many dead letters") {
  std::vector<Subscription::Event> letters;
  for (std::size_t i = 0; i < Subscription::letters_max; ++i)
    letters.push_back(Subscription::Buried{{0, 2 * i, 10, now}});
  made.and_then(letters)
      .when(Subscription::Bury{1, letter}, now)
      .then_rejected(Rejection::already_exists);
}

TEST_CASE("a webhook signs with its new secret, and with the former one for a while") {
  const auto rotated = made.and_then({Subscription::Rotated{"a", 0}});
  rotated.when(Subscription::Rotate{"b", 500}, now).then({Subscription::Rotated{"b", now + 500}});
  const auto again = rotated.and_then({Subscription::Rotated{"b", now + 500}}).state();
  CHECK(again.secret == "b");
  CHECK(again.former_secret == "a");
  CHECK(again.former_until == now + 500);
}

// The answer that told "b" was lost, so its owner asked again: "a" was in use, and was dropped.
TEST_CASE("a secret holds for its while, however often it is replaced meanwhile") {
  using Secrets = std::vector<std::string>;
  auto webhook = made.and_then({Subscription::Rotated{"a", 0}});
  const auto rotate = [&](const std::string& secret, DurationMs overlap_ms, TimeMs at) {
    const auto state = webhook.state();
    const auto decided = Subscription::decide(&state, Subscription::Rotate{secret, overlap_ms}, at);
    if (decided) webhook = webhook.and_then(decided->events);
    return decided.has_value();
  };
  CHECK(rotate("b", 500, 1'000));
  CHECK(rotate("c", 500, 1'200));
  CHECK(webhook.state().secrets_at(1'400) == Secrets{"c", "b", "a"});
  CHECK(webhook.state().secrets_at(1'500) == Secrets{"c", "b"});
  CHECK(rotate("d", 500, 1'600));
  CHECK(webhook.state().secrets_at(1'650) == Secrets{"d", "c", "b"});
  CHECK(webhook.state().secrets_at(1'700) == Secrets{"d", "c"});
  CHECK(rotate("e", 0, 1'650));  // one of them has leaked
  CHECK(webhook.state().secrets_at(1'650) == Secrets{"e"});
  for (std::size_t i = 1; i < Subscription::secrets_max; ++i) CHECK(rotate("f", 500, 1'700));
  CHECK(webhook.state().secrets_at(1'700).size() == Subscription::secrets_max);
  CHECK_FALSE(rotate("g", 500, 1'700));
  CHECK(rotate("g", 0, 1'700));
}

TEST_CASE("a webhook that wants no more is sent nothing until it is put again") {
  made.when(Subscription::Stop{1, "410"}, now).then({Subscription::Stopped{"410", now}});
  const auto stopped = made.and_then({Subscription::Stopped{"410", now}});
  stopped.when(Subscription::Stop{1, "again"}, now).then_nothing();
  stopped.when(Subscription::Stop{2, "early"}, now).then_rejected(Rejection::not_found);
  stopped.when(Subscription::Put{tickets, from_start, end}, now)
      .then({Subscription::Changed{tickets, end}});
  CHECK(stopped.and_then({Subscription::Changed{tickets, end}}).state().stopped.empty());
}

}  // namespace subscription_test

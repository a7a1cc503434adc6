// 600 guesses a minute were let through for one address, and any number for one account.
#include "http/accounts/sign_in_guard.hpp"

#include <doctest/doctest.h>

#include "tests/support/api_client.hpp"

namespace sign_in_guard_test {

using namespace usher;
using namespace usher::http;
using namespace usher::test;

namespace {

constexpr SignInPauses pauses{.failures_free = 3, .address_failures_free = 6};
const std::string here = "192.0.2.1", there = "198.51.100.2";

// Fails as often as it is let; gives the number of times.
int guess(SignInGuard& guard, const std::string& account, const std::string& client, TimeMs now,
          int times) {
  int let = 0;
  for (int i = 0; i < times; ++i) {
    if (guard.pause(account, client, now)) continue;
    guard.failed(account, client, now);
    ++let;
  }
  return let;
}

}  // namespace

TEST_CASE("an account that is guessed at is paused, from wherever, longer each time") {
  SignInGuard guard{pauses};
  CHECK(guess(guard, "ada", "10.0.0.1", 0, 2) == 2);
  CHECK(guess(guard, "ada", "10.0.0.2", 0, 5) == 1);  // the third one was the last without a pause
  CHECK(guard.pause("ada", "10.0.0.3", 0) == 1);
  CHECK(guess(guard, "bob", "10.0.0.3", 0, 1) == 1);
  TimeMs now = 0;
  for (const TimeMs pause : {1'000, 2'000, 4'000, 8'000}) {
    CAPTURE(pause);
    CHECK(guard.pause("ada", "10.0.0.4", now + pause - 1) == 1);
    CHECK(guess(guard, "ada", "10.0.0.4", now + pause, 1) == 1);
    now += pause;
  }
}

TEST_CASE("an address that guesses at many accounts is paused") {
  SignInGuard guard{pauses};
  int let = 0;
  for (int i = 0; i < 20; ++i) let += guess(guard, "victim" + std::to_string(i), here, 0, 1);
  CHECK(let == 6);
  CHECK(guess(guard, "victim", there, 0, 1) == 1);
  // An IPv6 client has a whole /48.
  let = 0;
  for (int i = 0; i < 20; ++i)
    let += guess(guard, "other" + std::to_string(i), "2001:db8::" + std::to_string(i), 0, 1);
  CHECK(let == 6);
}

TEST_CASE("a pause has a longest length, and failures are forgotten after a time") {
  SignInGuard guard{pauses};
  TimeMs now = 0;
  for (int i = 0; i < 30; ++i) {
    const auto from = "10.1.0." + std::to_string(i);
    while (guard.pause("ada", from, now)) now += 1'000;
    guard.failed("ada", from, now);
  }
  const TimeMs last = now;
  while (guard.pause("ada", "10.2.0.1", now)) now += 1'000;
  CHECK(now - last == pauses.pause_ms_max);
  now += pauses.forgotten_after_ms + 1;
  CHECK(guess(guard, "ada", "10.3.0.1", now, 10) == 3);
}

TEST_CASE("where somebody has signed in before he is never paused, whoever guesses elsewhere") {
  SignInGuard guard{pauses};
  REQUIRE_FALSE(guard.pause("ada", here, 0));
  guard.succeeded("ada", here);
  CHECK(guess(guard, "ada", there, 0, 10) == 3);
  CHECK(guess(guard, "ada", here, 0, 10) == 10);
  guard.succeeded("ada", here);
  CHECK(guard.pause("ada", there, 0) == 1);  // that helps nobody else
  CHECK(guess(guard, "bob", here, 0, 10) == 3);
}

// While somebody guessed, a restart paused the very people whose account it was.
TEST_CASE("the guard of the next run knows where people have signed in from, the last ones first") {
  SignInGuard guard{pauses};
  CHECK_FALSE(guard.friends_to_keep());
  for (const auto* before : {"eve", "joe"}) guard.succeeded(before, here);
  guard.succeeded("ada", here);
  guard.succeeded("bob", "2001:db8::1");
  const auto kept = guard.friends_to_keep();
  REQUIRE(kept);
  guard.succeeded("ada", here);
  CHECK_FALSE(guard.friends_to_keep());  // nobody new

  SignInPauses small = pauses;
  small.remembered_max = 2;
  for (const auto& each : {pauses, small}) {
    CAPTURE(each.remembered_max);
    SignInGuard next{each};
    next.befriend(*kept);
    CHECK_FALSE(next.friends_to_keep());
    guess(next, "bob", there, 0, 10);
    CHECK(guess(next, "bob", "2001:db8::2", 0, 10) == 10);
    CHECK(next.pause("bob", there, 0) == 1);
  }
  for (const auto* nonsense : {"", "\n", "no line's end", "\n\n\n"}) guard.befriend(nonsense);
  CHECK(guess(guard, "ada", here, 0, 10) == 10);
}

TEST_CASE("what a guard keeps has no address, also if release 0.3.0 has kept one") {
  SignInGuard guard{pauses, {}, "a key"};
  guard.befriend(std::string{here} + " ada@example.com\n");
  const std::string kept = guard.friends_to_keep().value();
  CHECK(kept.find("ada") == std::string::npos);
  for (const auto* key : {"a key", "another key"}) {
    SignInGuard next{pauses, {}, key};
    next.befriend(kept);
    guess(next, "ada@example.com", there, 0, 10);
    CHECK(next.pause("ada@example.com", here, 0).has_value() == (key != std::string{"a key"}));
  }
}

// Behind a balancer each request comes to another node.
TEST_CASE("guards of several nodes count together, and know each other's friends") {
  SignInGuard* others = nullptr;
  SignInGuard one{pauses, [&](const std::string& news) { others->hear(news, 0); }};
  SignInGuard two{pauses, [&](const std::string& news) { one.hear(news, 0); }};
  others = &two;
  two.succeeded("ada", here);
  int let = 0;
  for (int i = 0; i < 10; ++i) let += guess(i % 2 == 0 ? one : two, "ada", there, 0, 1);
  CHECK(let == 3);
  CHECK(guess(one, "ada", here, 0, 10) == 10);
  CHECK(one.pause("ada", there, 0) == 1);
  for (const auto* nonsense : {"", " ", "-", "+192.0.2.1", "?192.0.2.1 ada"}) one.hear(nonsense, 0);
  CHECK(one.remembered() == two.remembered());
}

// 200 people behind one address, or one with 60 tabs, were refused: all were counted before any
// password was looked at.
TEST_CASE("however many sign in at once, what has not failed is no failure") {
  SignInGuard guard{pauses};
  for (int i = 0; i < 200; ++i) CHECK_FALSE(guard.pause("ada" + std::to_string(i), here, 0));
  for (int i = 0; i < 60; ++i) CHECK_FALSE(guard.pause("ada", here, 0));
  for (int i = 0; i < 200; ++i) guard.succeeded("ada" + std::to_string(i), here);
  CHECK_FALSE(guard.pause("ada", here, 0));
}

TEST_CASE("no pauses, nothing is remembered; and never more than may be") {
  SignInGuard off{SignInPauses{}};
  CHECK(guess(off, "ada", here, 0, 100) == 100);
  off.succeeded("ada", here);
  CHECK(off.remembered() == 0);
  SignInPauses few = pauses;
  few.remembered_max = 10;
  SignInGuard guard{few};
  for (int i = 0; i < 100; ++i) {
    const auto account = std::to_string(i);
    CHECK_FALSE(guard.pause(account, "10.9.9." + account, 0));
    guard.succeeded(account, "10.9.9." + account);
  }
  CHECK(guard.remembered() <= 20);
}

TEST_CASE("POST /signin: the pause is a 429 with Retry-After, also for the right password") {
  auto options = course_options();
  options.sign_in_pauses = pauses;
  ApiClient api{options};
  const Json ada{{"email", "ada@example.com"}, {"password", "secret"}};
  REQUIRE(api.post("/api/users/signup", ada).status == 201);
  const auto sign_in = [&](const std::string& password, const std::string& from) {
    api.client_address = from;
    return api.post("/api/users/signin", {{"email", "Ada@Example.com"}, {"password", password}});
  };
  REQUIRE(sign_in("secret", here).status == 200);
  for (int i = 0; i < 3; ++i) CHECK(sign_in("wrong", there).status == 400);
  const auto paused = sign_in("secret", there);
  CHECK(paused.status == 429);
  CHECK(paused.header("Retry-After") == "1");
  CHECK(sign_in("secret", here).status == 200);
}

// A password in NFD has two spellings. The second hash waited behind the first ones of a whole
// burst, and all of these were checked before one was counted.
TEST_CASE("POST /signin: a guess counts with its first wrong hash, and once") {
  auto options = course_options();
  options.sign_in_pauses = pauses;
  ApiClient api{options};
  const auto guess = [&] {
    return api.post("/api/users/signin", {{"email", "ada@example.com"}, {"password", "e\u0301"}})
        .status;
  };
  CHECK(guess() == 400);
  CHECK(guess() == 400);
  const std::size_t hashes = api.market.verified_hashes.size();
  REQUIRE(hashes == 4);
  std::optional<int> of_next;
  api.market.meanwhile = [&] {  // its second hash is made
    if (api.market.verified_hashes.size() != hashes + 2 || of_next) return;
    of_next.emplace();
    of_next = guess();
  };
  CHECK(guess() == 400);
  CHECK(of_next == 429);
}

}  // namespace sign_in_guard_test

// Webhooks against a real server that hangs, fails, redirects and comes back.
#include "actors/market/events/delivery/webhook.hpp"

#include <arpa/inet.h>
#include <dlfcn.h>
#include <doctest/doctest.h>
#include <httplib.h>
#include <netdb.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <cstring>
#include <memory>
#include <mutex>
#include <thread>

#include "actors/market/core/sealing.hpp"
#include "actors/market/events/delivery/delivery_parts.hpp"
#include "actors/market/events/delivery/webhooks.hpp"
#include "actors/market/outbound/https_call.hpp"
#include "base/hex.hpp"
#include "tests/support/test_node.hpp"

using namespace usher;
using namespace usher::testing;

namespace {

// A name that leads to another address the second time, and the internet, as far as one address of
// it is needed: what is connected to that stays here.
constexpr const char* turning_name = "turns.example";
constexpr const char* address_outside = "93.184.216.34";
std::atomic<int> looked_up{0};
constexpr const char* city_name = "xn--mnchen-3ya.example";  // m\u00fcnchen.example
// One whose server says nothing for as long as the test likes.
constexpr const char* silent_name = "silent.example";
std::atomic<bool> is_silent{true}, is_looking_up{false};

template <class Function>
Function* real(const char* name) {
  return reinterpret_cast<Function*>(::dlsym(RTLD_NEXT, name));
}

}  // namespace

extern "C" int getaddrinfo(const char* name, const char* service, const addrinfo* hints,
                           addrinfo** found) {
  if (name && std::strcmp(name, turning_name) == 0)
    name = looked_up++ == 0 ? address_outside : "127.0.0.1";
  if (name && std::strcmp(name, city_name) == 0) name = "127.0.0.1";
  if (name && std::strcmp(name, silent_name) == 0) {
    is_looking_up = true;
    eventually([] { return !is_silent; });
    is_looking_up = false;
    return EAI_AGAIN;
  }
  return real<decltype(getaddrinfo)>("getaddrinfo")(name, service, hints, found);
}

extern "C" int connect(int socket, const sockaddr* to, socklen_t size) {
  sockaddr_in four{};
  if (to->sa_family == AF_INET) {
    std::memcpy(&four, to, sizeof four);
    if (four.sin_addr.s_addr == ::inet_addr(address_outside)) {
      four.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
      to = reinterpret_cast<const sockaddr*>(&four);
    }
  }
  return real<decltype(connect)>("connect")(socket, to, size);
}

namespace {

// Answers with the statuses in this order; the last one stays.
class Receiver {
 public:
  struct Got {
    std::string body, signature, event, delivery;
  };
  explicit Receiver(std::vector<int> statuses) : statuses_(std::move(statuses)) {
    server_.Post("/hook", [this](const httplib::Request& request, httplib::Response& response) {
      const std::lock_guard lock{mutex_};
      got_.push_back({request.body, request.get_header_value("Usher-Signature"),
                      request.get_header_value("Usher-Event"),
                      request.get_header_value("Usher-Delivery")});
      response.status = statuses_[std::min(got_.size(), statuses_.size()) - 1];
      if (response.status == 302) response.set_header("Location", "http://169.254.169.254/");
      if (response.status == 503) response.set_header("Retry-After", "7");
      if (response.status == 429) response.set_header("Retry-After", "9223372036854775807");
      if (response.status == 200) response.body.assign(300'000, 'x');
    });
    server_.Post("/slow", [](const httplib::Request&, httplib::Response&) {
      std::this_thread::sleep_for(std::chrono::milliseconds(400));  // a server that hangs
    });
    server_.Post("/held", [this](const httplib::Request&, httplib::Response& response) {
      ++held;
      eventually([this] { return lets_go.load(); });
      response.status = held_status;
    });
    port_ = server_.bind_to_any_port("127.0.0.1");
    thread_ = std::thread{[this] { server_.listen_after_bind(); }};
    while (!server_.is_running()) std::this_thread::yield();
  }
  ~Receiver() {
    server_.stop();
    thread_.join();
  }
  [[nodiscard]] std::string url(const std::string& path = "/hook") const {
    return "http://127.0.0.1:" + std::to_string(port_) + path;
  }
  std::vector<Got> got() {
    const std::lock_guard lock{mutex_};
    return got_;
  }
  std::atomic<int> held{0};  // calls of "/held", which last until it lets go
  std::atomic<bool> lets_go{false};
  std::atomic<int> held_status{410};

 private:
  httplib::Server server_;
  std::vector<int> statuses_;
  std::mutex mutex_;
  std::vector<Got> got_;
  int port_ = 0;
  std::thread thread_;
};

// Takes one connection, hears the request, says this much and breaks off: with nothing to say it
// resets the connection.
class Breaker {
 public:
  explicit Breaker(std::string says = {}) : says_(std::move(says)) {
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    socklen_t size = sizeof address;
    REQUIRE(::bind(listening_, reinterpret_cast<sockaddr*>(&address), size) == 0);
    REQUIRE(::listen(listening_, 1) == 0);
    REQUIRE(::getsockname(listening_, reinterpret_cast<sockaddr*>(&address), &size) == 0);
    port_ = ntohs(address.sin_port);
    thread_ = std::thread{[this] {
      const int taken = ::accept(listening_, nullptr, nullptr);
      char byte = 0;
      has_heard_ = ::recv(taken, &byte, 1, 0) == 1;
      if (says_.empty()) {
        const linger at_once{1, 0};
        ::setsockopt(taken, SOL_SOCKET, SO_LINGER, &at_once, sizeof at_once);
      } else {
        ::send(taken, says_.data(), says_.size(), MSG_NOSIGNAL);
        ::shutdown(taken, SHUT_WR);
        while (::recv(taken, &byte, 1, 0) == 1) {  // or the client would see a reset, too
        }
      }
      ::close(taken);
    }};
  }
  ~Breaker() {
    if (thread_.joinable()) thread_.join();
    ::close(listening_);
  }
  Breaker(const Breaker&) = delete;
  Breaker& operator=(const Breaker&) = delete;

  [[nodiscard]] std::string url() const {
    return "http://127.0.0.1:" + std::to_string(port_) + "/hook";
  }
  bool has_heard() {
    thread_.join();
    return has_heard_;
  }

 private:
  const std::string says_;
  const int listening_ = ::socket(AF_INET, SOCK_STREAM, 0);
  int port_ = 0;
  bool has_heard_ = false;
  std::thread thread_;
};

WebhookOptions at_home() {
  WebhookOptions options;
  options.key = "a key for tests only";
  options.http = options.private_addresses = true;
  return options;
}
WebhookAttempt attempt_at(const std::string& url) {
  return {url, {"whsec_a"}, "1-2", 3, R"({"id":"1-2"})", 1'705'111'746'123};
}

bool is_public(const std::string& text) {
  sockaddr_storage storage{};
  if (text.find(':') == std::string::npos) {
    sockaddr_in four{};
    four.sin_family = AF_INET;
    REQUIRE(inet_pton(AF_INET, text.c_str(), &four.sin_addr) == 1);
    std::memcpy(&storage, &four, sizeof four);
  } else {
    sockaddr_in6 six{};
    six.sin6_family = AF_INET6;
    REQUIRE(inet_pton(AF_INET6, text.c_str(), &six.sin6_addr) == 1);
    std::memcpy(&storage, &six, sizeof six);
  }
  return usher::is_public(reinterpret_cast<const sockaddr&>(storage));
}

}  // namespace

TEST_CASE("only the internet is public, however an address is written") {
  for (const std::string open : {"93.184.216.34", "1.1.1.1", "2606:4700:4700::1111",
                                 "64:ff9b::101:101", "2002:101:101::1", "172.32.0.1"}) {
    CAPTURE(open);
    CHECK(is_public(open));
  }
  for (const std::string closed : {"127.0.0.1",
                                   "10.1.2.3",
                                   "172.16.0.1",
                                   "172.31.255.255",
                                   "192.168.1.1",
                                   "169.254.169.254",
                                   "100.64.0.1",
                                   "0.0.0.0",
                                   "224.0.0.1",
                                   "255.255.255.255",
                                   "::1",
                                   "::",
                                   "fe80::1",
                                   "fd00::1",
                                   "ff02::1",
                                   "::ffff:10.0.0.1",
                                   "::ffff:1.1.1.1",
                                   "64:ff9b::a00:1",
                                   "2002:7f00:1::1",
                                   "2001:0:1::1",
                                   "2001:db8::1"}) {
    CAPTURE(closed);
    CHECK_FALSE(is_public(closed));
  }
}

TEST_CASE("a webhook's URL is https, without a user") {
  const WebhookOptions strict;
  CHECK(fault_of_webhook("https://example.com/hook?a=b", strict).empty());
  using namespace std::string_literals;
  for (const std::string& wrong :
       {""s, "example.com"s, "http://example.com"s, "ftp://example.com"s, "file:///etc/passwd"s,
        "https://a:b@example.com"s, "https://a@example.com"s, "https://"s, "https://exa mple.com"s,
        "https://example.com\0.org"s, "https://example.com/\u202Egpj"s}) {
    CAPTURE(wrong);
    CHECK_FALSE(fault_of_webhook(wrong, strict).empty());
  }
  CHECK(fault_of_webhook("http://example.com", at_home()).empty());
}

// It was taken, no event ever came, and nothing said why.
TEST_CASE("a webhook at an address that is never called is refused when it is made") {
  for (const std::string host : {"127.0.0.1", "127.1", "10.1.2.3:8443", "[::1]", "[fd00::a]:8443",
                                 "localhost", "LOCALHOST:3000", "shop.localhost"}) {
    CAPTURE(host);
    const std::string url = "https://" + host + "/hook";
    CHECK(fault_of_webhook(url, {}).english().find("private_addresses") != std::string::npos);
    CHECK(fault_of_webhook(url, at_home()).empty());
  }
  for (const std::string host : {"93.184.216.34", "[2606:2800:220:1::1]", "localhost.example.com"})
    CHECK(fault_of_webhook("https://" + host + "/hook", {}).empty());
}

TEST_CASE("a secret is sealed, and opened by the same key alone") {
  const auto sealed = seal("key", "whsec_a");
  CHECK(sealed.find("whsec") == std::string::npos);
  CHECK(sealed != seal("key", "whsec_a"));
  CHECK(unseal("key", sealed) == "whsec_a");
  CHECK_FALSE(unseal("other", sealed));
  auto damaged = sealed;
  damaged.back() = static_cast<char>(damaged.back() ^ 1);
  CHECK_FALSE(unseal("key", damaged));
  CHECK_FALSE(unseal("key", ""));
}

TEST_CASE("a signature is made with its own key, whichever was used before") {
  // printf text | openssl dgst -sha256 -hmac KEY
  const std::pair<std::string_view, std::string_view> signatures[] = {
      {"one", "8361ae6a6be19a7c23550dc19cbe22f156ba21344e7c1685ee88fb86561b1d4c"},
      {"two", "032c8c2a5811110d4cf0f8ab699a899b4b6c5e016632e7831369c9e4081baae7"},
      {{}, "0611b704abab473f956257a09cc2fc2c867211d077bdffc5a91bd8a5047826ff"}};
  // A thread keeps some keys prepared, and the others push them out.
  for (int others = 0; others < 20; ++others) {
    for (int other = 0; other < others; ++other)
      REQUIRE(hmac_of(std::to_string(100 + other), "text").size() == 32);
    for (const auto& [key, signature] : signatures)
      for (int again = 0; again < 2; ++again) CHECK(to_hex(hmac_of(key, "text")) == signature);
  }
}

TEST_CASE("an attempt is signed over its time and body, with each secret") {
  // printf '1705111746.{}' | openssl dgst -sha256 -hmac whsec_a
  CHECK(signature_of({"whsec_a"}, 1'705'111'746, "{}") ==
        "t=1705111746,v1=" + to_hex(hmac_of("whsec_a", "1705111746.{}")));
  const auto both = signature_of({"a", "b"}, 1, "x");
  CHECK(both.find(",v1=" + to_hex(hmac_of("b", "1.x"))) != std::string::npos);
}

TEST_CASE("what a server answers is a success, a failure, or the end") {
  Receiver receiver{{200, 500, 302, 503, 429, 410}};
  const auto attempt = attempt_at(receiver.url());
  CHECK(send_webhook(attempt, at_home()).is_delivered());  // whatever is in it
  CHECK(send_webhook(attempt, at_home()).status == 500);
  CHECK(send_webhook(attempt, at_home()).status == 302);  // nobody follows
  CHECK(send_webhook(attempt, at_home()).retry_after_ms == 7'000);
  CHECK(send_webhook(attempt, at_home()).retry_after_ms == 3'600'000);  // whatever it says
  CHECK(send_webhook(attempt, at_home()).is_unwanted());
  const auto got = receiver.got();
  REQUIRE(got.size() == 6);
  CHECK(got[0].body == attempt.body);
  CHECK(got[0].event == "1-2");
  CHECK(got[0].delivery == "3");
  CHECK(got[0].signature == signature_of(attempt.secrets, 1'705'111'746, attempt.body));
}

TEST_CASE("a server that hangs is left, and one at home is not asked") {
  Receiver receiver{{200}};
  auto options = at_home();
  options.timeout_ms = 100;
  CHECK(send_webhook(attempt_at(receiver.url("/slow")), options).status == 0);
  options.private_addresses = false;
  options.timeout_ms = 5'000;
  CHECK(send_webhook(attempt_at(receiver.url()), options).status == 0);
  // A name that leads here: the address of the connection counts.
  const auto port = receiver.url().substr(receiver.url().rfind(':'));
  CHECK(send_webhook(attempt_at("http://localhost" + port), options).status == 0);
  // Of a webhook that was made while http was allowed.
  options = at_home();
  options.http = false;
  CHECK(send_webhook(attempt_at(receiver.url()), options).status == 0);
  CHECK(receiver.got().empty());
}

TEST_CASE("an attempt without a response names the cause") {
  Receiver receiver{{500}};
  const auto port = receiver.url().substr(receiver.url().rfind(':'));
  const auto attempt = attempt_at("http://localhost" + port);
  auto options = at_home();
  CHECK(send_webhook(attempt, options).error.empty());
  options.timeout_ms = 100;
  CHECK(send_webhook(attempt_at(receiver.url("/slow")), options).error == "Timeout was reached");
  options = at_home();
  options.private_addresses = false;
  CHECK(send_webhook(attempt, options).error.ends_with("webhooks.private_addresses is false"));
  options.http = false;
  CHECK(send_webhook(attempt, options).error.ends_with("webhooks.http is false"));
}

TEST_CASE("a webhook whose name leads home the second time is not called") {
  Receiver receiver{{200}};
  auto options = at_home();
  options.private_addresses = false;
  const auto port = receiver.url().substr(receiver.url().rfind(':'));
  const auto attempt = attempt_at("http://" + std::string{turning_name} + port);
  CHECK(send_webhook(attempt, options).is_delivered());
  CHECK(send_webhook(attempt, options).status == 0);
  CHECK(looked_up == 2);
  CHECK(receiver.got().size() == 1);
}

// Each attempt failed before it began, and three days later the events were dead letters.
TEST_CASE("a webhook's host may have a name in any script") {
  Receiver receiver{{200}};
  const auto port_and_path = receiver.url().substr(receiver.url().rfind(':'));
  const std::string url = "http://M\u00fcnchen.example" + port_and_path + "?q=1";
  CHECK(fault_of_webhook(url, at_home()).empty());
  CHECK(send_webhook(attempt_at(url), at_home()).is_delivered());
  CHECK_FALSE(fault_of_webhook("https://a\u2488com.example/", {}).empty());  // "a1.com"
}

// With a name server that was away, a call of ten seconds took as long as the resolver has
// patience.
TEST_CASE("an attempt ends in time, also while its name is still looked up") {
  auto options = at_home();
  options.timeout_ms = 100;
  CHECK(send_webhook(attempt_at("http://" + std::string{silent_name}), options).status == 0);
  CHECK(eventually([] { return is_looking_up.load(); }));  // by a thread of its own
  is_silent = false;
  CHECK(eventually([] { return !is_looking_up; }));
}

TEST_CASE("a server that breaks off has not said yes") {
  Breaker breaker;
  const auto outcome = send_webhook(attempt_at(breaker.url()), at_home());
  CHECK(breaker.has_heard());
  CHECK(outcome.status == 0);
  CHECK_FALSE(outcome.is_delivered());
}

// Each such yes was a silence: the event came twelve times, and ended as a dead letter.
TEST_CASE("a yes is one, whatever becomes of the rest of the answer") {
  for (const std::string rest :
       {"Content-Length: 100\r\n\r\nok", "Transfer-Encoding: chunked\r\n\r\nno size\r\n",
        "Content-Encoding: gzip\r\n\r\nplain"}) {
    CAPTURE(rest);
    const Breaker yes{"HTTP/1.1 200 OK\r\n" + rest}, end{"HTTP/1.1 410 Gone\r\n" + rest};
    CHECK(send_webhook(attempt_at(yes.url()), at_home()).is_delivered());
    CHECK(send_webhook(attempt_at(end.url()), at_home()).is_unwanted());
  }
  const Breaker announces{"HTTP/1.1 102 Processing\r\n\r\n"};
  CHECK(send_webhook(attempt_at(announces.url()), at_home()).status == 0);
}

TEST_CASE("a time to come back that has passed is no time") {
  for (const std::string time : {"-9223372036854775807", "Wed, 21 Oct 2015 07:28:00 GMT", "soon"}) {
    CAPTURE(time);
    const Breaker busy{"HTTP/1.1 503 Busy\r\nContent-Length: 0\r\nRetry-After: " + time +
                       "\r\n\r\n"};
    const auto outcome = send_webhook(attempt_at(busy.url()), at_home());
    CHECK(outcome.status == 503);
    CHECK(outcome.retry_after_ms == 0);
  }
}

TEST_CASE("pauses grow to three days") {
  DurationMs all = 0;
  for (std::uint64_t delivery = 1; delivery < webhook_deliveries_max; ++delivery) {
    CHECK(pause_after(delivery, 0) <= pause_after(delivery + 1, 0));
    CHECK(pause_after(delivery, 12'345) >= pause_after(delivery, 0));
    all += pause_after(delivery, 0);
  }
  CHECK(all > 70 * 3'600'000);
  CHECK(all < 80 * 3'600'000);
}

namespace {

const SubscriptionId hook{"mailer", "hook"};

// A shop with a webhook, which wants everything about tickets.
struct Shop {
  explicit Shop(const WebhookOptions& options = at_home())
      : webhooks{threads.system(), node.runtime(), options,
                 [](const LoggedEvent& event) { return std::to_string(event.place); }} {}

  SubscriptionDoor& door() { return node.market().subscriptions; }
  AskOptions soon() { return {node.market().now() + patience_ms, {}}; }
  void tell(Subscription::Command command, const SubscriptionId& whom = hook) {
    REQUIRE(node.wait(door().ask(whom, std::move(command), soon())));
  }
  void put(const std::string& url, DurationMs ack_wait_ms = 60'000,
           const SubscriptionId& whom = hook) {
    Subscription::Definition definition;
    definition.subjects = {"ticket:*"};
    definition.url = url;
    definition.ack_wait_ms = ack_wait_ms;
    tell(Subscription::Put{definition, {"start", {}}, {}}, whom);
  }
  void sign(const std::string& key = at_home().key, const SubscriptionId& whom = hook) {
    tell(Subscription::Rotate{seal(key, "whsec_a"), 0}, whom);
  }
  TicketId offer() {
    const auto ticket = node.market().ids.new_ticket_id();
    REQUIRE(node.ask(ticket, Ticket::Create{{{"ada"}, "a", Money{100}}}));
    return ticket;
  }
  std::vector<Delivery::Attempt> attempts() {
    const auto answer = node.wait(door().ask(hook, Delivery::Attempts{}, soon()));
    REQUIRE(answer);
    return answer->state->attempts;
  }

  ActorThreads threads{1};
  std::shared_ptr<MemoryDisk> disk = std::make_shared<MemoryDisk>();
  TestNode node{{}, disk};
  Webhooks webhooks;
};

}  // namespace

TEST_CASE("a webhook is sent each event of a ticket in order, and again what it did not take") {
  Receiver receiver{{200, 500, 200}};
  Shop shop;
  shop.put(receiver.url());
  shop.sign();
  const auto ticket = shop.offer();
  for (int i = 0; i < 2; ++i)
    REQUIRE(shop.node.ask(ticket, Ticket::Edit{{"ada"}, "b", Money{100 + i}}));
  REQUIRE(eventually([&] { return receiver.got().size() == 4; }));
  const auto got = receiver.got();
  CHECK(got[0].event.starts_with("8:"));  // as every other place names it: here are 8 shards
  CHECK(got[0].event != got[1].event);
  CHECK(got[1].event == got[2].event);
  CHECK(got[1].body == got[2].body);
  CHECK(got[2].delivery == "2");
  CHECK(got[2].event != got[3].event);
  CHECK(shop.node.stop());
  CHECK(shop.webhooks.stop(patience_ms));
}

TEST_CASE("the list of attempts says why a webhook is blocked") {
  Receiver receiver{{200}};
  auto options = at_home();
  options.private_addresses = false;
  Shop shop{options};
  shop.put(receiver.url());
  shop.sign();
  shop.offer();
  REQUIRE(eventually([&] { return !shop.attempts().empty(); }));
  const auto answer = shop.node.wait(shop.door().ask(hook, Delivery::Attempts{}, shop.soon()));
  REQUIRE(answer);
  CHECK(
      answer->state->attempt_errors.at(0).starts_with("blocked: the host resolves to a loopback"));
  CHECK(shop.node.stop());
  CHECK(shop.webhooks.stop(patience_ms));
}

// When `webhooks.timeout` had grown, no attempt fitted into the leases of the webhooks that were
// there, and each of their events became a dead letter that nobody had been asked about.
TEST_CASE("a webhook that was made when attempts were shorter is still called") {
  Receiver receiver{{200}};
  Shop shop;
  shop.put(receiver.url(), /*ack_wait_ms=*/1'000);
  shop.sign();
  shop.offer();
  CHECK(eventually([&] { return receiver.got().size() == 1; }));
  CHECK(shop.node.stop());
  CHECK(shop.webhooks.stop(patience_ms));
}

// Likewise behind another JWT_KEY, without a word.
TEST_CASE("a webhook whose secret can't be read says so, and loses nothing") {
  Receiver receiver{{200}};
  Shop shop;
  shop.put(receiver.url());
  shop.sign("the key of before");
  shop.offer();
  REQUIRE(eventually([&] { return shop.node.log().find("another JWT_KEY") != std::string::npos; }));
  shop.sign();
  REQUIRE(eventually([&] { return receiver.got().size() == 1; }));
  CHECK(receiver.got()[0].delivery == "1");
  CHECK(shop.node.stop());
  CHECK(shop.webhooks.stop(patience_ms));
}

TEST_CASE("an attempt that no worker had time for is none") {
  Shop shop;
  CHECK(shop.webhooks.stop(patience_ms));
  shop.put("http://127.0.0.1:1/hook");
  shop.sign();
  shop.offer();
  CHECK(eventually([&] { return delivery_parts(shop.node.runtime()).handed_out.load() >= 2; }));
  CHECK(shop.attempts().empty());
  CHECK(shop.node.stop());
}

// The wish was heard for the event alone that it answered, and all others came at once.
TEST_CASE("a server that wants to be left alone is, until the webhook goes to another one") {
  Receiver busy{{429}}, other{{200}};
  auto options = at_home();
  options.at_once = 1;
  Shop shop{options};
  shop.put(busy.url());
  shop.sign();
  shop.offer();
  REQUIRE(eventually([&] { return busy.got().size() == 1; }));
  shop.offer();
  std::this_thread::sleep_for(std::chrono::milliseconds(300));  // in which it would be called
  shop.put(other.url());
  CHECK(eventually([&] { return other.got().size() == 2; }));
  CHECK(busy.got().size() == 1);
  CHECK(shop.node.stop());
  CHECK(shop.webhooks.stop(patience_ms));
}

// Forty of them with a backlog each had all workers, for the whole time of each attempt.
TEST_CASE("a server that says nothing is asked ever more seldom, whatever waits for it") {
  Receiver receiver{{200}};
  auto options = at_home();
  options.at_once = 1;
  options.timeout_ms = 100;
  Shop shop{options};
  shop.put(receiver.url("/slow"));
  shop.sign();
  for (int i = 0; i < 5; ++i) shop.offer();
  REQUIRE(eventually([&] { return shop.attempts().size() >= 2; }));
  const auto attempts = shop.attempts();
  CHECK(attempts[0].status == 0);
  CHECK(attempts[1].at - attempts[0].at >= 1'000);
  CHECK(shop.node.stop());
  CHECK(shop.webhooks.stop(patience_ms));
}

// A few of them, each with several attempts at a time, had all workers for as long as they answered
// at all, and other webhooks got nothing.
TEST_CASE("a server that takes its time has one worker, whatever waits for it") {
  Receiver receiver{{200}};
  auto options = at_home();
  options.workers = 2;
  Shop shop{options};
  shop.put(receiver.url("/held"));
  shop.sign();
  for (int i = 0; i < 5; ++i) shop.offer();
  REQUIRE(eventually([&] { return receiver.held == 1; }));
  const SubscriptionId other{"mailer", "other"};
  shop.put(receiver.url(), 60'000, other);
  shop.sign(at_home().key, other);
  CHECK(eventually([&] { return receiver.got().size() == 5; }));
  CHECK(receiver.held == 1);
  receiver.lets_go = true;
  CHECK(shop.node.stop());
  CHECK(shop.webhooks.stop(patience_ms));
}

// It waited for a worker, and was made when there was one, however long after the deletion.
TEST_CASE("an attempt that has not begun when the webhook is deleted never does") {
  Receiver former{{200}}, other{{200}};
  auto options = at_home();
  options.workers = 1;
  Shop shop{options};
  shop.put(other.url());
  shop.sign();
  shop.offer();
  REQUIRE(eventually([&] { return shop.attempts().size() == 1; }));  // quick: it may have several
  shop.put(former.url("/held"));
  shop.offer();
  shop.offer();
  REQUIRE(eventually([&] {
    return former.held == 1 && delivery_parts(shop.node.runtime()).handed_out.load() == 3;
  }));
  shop.tell(Subscription::Delete{});
  shop.put(other.url());
  shop.sign();
  shop.attempts();  // whoever answers knows of all that
  former.lets_go = true;
  CHECK(eventually([&] { return other.got().size() == 4; }));  // and all that went there before
  CHECK(former.held == 1);
  CHECK(shop.node.stop());
  CHECK(shop.webhooks.stop(patience_ms));
}

// It stopped the webhook at its new address.
TEST_CASE("what a server says that the webhook has left meanwhile is about the past") {
  Receiver former{{200}}, other{{200}};
  Shop shop;
  shop.put(former.url("/held"));
  shop.sign();
  shop.offer();
  REQUIRE(eventually([&] { return former.held == 1; }));
  shop.put(other.url());
  shop.attempts();  // whoever answers knows of that
  former.lets_go = true;
  CHECK(eventually([&] { return other.got().size() == 1; }));
  CHECK(shop.node.stop());
  CHECK(shop.webhooks.stop(patience_ms));
}

// Any change was taken for that: a new secret, or a dead letter of another event. The call was made
// again at once, whatever the server had wished, and was in no list.
TEST_CASE("what a server says counts, though something else of the webhook has changed meanwhile") {
  Receiver server{{200}};
  server.held_status = 500;
  Shop shop;
  shop.put(server.url("/held"));
  shop.sign();
  shop.offer();
  REQUIRE(eventually([&] { return server.held == 1; }));
  shop.sign();
  shop.attempts();  // whoever answers knows of that
  server.lets_go = true;
  CHECK(
      eventually([&] { return shop.attempts().size() == static_cast<std::size_t>(server.held); }));
  CHECK(shop.node.stop());
  CHECK(shop.webhooks.stop(patience_ms));
}

// Likewise, when that was said while the new address was being written down.
TEST_CASE("a server that ends a webhook as it is about to leave has no say at the next one") {
  Receiver former{{200}}, other{{200}};
  Shop shop;
  shop.put(former.url("/held"));
  shop.sign();
  shop.offer();
  REQUIRE(eventually([&] { return former.held == 1; }));
  std::atomic<bool> is_writing{false}, goes_on{false};
  shop.disk->on_write([&](const WriteBatch& batch) -> std::optional<MemoryDisk::Outcome> {
    const bool has_it = std::any_of(batch.puts.begin(), batch.puts.end(), [&](const auto& put) {
      return put.value && put.value->find(other.url()) != std::string::npos;
    });
    if (has_it && !is_writing.exchange(true)) eventually([&] { return goes_on.load(); });
    return std::nullopt;
  });
  std::thread putting{[&] { shop.put(other.url()); }};
  CHECK(eventually([&] { return is_writing.load(); }));
  former.lets_go = true;
  CHECK(eventually([&] { return shop.attempts().size() == 1; }));
  goes_on = true;
  putting.join();
  CHECK(eventually([&] { return other.got().size() == 1; }));
  shop.disk->on_write({});
  CHECK(shop.node.stop());
  CHECK(shop.webhooks.stop(patience_ms));
}

#include "examples/nats/shop.hpp"

#include <httplib.h>

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <format>

#include "base/host_port.hpp"
#include "examples/nats/faults.hpp"

namespace usher::nats {
namespace {

constexpr std::chrono::seconds patience{60};
constexpr int no_content = 204;
constexpr int bad_request = 400;
constexpr int conflict = 409;  // another member has some of it by now, and publishes it once more

const httplib::Response& heard(const httplib::Result& answer, int also) {
  if (!answer) throw Fault{"no answer from the shop: " + httplib::to_string(answer.error())};
  const int status = answer->status;
  if (status == 401 || status == 403)
    throw Hopeless{"the shop refuses USHER_TOKEN: " + answer->body};
  if (status >= 300 && status != also)
    throw Fault{std::format("the shop answered {}: {}", status, answer->body)};
  return *answer;
}

Json read(const std::string& body) {
  auto json = Json::parse(body, nullptr, /*allow_exceptions=*/false);
  if (!json.is_object()) throw Fault{"what answers there is no shop: " + body.substr(0, 100)};
  return json;
}

// The library takes addresses apart by itself, but of IPv6 it knows only those without letters.
std::unique_ptr<httplib::ClientImpl> client_at(const std::string& address) {
  const auto shop = usher::base_url(usher::completed_url(address));
  if (!shop) throw Hopeless{address + " is no address of a shop"};
  if (shop->is_secure) return std::make_unique<httplib::SSLClient>(shop->at.host, shop->at.port);
  return std::make_unique<httplib::ClientImpl>(shop->at.host, shop->at.port);
}

}  // namespace

struct Shop::Connection {
  std::unique_ptr<httplib::ClientImpl> client;
};

Shop::Shop(const std::string& address, const std::string& subscription)
    : path_("/api/subscriptions/" + subscription), connection_(new Connection{client_at(address)}) {
  auto& client = *connection_->client;
  const char* token = std::getenv("USHER_TOKEN");
  if (!token) throw Hopeless{"set USHER_TOKEN: usher token create --service nats"};
  if (subscription.empty()) throw Hopeless{"--subscription must not be empty"};
  client.set_bearer_token_auth(token);
  client.set_keep_alive(true);
  client.set_tcp_nodelay(true);
  client.set_read_timeout(patience);
}
Shop::~Shop() = default;

Json Shop::look() {
  const auto answer = connection_->client->Get(path_.c_str());
  const auto& response = heard(answer, 404);
  return response.status == 404 ? Json{} : read(response.body);
}

void Shop::subscribe() {
  // An event that the broker does not take is never given up, and its ticket waits for it.
  tell("PUT", "",
       {{"subjects", {"*"}},
        {"ackWaitMs", 30'000},
        {"deliveriesMax", 1'000'000},
        {"behindLetters", "wait"}});
}

void Shop::replay() { tell("POST", "/replay", {{"from", "start"}}); }

void Shop::remove() { heard(connection_->client->Delete(path_.c_str()), 404); }

Json Shop::next(int limit, int wait_ms) {
  return tell("POST", "/next", {{"limit", limit}, {"waitMs", wait_ms}}).at("events");
}

void Shop::acknowledge(const Json& leases) {
  if (!leases.empty()) tell("POST", "/ack", {{"leases", leases}}, conflict);
}

void Shop::refuse(const Json& leases, int pause_ms) {
  if (!leases.empty()) tell("POST", "/nack", {{"leases", leases}, {"pauseMs", pause_ms}}, conflict);
}

Json Shop::tell(const std::string& method, const std::string& what, Json body, int also) {
  const auto path = path_ + what;
  auto& client = *connection_->client;
  for (;;) {
    for (const auto& [name, most] : most_)
      if (body.contains(name)) body[name] = std::min(body[name].get<std::int64_t>(), most);
    const auto text = body.dump();
    const auto answer = method == "PUT" ? client.Put(path.c_str(), text, "application/json")
                                        : client.Post(path.c_str(), text, "application/json");
    if (answer && answer->status == bad_request && asks_for_less(answer->body, body)) continue;
    const auto& response = heard(answer, also);
    return response.status == no_content ? Json{} : read(response.body);
  }
}

// A refusal names the fields that are wrong; of ours only numbers can be, and they are too large.
bool Shop::asks_for_less(const std::string& refusal, const Json& body) {
  const auto said = Json::parse(refusal, nullptr, /*allow_exceptions=*/false);
  bool is_less = false;
  if (!said.is_object() || !said.contains("errors") || !said["errors"].is_array()) return false;
  for (const auto& error : said["errors"]) {
    const auto name = error.is_object() ? error.value("field", Json{}) : Json{};
    const auto wanted = name.is_string() ? body.value(name.get<std::string>(), Json{}) : Json{};
    if (!wanted.is_number_integer() || wanted <= 0) continue;
    most_[name] = wanted.get<std::int64_t>() / 2;
    is_less = true;
  }
  return is_less;
}

}  // namespace usher::nats

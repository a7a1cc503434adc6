// The shop, as the bridge sees it: a subscription of which it is a member, over HTTP
// (docs/reference/events.md). Every call may throw a Fault or Hopeless. One thread.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <nlohmann/json.hpp>
#include <string>

namespace usher::nats {

using Json = nlohmann::ordered_json;  // fields stay as the shop has them

class Shop {
 public:
  // USHER_TOKEN has the right to it.
  Shop(const std::string& address, const std::string& subscription);
  ~Shop();
  Shop(const Shop&) = delete;
  Shop& operator=(const Shop&) = delete;

  Json look();       // how the subscription stands; null: there is none
  void subscribe();  // to all events, from the first one on
  void replay();     // from the first one on, again
  void remove();     // the subscription, if it is there

  Json next(int limit, int wait_ms);  // events; none, when there was none in that time
  void acknowledge(const Json& leases);
  void refuse(const Json& leases, int pause_ms);  // they come again after it

 private:
  struct Connection;

  // `also`: a status that is right, too. What is more than the shop's settings allow is asked for
  // again, with less.
  Json tell(const std::string& method, const std::string& what, Json body, int also = 0);
  [[nodiscard]] bool asks_for_less(const std::string& refusal, const Json& body);

  std::map<std::string, std::int64_t> most_;  // of a field, as far as a refusal has told
  const std::string path_;
  const std::unique_ptr<Connection> connection_;
};

// Of what Shop::look() gives: nothing is on its way.
[[nodiscard]] inline bool is_idle(const Json& subscription) {
  return subscription.is_null() ||
         (subscription.at("behind") == 0 && subscription.at("unsettled") == 0);
}

}  // namespace usher::nats

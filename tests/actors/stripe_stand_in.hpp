// A loopback server that gives scripted answers in place of Stripe and records the requests.
#pragma once

#include <httplib.h>

#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

#include "actors/market/payments/payment_gateway.hpp"

namespace usher::testing::scripted_stripe {

struct Asked {
  std::string path, authorization, idempotency_key;
  httplib::Params form;
  std::string version, body;
  int client_port = 0;
};

// What it is asked, and what it answers the first, second, ... time; the last answer stays.
class StandIn {
 public:
  using Answer = std::function<void(httplib::Response&)>;

  explicit StandIn(std::vector<Answer> answers)
      : StandIn(std::make_unique<httplib::Server>(), std::move(answers), "http://127.0.0.1:") {}
  StandIn(std::unique_ptr<httplib::Server> server, std::vector<Answer> answers, std::string scheme)
      : server_(std::move(server)), answers_(std::move(answers)) {
    const auto answer = [this](const httplib::Request& request, httplib::Response& response) {
      std::size_t at = 0;
      {
        const std::lock_guard lock{mutex_};
        asked_.push_back({request.path, request.get_header_value("Authorization"),
                          request.get_header_value("Idempotency-Key"), request.params,
                          request.get_header_value("Stripe-Version"), request.body,
                          request.remote_port});
        at = std::min(asked_.size(), answers_.size()) - 1;
      }
      answers_[at](response);
    };
    server_->Post(R"(/v[12]/.*)", answer).Get(R"(/v[12]/.*)", answer);
    address_ = std::move(scheme) + std::to_string(server_->bind_to_any_port("127.0.0.1"));
    thread_ = std::thread{[this] { server_->listen_after_bind(); }};
    while (!server_->is_running()) std::this_thread::yield();
  }
  ~StandIn() {
    server_->stop();
    thread_.join();
  }
  StandIn(const StandIn&) = delete;
  StandIn& operator=(const StandIn&) = delete;

  [[nodiscard]] const std::string& address() const { return address_; }
  [[nodiscard]] std::vector<Asked> asked() const {
    const std::lock_guard lock{mutex_};
    return asked_;
  }

 private:
  std::unique_ptr<httplib::Server> server_;
  std::vector<Answer> answers_;
  std::string address_;
  std::thread thread_;
  mutable std::mutex mutex_;
  std::vector<Asked> asked_;
};

inline StandIn::Answer says(int status, std::string json) {
  return [status, json = std::move(json)](httplib::Response& response) {
    response.status = status;
    response.set_content(json, "application/json");
  };
}

inline StripeOptions options_for(const std::string& address) {
  StripeOptions options;
  options.base_url = address;
  options.secret_key = "sk_test_secret";
  return options;
}

}  // namespace usher::testing::scripted_stripe

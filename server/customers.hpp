// Wires mail, PDF workers and waiting rooms into a node.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "actors/market/core/answers.hpp"
#include "actors/market/domain/shows/waiting_room.hpp"
#include "actors/market/mail/printing/document_pdf.hpp"
#include "actors/market/mail/transport.hpp"
#include "actors/market/payments/payment_gateway.hpp"
#include "actors/runtime/tasks/task.hpp"
#include "config/config.hpp"
#include "http/front/metrics.hpp"

namespace usher {
class Node;
struct FeedRecord;
}  // namespace usher

namespace usher::cli {

[[nodiscard]] MailTransportOptions transport_options(const Config& config, const Secrets& secrets);
[[nodiscard]] WaitingRoom::Rules room_rules_of(const Config& config, GatewayRates gateway);

class Customers {
 public:
  // Before the node starts. The arguments must outlive this object.
  Customers(const Config& config, const Secrets& secrets, Node& node);
  ~Customers();

  Task<std::string> print(UserId user, Printout content);
  // `address` is used in links if server.public_url is empty.
  void start_mail(const std::string& key, const std::string& address);
  void see(const std::vector<FeedRecord>& committed);
  // Before the node stops.
  void stop();
  void add_figures(std::vector<http::Figure>& figures) const;

 private:
  struct Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace usher::cli

// Wires mail, PDF workers, account management and waiting rooms into a node.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "config/config.hpp"
#include "http/routes/routes.hpp"

namespace usher {
class Node;
}

namespace usher::cli {

// Disables the development folder in production, and warns there if no mail is sent.
void settle_mail_settings(Config& config, bool production);

class Customers {
 public:
  // Before the node starts. The arguments must outlive this object.
  Customers(const Config& config, const Secrets& secrets, Node& node,
            const PaymentGateway& gateway);
  ~Customers();

  [[nodiscard]] http::CustomerParts& parts();
  // `address` is used in links if server.public_url is empty.
  void start_mail(http::Context& context, const std::string& address);
  // Before the node stops.
  void stop();
  void add_figures(std::vector<http::Figure>& figures) const;

 private:
  struct Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace usher::cli

// Gateway calls that belong to no order: seller onboarding, and lists for reconciliation.
#pragma once

#include <optional>
#include <string>
#include <tl/expected.hpp>
#include <vector>

#include "actors/market/domain/sales/payment.hpp"

namespace usher {

struct AdminFailure {
  enum class Kind { failed, throttled, rejected };  // rejected: the request itself is at fault
  std::string why;                                  // names no secret
  Kind kind = Kind::failed;
};
template <class T>
using AdminResult = tl::expected<T, AdminFailure>;

struct NewSeller {
  UserId user;
  std::string email;
  std::string country;  // ISO 3166-1 alpha-2, lower case
};

// One object in the gateway's account, which need not be ours.
struct GatewayRecord {
  enum class Kind { intent, charge, refund, dispute, transfer };
  Kind kind = Kind::charge;
  std::string id = {};
  std::string anomaly = {};  // why its status or amount could not be read
  Money amount = {};         // of a transfer: the part that was reversed
  // Intents and charges.
  std::optional<PaymentId> payment = {};  // from the metadata
  bool is_payable = false;
  bool is_paid = false;
  Money fee = {};
  // Refunds, disputes and transfers.
  std::string charge = {};
  RefundId refund = {};
  Refund::Status refund_status = Refund::Status::pending;
  Dispute::Status dispute_status = Dispute::Status::open;
  std::string destination = {};
};

struct GatewayPage {
  std::vector<GatewayRecord> records;
  std::string next;  // empty on the last page
};

// Each call is one request and blocks: use call_paced (paced_call.hpp).
class GatewayAdmin {
 public:
  virtual ~GatewayAdmin() = default;
  // Gives the account's id. Idempotent by its argument.
  [[nodiscard]] virtual AdminResult<std::string> create_account(const NewSeller& seller) = 0;
  [[nodiscard]] virtual AdminResult<bool> is_account_ready(const std::string& account) = 0;
  [[nodiscard]] virtual AdminResult<std::string> onboarding_link(const std::string& account,
                                                                 const std::string& return_url) = 0;
  // Objects created at or after `since`. `after` is GatewayPage::next, or empty.
  [[nodiscard]] virtual AdminResult<GatewayPage> list(GatewayRecord::Kind kind, TimeMs since,
                                                      const std::string& after) = 0;
};

}  // namespace usher

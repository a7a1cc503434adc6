// Gateway calls that belong to no order: seller onboarding, payouts, and lists for reconciliation.
#pragma once

#include <cstdint>
#include <expected>
#include <optional>
#include <string>
#include <vector>

#include "actors/market/domain/ledger/seller.hpp"
#include "actors/market/domain/sales/books.hpp"
#include "actors/market/domain/sales/order_parts.hpp"

namespace usher {

struct AdminFailure {
  enum class Kind { failed, throttled, rejected };  // rejected: the request itself is at fault
  std::string why;                                  // names no secret
  Kind kind = Kind::failed;
};
template <class T>
using AdminResult = std::expected<T, AdminFailure>;

struct NewSeller {
  UserId user;
  std::string email;
  std::string country;  // ISO 3166-1 alpha-2, lower case
};

// What the gateway keeps about a payment, so that it can be adopted or refunded after a restore.
struct PaymentOrigin {
  std::optional<OrderId> order = {};
  UserId buyer = {};
  std::string address = {};  // the buyer's; empty if the gateway has none
  std::string title = {};
  std::string intent = {};  // of a charge
  std::string destination = {};
  Money fee = {};
  Books books = {};
  Money other_refunds = {};                     // of a charge: see RefundsReport
  std::vector<std::uint64_t> other_lines = {};  // likewise
  std::optional<ResaleOrigin> resale = {};
  std::string payee_address = {};
  std::string reseller_address = {};  // unless the reseller is the payee
};

// A transfer that create_transfer made.
struct GatewayPayout {
  UserId payee;
  std::string account;
  Transfer transfer;
};

// A transfer in the smallest unit of its own currency, which need not be the shop's.
struct TransferUnits {
  std::int64_t amount = 0;
  std::int64_t reversed = 0;

  // `whole` is what the transfer stands for in the shop's currency. The first rounds down and the
  // second up, so reversing units_for(part) always reverses at least that part.
  [[nodiscard]] Money reversed_of(Money whole) const {
    return {share_of(whole.minor, reversed, amount)};
  }
  [[nodiscard]] std::int64_t units_for(Money part, Money whole) const {
    return amount - share_of(amount, whole.minor - part.minor, whole.minor);
  }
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
  bool is_appeal = false;  // of an open dispute
  std::optional<TimeMs> answer_by = {};
  std::string destination = {};

  TimeMs at = 0;                             // when it was created, by the gateway's clock
  std::optional<PaymentOrigin> origin = {};  // of an intent or a charge with a `payment`
  bool is_unused = false;                    // an intent that was never confirmed
  std::optional<GatewayPayout> payout = {};
  std::optional<TransferUnits> converted = {};  // the transfer of a charge; then `amount` is zero
  std::string reason = {};                      // of a dispute

  // The buyer keeps the money of a lost dispute during its appeal.
  [[nodiscard]] bool is_chargeback() const {
    return dispute_status == Dispute::Status::lost || is_appeal;
  }
  // Of the transfer of a charge of that size.
  [[nodiscard]] Money reversed_of(Money charged) const {
    return converted ? converted->reversed_of(charged) : amount;
  }
};

struct GatewayPage {
  std::vector<GatewayRecord> records;
  std::string next;  // empty on the last page
};

// One movement of the shop's balance at the gateway.
struct BalanceChange {
  std::string id = {};
  TimeMs at = 0;
  std::optional<LedgerAccount> account = {};  // none for a bank payout, a top-up or a fee
  std::string source = {};  // the object that caused it; of a reversal, what was reversed
  std::string charge = {};  // if the source names one
  // Before the gateway's fee; negative if it left. Empty if the shop's currency cannot express it.
  std::optional<Money> amount = {};
  bool is_pending = false;                     // a refund that is not sent yet
  std::optional<GatewayRecord> transfer = {};  // the source as it is now, if it is a transfer
  std::string currency = {};                   // of the balance
  std::int64_t cost = 0;      // the gateway's fee, in the smallest unit of that currency
  double rate = 0;            // so many of these units make one of the shop's; 0: it does not say
  std::int64_t paid_out = 0;  // to the shop's bank, in the units of `cost`; negative for a top-up
  std::int64_t net = 0;       // the whole change, in the units of `cost`
  // The gateway's name for a change that is no payment, refund, dispute, transfer, fee or payout.
  std::string unknown_category = {};
};

struct BalancePage {
  std::vector<BalanceChange> changes;
  std::string next;         // empty on the last page
  bool is_readable = true;  // otherwise the gateway does not show its balance to this shop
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

  // The next two are idempotent by the step's id. A `rejected` failure is definite: nothing moved.
  [[nodiscard]] virtual AdminResult<Transfer> create_transfer(const UserId& payee,
                                                              const std::string& account,
                                                              const PayoutStep& step) = 0;
  // Reverses step.amount of step.reverses, and gives that transfer as it is afterwards.
  [[nodiscard]] virtual AdminResult<Transfer> reverse_transfer(const PayoutStep& step) = 0;
  // What create_transfer made for the payee after `since`, in any order. It may make several
  // requests.
  [[nodiscard]] virtual AdminResult<std::vector<Transfer>> transfers_to(const UserId& payee,
                                                                        TimeMs since) = 0;
  [[nodiscard]] virtual AdminResult<std::string> dashboard_link(const std::string& account) = 0;

  // As list().
  [[nodiscard]] virtual AdminResult<BalancePage> list_balance(TimeMs /*since*/,
                                                              const std::string& /*after*/) {
    return BalancePage{{}, {}, false};
  }
  // For an intent that a restore has lost. Gives its id.
  [[nodiscard]] virtual AdminResult<std::string> cancel_lost_intent(const std::string& /*intent*/) {
    return std::unexpected{
        AdminFailure{"this gateway has no intents", AdminFailure::Kind::rejected}};
  }
  // These two find the address of someone whose account a restore has lost. It may be empty.
  [[nodiscard]] virtual AdminResult<PaymentOrigin> origin_of_charge(const std::string& /*charge*/) {
    return PaymentOrigin{};
  }
  [[nodiscard]] virtual AdminResult<std::string> address_of_account(
      const std::string& /*account*/) {
    return std::string{};
  }
  // The number of malformed replies to these calls so far. Does not block.
  [[nodiscard]] virtual std::uint64_t anomalies() const { return 0; }
};

}  // namespace usher

// Payees' accounts, and the transfers that the shop makes to them.
#include <algorithm>
#include <utility>

#include "tests/sim/shop/bank.hpp"

namespace usher::sim::shop {
namespace {

std::unexpected<AdminFailure> admin_failure(std::string why,
                                            AdminFailure::Kind kind = AdminFailure::Kind::failed) {
  return std::unexpected{AdminFailure{std::move(why), kind}};
}

}  // namespace

AdminResult<std::string> Bank::create_account(const NewSeller& seller) {
  return account_of(seller.user);
}

AdminResult<std::string> Bank::onboarding_link(const std::string&, const std::string&) {
  return admin_failure("the model has no pages");
}

AdminResult<std::string> Bank::dashboard_link(const std::string&) {
  return admin_failure("the model has no pages");
}

AdminResult<Transfer> Bank::take_step(const PayoutId& step,
                                      const std::function<AdminResult<Transfer>()>& work) {
  const auto once = [this, step, work] {
    if (!steps_.contains(step)) steps_.emplace(step, work());
    return steps_.at(step);
  };
  const Fault fault = draw_fault();
  if (fault == Fault::throttled) return admin_failure("429", AdminFailure::Kind::throttled);
  if (fault == Fault::late || fault == Fault::repeated)
    finish_later([once] { static_cast<void>(once()); });
  if (fault == Fault::late || fault == Fault::request_lost) return admin_failure("no answer");
  auto result = once();
  if (fault == Fault::reply_lost || loses_payout_replies)
    return admin_failure("the reply was lost");
  return result;
}

AdminResult<Transfer> Bank::create_transfer(const UserId& payee, const std::string& account,
                                            const PayoutStep& step) {
  return take_step(step.id, [this, payee, account, step]() -> AdminResult<Transfer> {
    if (step.amount.minor > shop_) {
      count("transfer refused");
      return admin_failure("balance_insufficient", AdminFailure::Kind::rejected);
    }
    count("transfer");
    shop_ -= step.amount.minor;
    accounts_[account].balance += step.amount.minor;
    const std::string reference = "tr_" + std::to_string(payouts.size());
    payouts.push_back({payee, account, {reference, step.id, mode(), step.amount, {}, now_()}});
    on_transfer(payee, step.id);
    return payouts.back().transfer;
  });
}

AdminResult<Transfer> Bank::reverse_transfer(const PayoutStep& step) {
  return take_step(step.id, [this, step]() -> AdminResult<Transfer> {
    GatewayPayout& payout =
        *std::find_if(payouts.begin(), payouts.end(), [&](const GatewayPayout& each) {
          return each.transfer.reference == step.reverses.value().reference;
        });
    Transfer& transfer = payout.transfer;
    Cents& balance = accounts_[payout.account].balance;
    if (step.amount.minor > std::min(balance, transfer.amount.minor - transfer.reversed.minor)) {
      count("reversal refused");
      return admin_failure("balance_insufficient", AdminFailure::Kind::rejected);
    }
    count("payout reversed");
    balance -= step.amount.minor;
    shop_ += step.amount.minor;
    transfer.reversed.minor += step.amount.minor;
    return transfer;
  });
}

AdminResult<std::vector<Transfer>> Bank::transfers_to(const UserId& payee, TimeMs since) {
  if (draw_fault() == Fault::reply_lost) return admin_failure("the reply was lost");
  std::vector<Transfer> found;
  for (const GatewayPayout& payout : payouts)
    if (payout.account == account_of(payee) && payout.transfer.at > since)
      found.push_back(payout.transfer);
  return found;
}

void Bank::pay_out(const UserId& payee) {
  PayeeAccount& account = accounts_[account_of(payee)];
  account.paid_out += std::exchange(account.balance, 0);
}

void Bank::pay_back(const UserId& payee) {
  PayeeAccount& account = accounts_[account_of(payee)];
  account.balance += std::exchange(account.paid_out, 0);
}

Cents Bank::received_by(const UserId& payee) const {
  const auto found = accounts_.find(account_of(payee));
  return found == accounts_.end() ? 0 : found->second.balance + found->second.paid_out;
}

}  // namespace usher::sim::shop

#include "actors/market/domain/sales/seller.hpp"

namespace usher {

const PayoutAccount* Seller::State::account_in(PaymentMode mode) const {
  for (const PayoutAccount& account : accounts)
    if (account.mode == mode) return &account;
  return nullptr;
}

Seller::Decision Seller::decide(const State* state, const Command& command, TimeMs) {
  const PayoutAccount& account = std::get<RecordAccount>(command).account;
  const PayoutAccount* known = state ? state->account_in(account.mode) : nullptr;
  if (known && (known->id != account.id || *known == account)) return Accepted<Event, Effect>{};
  return Accepted<Event, Effect>{{AccountRecorded{account}}, {}};
}

Seller::State Seller::evolve(const State* state, const Event& event) {
  const PayoutAccount& account = std::get<AccountRecorded>(event).account;
  State next = state ? *state : State{};
  std::erase_if(next.accounts, [&](const PayoutAccount& old) { return old.mode == account.mode; });
  next.accounts.push_back(account);
  return next;
}

}  // namespace usher

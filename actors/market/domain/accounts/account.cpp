#include "actors/market/domain/accounts/account.hpp"

#include <algorithm>

namespace usher {
namespace {

Account::Decision handle(const Account::State* account, const Account::SignUp& sign_up,
                         TimeMs now) {
  if (account && (!account->closed || account->user == sign_up.user))
    return reject(Rejection::email_in_use);
  if (!sign_up.registration)
    return Accepted<Account::Event, Account::Effect>{
        {Account::SignedUp{sign_up.user, sign_up.email, sign_up.password_hash, now}}, {}};
  Accepted<Account::Event, Account::Effect> accepted{
      {Account::SignedUp{sign_up.user, {}, {}, now, sign_up.registration->place, sign_up.alias_of},
       Account::DetailsSet{sign_up.registration->address, sign_up.email, sign_up.password_hash}},
      {}};
  if (sign_up.language) accepted.events.emplace_back(Account::LanguageSet{*sign_up.language});
  if (sign_up.is_proved) accepted.events.emplace_back(Account::Proved{now});
  return accepted;
}

Account::SignedOut end_of_sessions(const Account::State& account, TimeMs now) {
  return {account.user, std::max(account.session_version + 1, static_cast<std::uint64_t>(now)),
          now};
}

Account::Decision handle(const Account::State* account, const Account::SetLanguage& set, TimeMs) {
  if (!account || account->closed) return reject(Rejection::not_found);
  Accepted<Account::Event, Account::Effect> accepted;
  if (account->language.value_or("") != set.language)
    accepted.events.emplace_back(Account::LanguageSet{set.language});
  return accepted;
}

Account::Decision handle(const Account::State* account, const Account::AddAlias& add, TimeMs) {
  if (!account || !account->is_active()) return reject(Rejection::not_found);
  if (!account->can_change_address()) return reject(Rejection::address_not_changeable);
  return Accepted<Account::Event, Account::Effect>{{Account::AliasAdded{add.alias}}, {}};
}

Account::Decision handle(const Account::State* account, const Account::ChangeAddress& change,
                         TimeMs now) {
  if (!account || !account->is_active()) return reject(Rejection::not_found);
  if (!account->aliases || account->aliases->back() != change.alias ||
      change.checked_hash != account->password_hash)
    return reject(Rejection::stale_version);
  return Accepted<Account::Event, Account::Effect>{
      {Account::Updated{Account::Change::change_address, {}, now},
       Account::DetailsSet{change.address, change.email, account->password_hash},
       end_of_sessions(*account, now)},
      {}};
}

Account::Decision handle(const Account::State* account, const Account::Prove& prove, TimeMs now) {
  if (!account || !account->is_active()) return reject(Rejection::not_found);
  if (prove.session_version != account->session_version) return reject(Rejection::stale_version);
  Accepted<Account::Event, Account::Effect> accepted;
  if (account->is_proved) return accepted;
  accepted.events.emplace_back(Account::Proved{now});
  if (!prove.removes_password) return accepted;
  accepted.events.emplace_back(Account::Updated{Account::Change::set_password, {}, now});
  if (account->address)
    accepted.events.emplace_back(Account::DetailsSet{*account->address, account->email, {}});
  accepted.events.emplace_back(end_of_sessions(*account, now));
  return accepted;
}

Account::Decision with_factor(std::optional<SecondFactor> factor) {
  return Accepted<Account::Event, Account::Effect>{
      {Account::SecondFactorChanged{std::move(factor)}}, {}};
}

Account::Decision handle(const Account::State* account, const Account::SetSecondFactor& set,
                         TimeMs now) {
  if (!account || account->closed) return reject(Rejection::not_found);
  if (set.session_version != account->session_version) return reject(Rejection::stale_version);
  if (!set.factor && !account->second_factor) return Accepted<Account::Event, Account::Effect>{};
  auto decided = with_factor(set.factor);
  decided->events.emplace_back(end_of_sessions(*account, now));
  return decided;
}

Account::Decision handle(const Account::State* account, const Account::CountAttempt&, TimeMs now) {
  if (!account || !account->second_factor) return reject(Rejection::wrong_second_factor);
  SecondFactor factor = *account->second_factor;
  if (factor.pause_ms(now) > 0) return reject(Rejection::second_factor_paused);
  ++factor.attempts;
  factor.attempted_at = now;
  return with_factor(std::move(factor));
}

Account::Decision handle(const Account::State* account, const Account::UseCode& use, TimeMs) {
  if (!account || !account->second_factor) return reject(Rejection::wrong_second_factor);
  SecondFactor factor = *account->second_factor;
  if (use.step <= factor.last_step && std::erase(factor.recovery_digests, use.recovery_digest) == 0)
    return reject(Rejection::wrong_second_factor);
  factor.last_step = std::max(factor.last_step, use.step);
  factor.attempts = 0;
  return with_factor(std::move(factor));
}

Account::Decision handle(const Account::State* account, const Account::FinishClosing& finish,
                         TimeMs now) {
  if (!account) return reject(Rejection::not_found);
  Accepted<Account::Event, Account::Effect> accepted;
  if (!account->closing) return accepted;
  if (!account->closing->email.empty()) accepted.events.emplace_back(Account::DetailsErased{now});
  if (finish.is_after_grace) accepted.events.emplace_back(Account::ClosingFinished{now});
  return accepted;
}

Account::Decision handle(const Account::State* account, const Account::Remind&, TimeMs) {
  if (!account) return reject(Rejection::not_found);
  Accepted<Account::Event, Account::Effect> accepted;
  if (account->closing) accepted.effects.emplace_back();
  return accepted;
}

// Sessions may be ahead of their account, which has come back from a backup: the one that asks, and
// others that nobody knows of. Versions follow the clock, so that these end all the same.
Account::Decision handle(const Account::State* account, const Account::SignOut& sign_out,
                         TimeMs now) {
  if (!account || account->user != sign_out.user) return reject(Rejection::not_found);
  if (sign_out.session_version < account->session_version)
    return Accepted<Account::Event, Account::Effect>{};
  const auto version = std::max(sign_out.session_version + 1, static_cast<std::uint64_t>(now));
  return Accepted<Account::Event, Account::Effect>{
      {Account::SignedOut{account->user, version, now}}, {}};
}

bool may_request_link(const std::vector<TimeMs>& earlier, TimeMs now) {
  return earlier.size() < Account::links_max || now - earlier.front() >= Account::links_window_ms;
}

bool has_effect(const Account::State& account, Account::Change change, TimeMs now) {
  switch (change) {
    case Account::Change::request_confirmation:
      return !account.confirmed && may_request_link(account.confirmations_requested, now);
    case Account::Change::request_reset:
      return !account.blocked && may_request_link(account.resets_requested, now);
    case Account::Change::confirm_address:
      return !account.confirmed;
    case Account::Change::block:
      return !account.blocked;
    case Account::Change::unblock:
      return account.blocked;
    case Account::Change::change_address:  // it has its own command
      return false;
    case Account::Change::set_password:
    case Account::Change::close:
      break;
  }
  return true;
}

Account::Decision handle(const Account::State* account, const Account::Update& update, TimeMs now) {
  using Change = Account::Change;
  if (!account || account->user != update.user) return reject(Rejection::not_found);
  // Lifting the block of a closed account releases its money.
  if (account->closed && !(account->blocked && update.change == Change::unblock))
    return reject(Rejection::not_found);
  const bool needs_password =
      update.change == Change::set_password || update.change == Change::close;
  if (needs_password && account->blocked && !update.by_operator)
    return reject(Rejection::not_owner);
  if (needs_password && update.checked_hash != account->password_hash)
    return reject(Rejection::stale_version);

  Accepted<Account::Event, Account::Effect> accepted;
  if (!has_effect(*account, update.change, now)) return accepted;
  const bool is_erasable = account->address.has_value();
  Account::Updated updated{update.change, is_erasable ? "" : update.new_hash, now};
  if (update.change == Change::close && update.grace_ms)
    updated.grace_until = now + *update.grace_ms;
  accepted.events.emplace_back(std::move(updated));
  if (is_erasable && update.change == Change::set_password)
    accepted.events.emplace_back(
        Account::DetailsSet{*account->address, account->email, update.new_hash});
  if (is_erasable && update.change == Change::close && !update.grace_ms)
    accepted.events.emplace_back(Account::DetailsErased{now});
  if (needs_password || update.change == Change::block)
    accepted.events.emplace_back(end_of_sessions(*account, now));
  return accepted;
}

void note_link(std::vector<TimeMs>& times, TimeMs at) {
  times.push_back(at);
  if (times.size() > Account::links_max) times.erase(times.begin());
}

void close(Account::State& account) {
  account.closed = account.was_closed = true;
  account.email.clear();
  account.password_hash.clear();
  account.address.reset();
  account.is_proved.reset();
  account.second_factor.reset();
}

void forget_address(Account::State& account) {
  close(account);
  account.confirmed = false;
  if (account.closing) account.closing->email.clear();
}

void apply(Account::State& account, const Account::Updated& e) {
  switch (e.change) {
    case Account::Change::request_confirmation:
      return note_link(account.confirmations_requested, e.at);
    case Account::Change::request_reset:
      return note_link(account.resets_requested, e.at);
    case Account::Change::confirm_address:
      account.confirmed = true;
      break;
    case Account::Change::change_address:
      account.confirmed = true;
      account.address_changed_at = e.at;
      break;
    case Account::Change::set_password:
      account.password_hash = e.new_hash;
      break;
    case Account::Change::block:
    case Account::Change::unblock:
      account.blocked = e.change == Account::Change::block;
      break;
    case Account::Change::close:
      account.closing.reset();
      if (!e.grace_until) return forget_address(account);
      account.closing = Account::Closing{*e.grace_until, account.email};
      close(account);
  }
}
// A history can end between the erased event and the closing. The account is then closed too, and
// what it has on sale is stopped. An offline rewrite gives a closed account its address back.
void apply(Account::State& account, const Account::DetailsSet& e) {
  if (e.address.empty()) {
    account.closing = Account::Closing{account.created_at, {}};
    return forget_address(account);
  }
  if (account.closing) {
    account.closing->email = e.email;
    return;
  }
  account.address = e.address;
  account.email = e.email;
  account.password_hash = e.password_hash;
}
void apply(Account::State& account, const Account::DetailsErased&) { forget_address(account); }
void apply(Account::State& account, const Account::ClosingFinished&) {
  forget_address(account);
  account.closing.reset();
}
// In a stream that is named by the address, the link limits outlast a closed account.
void apply(Account::State& account, const Account::SignedUp& e) {
  account.user = e.user;
  account.email = e.email;
  account.password_hash = e.password_hash;
  account.created_at = e.at;
  account.alias_of = e.alias_of;
  account.language.reset();
  account.closed = account.confirmed = false;
  account.closing.reset();
}
void apply(Account::State& account, const Account::LanguageSet& e) {
  account.language = e.language;
}
void apply(Account::State& account, const Account::AliasAdded& e) {
  if (!account.aliases) account.aliases.emplace();
  account.aliases->push_back(e.alias);
}
void apply(Account::State& account, const Account::Proved&) {
  if (account.closed) return;  // its details have been erased since
  account.confirmed = true;
  account.is_proved = true;
}
void apply(Account::State& account, const Account::SecondFactorChanged& e) {
  if (!account.closed) account.second_factor = e.factor;
}
void apply(Account::State& account, const Account::SignedOut& e) {
  account.session_version = e.session_version;
}

}  // namespace

Account::Decision Account::decide(const State* state, const Command& command, TimeMs now) {
  return std::visit([&](const auto& c) { return handle(state, c, now); }, command);
}

Account::State Account::evolve(const State* state, const Event& event) {
  State next = state ? *state : State{};
  std::visit([&](const auto& e) { apply(next, e); }, event);
  return next;
}

std::vector<Reminder> Account::reminders(const State& state) {
  if (!state.closing) return {};
  return {{ReminderName::closing, state.closing->grace_until}};
}

}  // namespace usher

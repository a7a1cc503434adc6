#include "http/accounts/sign_in_guard.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "actors/market/core/sealing.hpp"
#include "base/hex.hpp"
#include "http/front/rate_limit.hpp"

namespace usher::http {
namespace {

constexpr std::size_t doublings_max = 20;

std::string account_key(std::string_view account) { return 'a' + std::string{account}; }
std::string address_key(std::string_view client) { return 'c' + client_key(client); }

// What guards tell each other: how it went, the client's address, a blank, the account.
constexpr char has_failed = '-', has_succeeded = '+', has_closed = '~';
std::string news_of(char how, std::string_view account, std::string_view client) {
  return std::string{how}.append(client).append(" ").append(account);
}

// The first line, which is cut off; nullopt: there is no whole one.
std::optional<std::string_view> cut_line(std::string_view& text) {
  const auto end = text.find('\n');
  if (end == std::string_view::npos) return std::nullopt;
  const auto line = text.substr(0, end);
  text.remove_prefix(end + 1);
  return line;
}

}  // namespace

std::string SignInGuard::hashed(std::string_view account) const {
  constexpr std::size_t hash_bytes = 16;
  return to_hex(hmac_of(key_, "sign-in " + std::string{account}).substr(0, hash_bytes));
}

std::string SignInGuard::pair_name(std::string_view account, std::string_view client) const {
  return client_key(client) + ' ' + hashed(account);
}

template <class Entry>
const Entry* SignInGuard::find(const Table<Entry>& table, const std::string& name) {
  const auto found = table.by_name.find(name);
  return found == table.by_name.end() ? nullptr : &*found->second;
}

template <class Entry>
Entry& SignInGuard::get(Table<Entry>& table, const std::string& name) {
  if (const auto found = table.by_name.find(name); found != table.by_name.end()) {
    table.entries.splice(table.entries.begin(), table.entries, found->second);
    return table.entries.front();
  }
  if (table.entries.size() >= pauses_.remembered_max) {
    table.by_name.erase(table.entries.back().name);
    table.entries.pop_back();
  }
  table.entries.push_front({});
  table.entries.front().name = name;
  table.by_name[name] = table.entries.begin();
  return table.entries.front();
}

std::optional<int> SignInGuard::pause(std::string_view account, std::string_view client,
                                      TimeMs now) const {
  if (pauses_.failures_free == 0) return std::nullopt;
  const auto pair = pair_name(account, client);
  const std::lock_guard lock{mutex_};
  if (find(friends_, pair) != nullptr) return std::nullopt;
  TimeMs until = 0;
  for (const auto& name : {account_key(account), address_key(client)})
    if (const auto* known = find(failures_, name)) until = std::max(until, known->until);
  if (until <= now) return std::nullopt;
  constexpr DurationMs second = 1'000;
  return static_cast<int>((until - now + second - 1) / second);
}

bool SignInGuard::knows(std::string_view account, std::string_view client) const {
  const auto pair = pair_name(account, client);
  const std::lock_guard lock{mutex_};
  return find(friends_, pair) != nullptr;
}

// False: an address that has signed in there before does not count.
bool SignInGuard::count_failure(std::string_view account, std::string_view client, TimeMs now) {
  const auto pair = pair_name(account, client);
  const std::lock_guard lock{mutex_};
  if (find(friends_, pair) != nullptr) return false;
  const std::array counted{std::pair{account_key(account), pauses_.failures_free},
                           std::pair{address_key(client), pauses_.address_failures_free}};
  for (const auto& [name, free] : counted) {
    Failures& failures = get(failures_, name);
    if (failures.count > 0 && now - failures.last > pauses_.forgotten_after_ms) failures.count = 0;
    failures.last = now;
    if (++failures.count < free) continue;
    const auto doublings = std::min(failures.count - free, doublings_max);
    failures.until = now + std::min(pauses_.pause_ms_min << doublings, pauses_.pause_ms_max);
  }
  return true;
}

// Those who guess at this account have not become better: what they have failed stays, but not for
// this address.
void SignInGuard::remember_friend(std::string_view account, std::string_view client) {
  const auto name = pair_name(account, client);
  const std::lock_guard lock{mutex_};
  has_new_friends_ = has_new_friends_ || find(friends_, name) == nullptr;
  (void)get(friends_, name);
}

void SignInGuard::failed(std::string_view account, std::string_view client, TimeMs now) {
  if (pauses_.failures_free == 0) return;
  if (count_failure(account, client, now) && tell_) tell_(news_of(has_failed, account, client));
}

void SignInGuard::succeeded(std::string_view account, std::string_view client) {
  if (pauses_.failures_free == 0) return;
  remember_friend(account, client);
  if (tell_) tell_(news_of(has_succeeded, account, client));
}

void SignInGuard::closed(std::string_view account) {
  forget_friends(account);
  if (tell_) tell_(news_of(has_closed, account, ""));
}

void SignInGuard::forget_friends(std::string_view account) {
  const std::string hash = hashed(account);
  const std::lock_guard lock{mutex_};
  friends_.entries.remove_if([&](const Friend& known) {
    if (std::string_view{known.name}.substr(known.name.find(' ') + 1) != hash) return false;
    friends_.by_name.erase(known.name);
    has_new_friends_ = true;
    return true;
  });
}

void SignInGuard::hear(std::string_view news, TimeMs now) {
  const auto end = news.find(' ');
  if (pauses_.failures_free == 0 || end == std::string_view::npos || end == 0) return;
  const auto client = news.substr(1, end - 1), account = news.substr(end + 1);
  if (news.front() == has_failed) (void)count_failure(account, client, now);
  if (news.front() == has_succeeded) remember_friend(account, client);
  if (news.front() == has_closed) forget_friends(account);
}

std::optional<std::string> SignInGuard::friends_to_keep() {
  const std::lock_guard lock{mutex_};
  if (!std::exchange(has_new_friends_, false)) return std::nullopt;
  std::string kept;
  for (auto each = friends_.entries.rbegin(); each != friends_.entries.rend(); ++each)
    kept.append(each->name).append("\n");
  return kept;
}

void SignInGuard::befriend(std::string_view kept) {
  const std::lock_guard lock{mutex_};
  while (const auto line = cut_line(kept)) {
    std::string name{*line};
    // Release 0.3.0 kept the address itself.
    if (name.find('@') != std::string::npos) {
      const std::size_t account = name.find(' ') + 1;
      name.replace(account, std::string::npos, hashed(line->substr(account)));
      has_new_friends_ = true;
    }
    (void)get(friends_, name);
  }
}

std::size_t SignInGuard::remembered() const {
  const std::lock_guard lock{mutex_};
  return failures_.entries.size() + friends_.entries.size();
}

}  // namespace usher::http

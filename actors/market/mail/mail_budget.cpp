#include "actors/market/mail/mail_budget.hpp"

#include <algorithm>
#include <utility>

namespace usher {

// Many providers deliver a.b+tag@host to ab@host, so these spellings share their counters.
MailBudget::Counter& MailBudget::counter_of(std::string_view account_name, MailKind kind) {
  const auto at = std::min(account_name.rfind('@'), account_name.size());
  std::string key{account_name.substr(0, std::min(at, account_name.find('+')))};
  std::erase_if(key, [](char c) { return c == '.' || c == '"' || c == '\\'; });
  key.append(account_name.substr(at)).push_back(static_cast<char>(kind));

  if (const auto found = recent_.find(key); found != recent_.end()) return found->second;
  const auto old = older_.extract(key);
  if (recent_.size() >= counters_max / 2) older_ = std::exchange(recent_, {});
  return recent_[key] = old ? old.mapped() : Counter{};
}

bool MailBudget::take(std::string_view account_name, bool is_confirmed, MailKind kind, TimeMs now) {
  const bool is_link = kind == MailKind::confirm_address || kind == MailKind::reset_password;
  const bool is_caused_by_others =
      is_link || kind == MailKind::sale || kind == MailKind::transfer_received;
  if (is_confirmed && !is_caused_by_others) return true;
  // The account itself limits these, and its aliases must not use up the owner's resets.
  if (is_confirmed && kind == MailKind::reset_password) return true;

  const DurationMs window_ms = is_confirmed ? 3'600'000 : 86'400'000;
  Counter& counter = counter_of(account_name, kind);
  if (counter.count == 0 || now - counter.since >= window_ms) counter = {now, 0};
  if (counter.count >= (is_link ? links_max : notices_max_)) return false;
  ++counter.count;
  return true;
}

void MailBudget::give_back(std::string_view account_name, MailKind kind) {
  if (Counter& counter = counter_of(account_name, kind); counter.count > 0) --counter.count;
}

}  // namespace usher

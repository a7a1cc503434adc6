#include "actors/market/mail/mail_budget.hpp"

#include <algorithm>
#include <utility>

namespace usher {

// Many providers deliver a.b+tag@host to ab@host, so all tagged spellings share their counters.
// The address without a tag has its own, because anybody can register a tagged one and use those
// up. Without a tag, dots count except at Gmail, which is known to ignore them.
std::string MailBudget::mailbox_of(std::string_view account_name) {
  const auto at = std::min(account_name.rfind('@'), account_name.size());
  const std::string_view domain = account_name.substr(at);
  const auto tag = std::min(at, account_name.find('+'));
  const bool is_gmail = domain == "@gmail.com" || domain == "@googlemail.com";
  std::string key{account_name.substr(0, tag)};
  std::erase_if(key, [](char c) { return c == '"' || c == '\\'; });
  if (tag < at || is_gmail) std::erase(key, '.');
  key.append(tag < at ? "+" : "").append(is_gmail ? "@gmail.com" : domain);
  return key;
}

MailBudget::Counter& MailBudget::counter_of(std::string_view account_name, MailKind kind,
                                            bool is_repeat) {
  const std::string key =
      mailbox_of(account_name) + static_cast<char>(kind) + (is_repeat ? 'r' : 'f');
  if (const auto found = recent_.find(key); found != recent_.end()) return found->second;
  const auto old = older_.extract(key);
  if (recent_.size() >= counters_max / 2) older_ = std::exchange(recent_, {});
  return recent_[key] = old ? old.mapped() : Counter{};
}

static bool is_account_link(MailKind kind) {
  return kind == MailKind::confirm_address || kind == MailKind::reset_password ||
         kind == MailKind::change_address || kind == MailKind::sign_in_link;
}

bool MailBudget::is_exempt(bool is_confirmed, MailKind kind) {
  const bool is_caused_by_others =
      is_account_link(kind) || kind == MailKind::sale || kind == MailKind::transfer_received;
  // The account itself limits resets, and its aliases must not use up the owner's.
  return is_confirmed && (!is_caused_by_others || kind == MailKind::reset_password);
}

bool MailBudget::take(std::string_view account_name, bool is_confirmed, MailKind kind, TimeMs now,
                      bool is_repeat) {
  if (is_exempt(is_confirmed, kind)) return true;
  // A sign-in link works for an hour, so whoever uses up the count leaves its owner a valid one.
  const DurationMs window_ms =
      is_confirmed || kind == MailKind::sign_in_link ? 3'600'000 : 86'400'000;
  Counter& counter = counter_of(account_name, kind, is_repeat);
  if (counter.count == 0 || now - counter.since >= window_ms) counter = {now, 0};
  if (counter.count >= (is_account_link(kind) ? links_max : notices_max_)) return false;
  ++counter.count;
  return true;
}

void MailBudget::give_back(std::string_view account_name, MailKind kind, bool is_repeat) {
  if (Counter& counter = counter_of(account_name, kind, is_repeat); counter.count > 0)
    --counter.count;
}

std::size_t MailRate::take(std::size_t wanted, TimeMs now, std::size_t kept) {
  constexpr std::int64_t minute_ms = 60'000, burst_ms = 1'000;
  if (per_minute_ == 0) return wanted;
  const std::int64_t elapsed_ms = std::min(now - std::exchange(counted_at_, now), minute_ms);
  // What has accrued towards the next mail is kept, so that polling does not lower the rate.
  credit_ = std::min(credit_ + elapsed_ms * per_minute_, minute_ms - 1 + burst_ms * per_minute_);
  const auto available = static_cast<std::size_t>(credit_ / minute_ms);
  const std::size_t allowed = std::min(wanted, available - std::min(available, kept));
  credit_ -= static_cast<std::int64_t>(allowed) * minute_ms;
  return allowed;
}

std::size_t SharedMailRate::take(std::uint64_t sender, std::size_t wanted, TimeMs now) {
  std::erase_if(waiting_, [now](const Waiting& each) { return now - each.asked_at > turn_ms_max; });
  auto own = std::ranges::find(waiting_, sender, &Waiting::sender);
  if (own == waiting_.end()) own = waiting_.insert(own, Waiting{});
  *own = {sender, now, wanted};
  std::size_t wanted_ahead = 0;
  for (auto each = waiting_.begin(); each != own; ++each) wanted_ahead += each->wanted;
  const std::size_t allowed = rate_.take(wanted, now, wanted_ahead);
  if (allowed > 0) waiting_.erase(own);
  return allowed;
}

}  // namespace usher

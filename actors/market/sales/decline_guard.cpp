#include "actors/market/sales/decline_guard.hpp"

#include <algorithm>
#include <array>
#include <iterator>

#include "actors/market/domain/sales/decline.hpp"

namespace usher {
namespace {

// Followed by the payment's id and the address.
constexpr std::string_view decline_news = "declined:";

bool blames_the_card(std::string_view why) {
  static constexpr std::array codes = {
      decline::card_declined,           decline::insufficient_funds, decline::expired_card,
      decline::incorrect_number,        decline::incorrect_cvc,      decline::processing_error,
      decline::authentication_required, decline::card_unusable};
  return std::ranges::contains(codes, why);
}

}  // namespace

void DeclineGuard::Window::add(const std::string& key, const PaymentId& payment, TimeMs at) {
  const Entry entry{key, payment};
  if (times_.emplace(entry, at).second) by_time_.emplace(at, entry);
}

void DeclineGuard::Window::trim(TimeMs expired_at, std::size_t size_max) {
  while (!by_time_.empty() &&
         (by_time_.begin()->first <= expired_at || by_time_.size() > size_max)) {
    times_.erase(by_time_.begin()->second);
    by_time_.erase(by_time_.begin());
  }
}

std::multiset<TimeMs> DeclineGuard::Window::times_of(const std::string& key) const {
  std::multiset<TimeMs> times;
  if (times_.empty()) return times;
  for (auto each = times_.lower_bound({key, PaymentId{}});
       each != times_.end() && each->first.first == key; ++each)
    times.insert(each->second);
  return times;
}

void DeclineGuard::Window::remove(const std::string& key, const PaymentId& payment) {
  if (times_.empty()) return;
  const auto entry = times_.extract(Entry{key, payment});
  if (!entry) return;
  by_time_.erase(std::find_if(by_time_.lower_bound(entry.mapped()), by_time_.end(),
                              [&](const auto& each) { return each.second == entry.key(); }));
}

DurationMs DeclineGuard::Tally::wait_ms(const std::string& key, std::size_t max,
                                        TimeMs expired_at) const {
  constexpr DurationMs open_attempt_wait_ms = 1'000;
  if (max == 0) return 0;
  const auto times = declined.times_of(key);
  if (times.size() >= max)
    return *std::prev(times.end(), static_cast<std::ptrdiff_t>(max)) - expired_at;
  const std::size_t counted = times.size() + challenged.times_of(key).size();
  if (counted == 0) return 0;
  const auto open = in_flight.find(key);
  return counted + (open == in_flight.end() ? 0 : open->second) >= max ? open_attempt_wait_ms : 0;
}

void DeclineGuard::Tally::end(const std::string& key, const PaymentId& payment, Outcome outcome,
                              TimeMs now) {
  if (outcome == Outcome::challenged) challenged.add(key, payment, now);
  if (outcome == Outcome::settled) challenged.remove(key, payment);
}

void DeclineGuard::trim(TimeMs now) {
  for (Tally* tally : {&buyers_, &addresses_})
    for (Window* window : {&tally->declined, &tally->challenged})
      window->trim(now - limits_.window_ms, limits_.remembered_max);
}

void DeclineGuard::land(Attempt& attempt) {
  if (!std::exchange(attempt.is_in_flight, false)) return;
  --in_flight_;
  const auto count_out = [](Tally& tally, const std::string& key) {
    const auto count = tally.in_flight.find(key);
    if (--count->second == 0) tally.in_flight.erase(count);
  };
  count_out(buyers_, attempt.buyer);
  count_out(addresses_, attempt.address);
}

std::optional<int> DeclineGuard::begin_attempt(const PaymentId& payment, const UserId& buyer,
                                               const std::string& address, TimeMs now) {
  trim(now);
  const TimeMs expired_at = now - limits_.window_ms;
  const auto longest_ms =
      std::max(buyers_.wait_ms(buyer.text, limits_.per_buyer_max, expired_at),
               addresses_.wait_ms(address, limits_.per_address_max, expired_at));
  if (longest_ms > 0) return static_cast<int>((longest_ms + 999) / 1'000);

  if (open_.size() >= limits_.remembered_max) land(open_.extract(open_.begin()).mapped());
  if (open_.try_emplace(payment, buyer.text, address).second) {
    ++in_flight_;
    ++buyers_.in_flight[buyer.text];
    ++addresses_.in_flight[address];
  }
  return std::nullopt;
}

void DeclineGuard::end_attempt(const PaymentId& payment, Outcome outcome, TimeMs now) {
  const auto attempt = open_.find(payment);
  if (attempt == open_.end()) return;
  land(attempt->second);
  buyers_.end(attempt->second.buyer, payment, outcome, now);
  addresses_.end(attempt->second.address, payment, outcome, now);
  if (outcome == Outcome::settled) open_.erase(attempt);
}

void DeclineGuard::settle(const PaymentId& payment) { end_attempt(payment, Outcome::settled, 0); }

void DeclineGuard::count(const PaymentId& payment, const UserId& buyer, std::string_view code,
                         TimeMs at) {
  if (!blames_the_card(code)) return;
  if (limits_.per_buyer_max > 0) buyers_.declined.add(buyer.text, payment, at);
  trim(at);
  const auto attempt = open_.extract(payment);
  if (!attempt) return;
  land(attempt.mapped());
  const std::string& address = attempt.mapped().address;
  buyers_.end(buyer.text, payment, Outcome::settled, at);
  addresses_.end(address, payment, Outcome::settled, at);
  if (limits_.per_address_max == 0) return;
  addresses_.declined.add(address, payment, at);
  if (tell_) tell_(std::string{decline_news} + payment.hex() + address);
}

bool is_decline_news(std::string_view news) { return news.starts_with(decline_news); }

void DeclineGuard::hear(std::string_view news, TimeMs now) {
  constexpr std::size_t id_digits = 2 * PaymentId::size;
  if (limits_.per_address_max == 0 || !is_decline_news(news)) return;
  news.remove_prefix(decline_news.size());
  const auto payment = PaymentId::parse(news.substr(0, id_digits));
  if (!payment) return;
  addresses_.declined.add(std::string{news.substr(id_digits)}, *payment, now);
  trim(now);
}

}  // namespace usher

#include "http/requests/decline_guard.hpp"

#include <algorithm>
#include <array>
#include <iterator>

#include "actors/market/domain/decline.hpp"

namespace usher::http {
namespace {

// Followed by the payment's id and the address. Older nodes ignore news with this prefix.
constexpr std::string_view decline_news = "declined:";

bool blames_the_card(std::string_view why) {
  static constexpr std::array codes = {
      decline::card_declined,           decline::insufficient_funds, decline::expired_card,
      decline::incorrect_number,        decline::incorrect_cvc,      decline::processing_error,
      decline::authentication_required, decline::card_unusable};
  return std::find(codes.begin(), codes.end(), why) != codes.end();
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
  for (auto each = times_.lower_bound({key, PaymentId{}});
       each != times_.end() && each->first.first == key; ++each)
    times.insert(each->second);
  return times;
}

void DeclineGuard::trim(TimeMs now) {
  buyers_.trim(now - limits_.window_ms, limits_.remembered_max);
  addresses_.trim(now - limits_.window_ms, limits_.remembered_max);
}

std::optional<int> DeclineGuard::begin_attempt(const PaymentId& payment, const UserId& buyer,
                                               const std::string& address, TimeMs now) {
  if (is_off()) return std::nullopt;
  const std::lock_guard lock{mutex_};
  trim(now);
  const auto wait_ms = [&](const std::multiset<TimeMs>& times, std::size_t max) -> DurationMs {
    if (max == 0 || times.size() < max) return 0;
    return *std::prev(times.end(), static_cast<std::ptrdiff_t>(max)) + limits_.window_ms - now;
  };
  const auto of_buyer = buyers_.times_of(buyer.text);
  const auto longest_ms = std::max(wait_ms(of_buyer, limits_.per_buyer_max),
                                   wait_ms(addresses_.times_of(address), limits_.per_address_max));
  if (longest_ms > 0) return static_cast<int>((longest_ms + 999) / 1'000);
  if (!of_buyer.empty() && of_buyer.size() + in_flight_.count(buyer) >= limits_.per_buyer_max)
    return 1;

  in_flight_.insert(buyer);
  if (address_of_.size() >= limits_.remembered_max) address_of_.erase(address_of_.begin());
  if (limits_.per_address_max > 0) address_of_.emplace(payment, address);
  return std::nullopt;
}

void DeclineGuard::end_attempt(const PaymentId& payment, const UserId& buyer, bool is_open) {
  if (is_off()) return;
  const std::lock_guard lock{mutex_};
  if (const auto one = in_flight_.find(buyer); one != in_flight_.end()) in_flight_.erase(one);
  if (!is_open) address_of_.erase(payment);
}

void DeclineGuard::count(const PaymentId& payment, const UserId& buyer, std::string_view code,
                         TimeMs at) {
  if (is_off() || !blames_the_card(code)) return;
  std::unique_lock lock{mutex_};
  if (limits_.per_buyer_max > 0) buyers_.add(buyer.text, payment, at);
  const auto address = address_of_.extract(payment);
  if (address) addresses_.add(address.mapped(), payment, at);
  trim(at);
  lock.unlock();
  if (address && tell_) tell_(std::string{decline_news} + payment.hex() + address.mapped());
}

void DeclineGuard::hear(std::string_view news, TimeMs now) {
  constexpr std::size_t id_digits = 2 * PaymentId::size;
  if (limits_.per_address_max == 0 || !news.starts_with(decline_news)) return;
  news.remove_prefix(decline_news.size());
  const auto payment = PaymentId::parse(news.substr(0, id_digits));
  if (!payment) return;
  const std::lock_guard lock{mutex_};
  addresses_.add(std::string{news.substr(id_digits)}, *payment, now);
  trim(now);
}

}  // namespace usher::http

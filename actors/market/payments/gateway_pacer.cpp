#include "actors/market/payments/gateway_pacer.hpp"

#include <algorithm>
#include <utility>

namespace usher {
namespace {

// Followed by two bytes: the endpoint's index and the number of requests.
constexpr std::string_view pacing_prefix = "\xffgateway call";

// A burst may use 1/40 of a second's calls, so that late timers do not lower a high rate.
constexpr std::int64_t bursts_per_second = 40;

}  // namespace

GatewayPacer::Instant::duration GatewayPacer::Bucket::interval() const {
  if (rate <= 0) return {};
  return Instant::duration{std::chrono::seconds{100}} / (rate * used_percent);
}

// The node that has waited for the most turns is ready first.
GatewayPacer::Instant GatewayPacer::Bucket::ready_at() const {
  if (rate <= 0) return paused_until;
  const auto early = interval() * (1 + rate / bursts_per_second) - interval() / (2 + turns_missed);
  return std::max(empty_at - early, paused_until);
}

void GatewayPacer::Bucket::add(std::int64_t requests, bool is_local, Instant now) {
  empty_at = std::max(empty_at, now) + requests * interval();
  turns_missed = is_local ? 0 : turns_missed + 1;
}

GatewayPacer::GatewayPacer(GatewayRates rates, Announce announce) {
  for (Bucket& bucket : endpoints_) bucket.rate = rates.per_endpoint;
  account_.rate = rates.total;
  if (rates.per_endpoint > 0 || rates.total > 0) announce_ = std::move(announce);
}

GatewayPacer::Instant GatewayPacer::ready_at(GatewayEndpoint endpoint) const {
  const std::lock_guard lock{mutex_};
  return std::max(endpoints_[endpoint_index(endpoint)].ready_at(), account_.ready_at());
}

void GatewayPacer::note_call(GatewayEndpoint endpoint, std::uint8_t requests, Instant now) {
  const std::size_t index = endpoint_index(endpoint);
  add(index, requests, /*is_local=*/true, now);
  if (announce_)
    announce_(std::string{pacing_prefix} + static_cast<char>(index) + static_cast<char>(requests));
}

void GatewayPacer::back_off(GatewayEndpoint endpoint, Instant now) {
  const std::lock_guard lock{mutex_};
  endpoints_[endpoint_index(endpoint)].paused_until = now + back_off_time;
}

bool GatewayPacer::hear(std::string_view message, Instant now) {
  if (message.size() != pacing_prefix.size() + 2 || !message.starts_with(pacing_prefix))
    return false;
  const auto index = static_cast<std::uint8_t>(message[pacing_prefix.size()]);
  if (index < endpoints_.size())
    add(index, static_cast<std::uint8_t>(message.back()), /*is_local=*/false, now);
  return true;
}

void GatewayPacer::add(std::size_t endpoint, std::uint8_t requests, bool is_local, Instant now) {
  const std::lock_guard lock{mutex_};
  endpoints_[endpoint].add(1, is_local, now);
  account_.add(requests, is_local, now);
}

}  // namespace usher

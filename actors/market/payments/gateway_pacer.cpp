#include "actors/market/payments/gateway_pacer.hpp"

#include <algorithm>
#include <bitset>
#include <utility>

namespace usher {
namespace {

// Followed by three bytes: the node, the endpoint's index and the number of requests.
constexpr std::string_view pacing_prefix = "\xffgateway call";

// A burst may use 1/40 of a second's calls, so that late timers do not lower a high rate.
constexpr std::int64_t bursts_per_second = 40;

}  // namespace

GatewayPacer::Instant::duration GatewayPacer::Bucket::interval() const {
  if (rate <= 0) return {};
  return Instant::duration{std::chrono::seconds{100}} / (rate * used_percent);
}

std::int64_t GatewayPacer::Bucket::other_nodes() const {
  std::bitset<256> nodes;
  for (const HeardCall& call : heard) nodes.set(call.node);
  return static_cast<std::int64_t>(nodes.count());
}

// A count over one second may be short by one call per node. Taking that for unused capacity would
// make all nodes speed up together.
GatewayPacer::Instant::duration GatewayPacer::Bucket::own_interval() const {
  const std::int64_t others = other_nodes();
  std::int64_t unused = rate;
  for (const HeardCall& call : heard) unused -= call.requests;
  const bool has_spare = (unused - others - 1) * (others + 1) > rate;
  return has_spare ? interval() * rate / unused : interval() * (others + 1);
}

// Nodes that keep to their shares may call close together, which the common bucket allows.
GatewayPacer::Instant GatewayPacer::Bucket::ready_at() const {
  if (rate <= 0) return paused_until;
  const auto tolerance = interval() / 2 + interval() * (rate / bursts_per_second);
  const auto overdraft = interval() * other_nodes() / 2;
  return std::max({empty_at - tolerance - overdraft, own_empty_at - tolerance, paused_until});
}

void GatewayPacer::Bucket::add(std::uint8_t requests, Instant now) {
  empty_at = std::max(empty_at, now) + requests * interval();
  while (!heard.empty() && now - heard.front().at >= std::chrono::seconds{1}) heard.pop_front();
}

void GatewayPacer::Bucket::add_own(std::uint8_t requests, Instant now) {
  add(requests, now);
  own_empty_at = std::max(own_empty_at, now) + requests * own_interval();
}

void GatewayPacer::Bucket::add_heard(const HeardCall& call) {
  add(call.requests, call.at);
  heard.push_back(call);
}

GatewayPacer::GatewayPacer(GatewayRates rates, std::uint8_t node, Announce announce) : node_(node) {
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
  {
    const std::lock_guard lock{mutex_};
    endpoints_[index].add_own(1, now);
    account_.add_own(requests, now);
  }
  if (announce_)
    announce_(std::string{pacing_prefix} + static_cast<char>(node_) + static_cast<char>(index) +
              static_cast<char>(requests));
}

void GatewayPacer::back_off(GatewayEndpoint endpoint, Instant now) {
  const std::lock_guard lock{mutex_};
  endpoints_[endpoint_index(endpoint)].paused_until = now + back_off_time;
}

bool GatewayPacer::hear(std::string_view message, Instant now) {
  if (message.size() != pacing_prefix.size() + 3 || !message.starts_with(pacing_prefix))
    return false;
  message.remove_prefix(pacing_prefix.size());
  const auto node = static_cast<std::uint8_t>(message[0]);
  const auto index = static_cast<std::uint8_t>(message[1]);
  const std::lock_guard lock{mutex_};
  if (index < endpoints_.size()) endpoints_[index].add_heard({now, node, 1});
  account_.add_heard({now, node, static_cast<std::uint8_t>(message[2])});
  return true;
}

}  // namespace usher

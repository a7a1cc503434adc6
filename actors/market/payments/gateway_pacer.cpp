#include "actors/market/payments/gateway_pacer.hpp"

#include <algorithm>
#include <cmath>
#include <utility>
#include <vector>

namespace usher {
namespace {

// Followed by the node in one byte, and by two bytes, the low one first, for the account's demand
// and then for each endpoint's. A reader ignores the endpoints that it does not know.
constexpr std::string_view demand_prefix = "\xffgateway demand";

constexpr std::uint16_t unlimited_demand = UINT16_MAX;
// A node that wakes cannot measure its demand yet. This part of the rate serves a few payments.
constexpr double waking_share = 0.1;
constexpr std::chrono::milliseconds report_delay_max{250};  // that a starting node allows for

// A burst may use 1/40 of a second's calls, so that late timers do not lower a high rate.
constexpr std::int64_t bursts_per_second = 40;

using Duration = GatewayPacer::Instant::duration;

Duration interval_at(double calls_per_second) {
  return std::chrono::duration_cast<Duration>(
      std::chrono::duration<double>{100.0 / (calls_per_second * GatewayPacer::used_percent)});
}

std::uint16_t as_demand(double per_second) {
  return static_cast<std::uint16_t>(std::min(std::ceil(per_second), double{unlimited_demand}));
}

}  // namespace

GatewayPacer::Instant GatewayPacer::Bucket::ready_at() const {
  if (rate <= 0) return paused_until;
  const Duration interval = interval_at(static_cast<double>(rate));
  const Duration tolerance = interval / 2 + interval * (rate / bursts_per_second);
  return std::max(empty_at - tolerance, paused_until);
}

// A node that has used its share up cannot know how much more it needs. Any other asks for enough
// headroom to stay below that.
std::uint16_t GatewayPacer::Bucket::demand_after(Duration elapsed) const {
  constexpr double headroom = 1.25, used_up = 0.9;
  if (busy >= elapsed * used_up) return unlimited_demand;
  return as_demand(headroom * static_cast<double>(requests) /
                   std::chrono::duration<double>{elapsed}.count());
}

std::uint16_t GatewayPacer::Bucket::demand_on_waking() const {
  return requests == 0 ? 0 : as_demand(waking_share * static_cast<double>(rate));
}

GatewayPacer::GatewayPacer(GatewayRates rates, std::uint8_t node, Announce announce) : node_(node) {
  for (Bucket& bucket : buckets_) bucket.rate = rates.per_endpoint;
  buckets_[account].rate = rates.total;
  if (rates.per_endpoint > 0 || rates.total > 0) announce_ = std::move(announce);
}

GatewayPacer::Instant GatewayPacer::ready_at(GatewayEndpoint endpoint) const {
  const std::lock_guard lock{mutex_};
  return std::max(buckets_[endpoint_index(endpoint)].ready_at(), buckets_[account].ready_at());
}

void GatewayPacer::note_call(GatewayEndpoint endpoint, std::uint8_t requests, Instant now) {
  const std::size_t index = endpoint_index(endpoint);
  std::unique_lock lock{mutex_};
  buckets_[index].requests += 1;
  buckets_[account].requests += requests;
  const auto last = reports_.find(node_);
  const bool was_idle = last == reports_.end() || now - last->second.at >= report_lifetime;
  std::string report = was_idle ? new_report(now, /*follows_idleness=*/true) : std::string{};
  space_after(index, 1, now);
  space_after(account, requests, now);
  // A higher demand counts from the next call, so that the others have time to hear of it.
  if (now - reports_[node_].at >= report_interval) report = new_report(now, false);
  lock.unlock();
  if (!report.empty() && announce_) announce_(report);
}

std::string GatewayPacer::new_report(Instant now, bool follows_idleness) {
  Report& report = reports_[node_];
  const Duration elapsed = now - report.at;
  report.at = now;
  report.follows_idleness = follows_idleness;
  for (std::size_t limit = 0; limit < limit_count; ++limit) {
    Bucket& bucket = buckets_[limit];
    report.demands[limit] =
        follows_idleness ? bucket.demand_on_waking() : bucket.demand_after(elapsed);
    bucket.requests = 0;
    bucket.busy = {};
  }
  std::string message = std::string{demand_prefix} + static_cast<char>(node_);
  const auto write = [&](std::size_t limit) {
    message += static_cast<char>(report.demands[limit] & 0xFF);
    message += static_cast<char>(report.demands[limit] >> 8);
  };
  write(account);
  for (std::size_t limit = 0; limit < gateway_endpoint_count; ++limit) write(limit);
  return message;
}

// In calls per second. The smallest demands are met first, and what nobody asks for is divided
// equally. A node that has not asked for an endpoint may still call it once a second.
double GatewayPacer::own_share(std::size_t limit, Instant now) const {
  std::vector<std::pair<std::uint16_t, std::uint8_t>> demands;
  for (const auto& [node, report] : reports_)
    if (now - report.at < report_lifetime) demands.emplace_back(report.demands[limit], node);
  std::sort(demands.begin(), demands.end());
  auto left = static_cast<double>(buckets_[limit].rate);
  double own = 0;
  std::size_t waiting = demands.size();
  for (const auto& [demand, node] : demands) {
    const double fair = left / static_cast<double>(waiting--);
    const double given = demand == unlimited_demand ? fair : std::min<double>(demand, fair);
    if (node == node_) own = given;
    left -= given;
  }
  const double spare = left / static_cast<double>(demands.size());
  return own > 0 ? own + spare : std::max(spare, 1.0);
}

void GatewayPacer::space_after(std::size_t limit, std::uint8_t requests, Instant now) {
  Bucket& bucket = buckets_[limit];
  if (bucket.rate <= 0) return;
  const Duration taken = requests * interval_at(own_share(limit, now));
  bucket.empty_at = std::max(bucket.empty_at, now) + taken;
  bucket.busy += taken;
}

// Nodes that start together each use the whole rate until they hear of the others. So a node counts
// the calls of its first moments again, at an equal share.
void GatewayPacer::make_up_for_start(Instant now) {
  const auto own = reports_.find(node_);
  if (own == reports_.end() || !own->second.follows_idleness) return;
  const Report& first = own->second;
  if (now - first.at >= report_delay_max) return;
  const auto nodes = std::count_if(reports_.begin(), reports_.end(), [now](const auto& each) {
    return now - each.second.at < report_lifetime;
  });
  for (std::size_t limit = 0; limit < limit_count; ++limit) {
    Bucket& bucket = buckets_[limit];
    const std::int64_t requests = bucket.requests + (first.demands[limit] > 0 ? 1 : 0);
    if (bucket.rate <= 0 || requests == 0) continue;
    bucket.busy = requests * nodes * interval_at(static_cast<double>(bucket.rate));
    bucket.empty_at = std::max(bucket.empty_at, first.at + bucket.busy);
  }
}

void GatewayPacer::back_off(GatewayEndpoint endpoint, Instant now) {
  const std::lock_guard lock{mutex_};
  Bucket& bucket = buckets_[endpoint_index(endpoint)];
  bucket.paused_until = now + back_off_time;
  bucket.busy += back_off_time;  // the pause must not pass for a lack of demand
}

bool GatewayPacer::hear(std::string_view message, Instant now) {
  if (!message.starts_with(demand_prefix)) return false;
  message.remove_prefix(demand_prefix.size());
  if (message.size() < 3) return false;
  const auto byte = [&](std::size_t at) { return static_cast<std::uint8_t>(message[at]); };
  const auto demand = [&](std::size_t position) {
    const std::size_t at = 1 + 2 * position;
    return static_cast<std::uint16_t>(at + 1 < message.size() ? byte(at) | byte(at + 1) << 8 : 0);
  };
  Report report{now};
  report.demands[account] = demand(0);
  for (std::size_t limit = 0; limit < gateway_endpoint_count; ++limit)
    report.demands[limit] = demand(limit + 1);
  const std::lock_guard lock{mutex_};
  if (byte(0) != node_) reports_[byte(0)] = report;
  make_up_for_start(now);
  return true;
}

}  // namespace usher

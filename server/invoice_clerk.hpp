// Issues invoices and credit notes shortly after their sales and refunds. One node does this for
// the whole cluster.
#pragma once

#include <chrono>
#include <cstdint>
#include <memory>
#include <vector>

#include "actors/market/market.hpp"
#include "http/front/metrics.hpp"

namespace usher::cli {

class InvoiceClerk {
 public:
  using Time = std::chrono::steady_clock::time_point;

  // A run may outlive this object, but not the market. With a pause of 0 there is none.
  InvoiceClerk(Market& market, DurationMs step_ms, DurationMs pause_ms);

  // Starts a run if one is due and none is running. It does not block. Call it often, from one
  // thread, and only on the node in charge.
  void look(std::uint64_t history, Time now);
  void add_figures(std::vector<http::Figure>& figures) const;  // any thread

 private:
  struct Runs;
  const Invocation call_;
  const std::chrono::milliseconds pause_;
  const std::shared_ptr<Runs> runs_;
  Time due_;
};

}  // namespace usher::cli

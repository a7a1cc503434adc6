#include "server/invoice_clerk.hpp"

#include <atomic>

#include "actors/market/invoices/issuing.hpp"

namespace usher::cli {

struct InvoiceClerk::Runs {
  std::atomic<bool> is_running{false};
  std::atomic<std::uint64_t> failures{0};
};

InvoiceClerk::InvoiceClerk(Market& market, DurationMs step_ms, DurationMs pause_ms)
    : call_{market, Principal::the_operator(), step_ms},
      pause_(pause_ms),
      runs_(std::make_shared<Runs>()) {}

void InvoiceClerk::look(std::uint64_t history, Time now) {
  if (pause_.count() == 0 || now < due_ || runs_->is_running.exchange(true)) return;
  due_ = now + pause_;
  issue_documents(call_, history).start([runs = runs_](const Answered<std::size_t>& issued) {
    if (!issued) ++runs->failures;
    runs->is_running = false;
  });
}

void InvoiceClerk::add_figures(std::vector<http::Figure>& figures) const {
  figures.push_back({"usher_invoice_run_failures_total",
                     "Runs that could not issue all waiting invoices and credit notes",
                     static_cast<double>(runs_->failures.load()), http::Figure::Kind::counter});
}

}  // namespace usher::cli

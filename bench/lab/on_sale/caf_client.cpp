#include "bench/lab/on_sale/caf_client.hpp"

#include <caf/actor_system.hpp>
#include <caf/ref_counted.hpp>
#include <caf/resumable.hpp>
#include <caf/scheduler/abstract_coordinator.hpp>
#include <future>
#include <thread>
#include <utility>

namespace usher::lab::on_sale {
namespace {

// A job, because an actor that polls by sending itself messages would never give up its thread.
class PollingJob final : public caf::ref_counted, public caf::resumable {
 public:
  PollingJob(Sale& sale, std::function<void(PartyIndex)> send)
      : sale_(sale), send_(std::move(send)) {}

  [[nodiscard]] std::future<void> end() { return end_.get_future(); }

  // After sending, it queues behind the actors that it has woken, so its thread can run them.
  resume_result resume(caf::execution_unit*, std::size_t) override {
    constexpr Nanoseconds turn_ns_max = 20'000;
    const Nanoseconds turn_ends_ns = sale_.now_ns() + turn_ns_max;
    while (!send_due() && !sale_.is_closed() && sale_.now_ns() < turn_ends_ns)
      std::this_thread::yield();
    if (!sale_.is_closed()) return resume_later;
    end_.set_value();
    return done;
  }

  void intrusive_ptr_add_ref_impl() override { ref(); }
  void intrusive_ptr_release_impl() override { deref(); }

 private:
  bool send_due() {
    bool has_sent = false;
    while (const auto party = sale_.poll()) {
      send_(*party);
      has_sent = true;
    }
    return has_sent;
  }

  Sale& sale_;
  const std::function<void(PartyIndex)> send_;
  std::promise<void> end_;
};

}  // namespace

void run_client(caf::actor_system& system, Sale& sale, std::function<void(PartyIndex)> send) {
  auto* job = new PollingJob{sale, std::move(send)};  // the scheduler takes over its reference
  const std::future<void> end = job->end();
  sale.open();
  system.scheduler().enqueue(job);
  end.wait();
}

}  // namespace usher::lab::on_sale

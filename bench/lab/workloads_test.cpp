// Workloads in which time plays a part: late payers, and crowds that do not wait for each other.
#include <algorithm>
#include <cmath>

#include "bench/lab/client.hpp"
#include "bench/lab/run.hpp"
#include "bench/lab/self_test.hpp"

namespace usher::lab {
namespace {

void test_late_payers() {
  WorkloadKind kind = crowd("late_payers");
  kind.workload.tickets = 100;
  const Run result = run(*find_strategy("mutex"), kind, 7);
  std::size_t expired = 0, paid = 0, late = 0, paid_late = 0;
  for_each_record(result.evidence, [&](const Record& record) {
    expired += record.deed == Deed::expire && record.is_accepted() ? 1 : 0;
    paid += record.deed == Deed::pay && record.is_accepted() ? 1 : 0;
    late += record.deed == Deed::pay_late ? 1 : 0;
    paid_late += record.deed == Deed::pay_late && record.is_accepted() ? 1 : 0;
  });
  expect(result.faults.empty() && paid == 100, "a hundred tickets are sold, once each");
  expect(expired > 0 && expired == late && paid_late == 0,
         "who pays behind the deadline gets nothing: " + std::to_string(late));
}

void test_arrivals() {
  WorkloadKind kind = crowd("burst", 10);  // fewer than come within the second
  kind.workload.warm_up = 0;
  kind.workload.rate = 1'000;
  kind.workload.burst = 100;
  kind.workload.seconds = 1;
  double within = 0, outside = 0;
  for (const Plan& plan : draw_plans(kind, 7))
    for (const Step& step : plan) {
      if (step.due_ns >= 1'000'000'000) continue;
      const bool is_in_burst = step.due_ns >= 450'000'000 && step.due_ns < 550'000'000;
      ++(is_in_burst ? within : outside);
    }
  expect(std::abs(within / 10'000 - 1) < 0.05 && std::abs(outside / 900 - 1) < 0.15,
         "1,000 a second come, and 100 times as many in the burst: " + std::to_string(within) +
             " and " + std::to_string(outside));
}

// A client who is held up is late for all that was due meanwhile, and that counts.
void test_lateness() {
  WorkloadKind kind = crowd("arrivals", 3);
  Client client{0, kind.workload, Plan(3)};  // all due at once
  client.measure(3);
  auto tickets = make_tickets(kind.workload.tickets);
  while (const Call* call = client.next()) {
    client.asks();
    client.answered(Work{}.serve_all(tickets, *call));
  }
  const Records records = std::move(client.take_records().front());
  const auto behind = [&](std::size_t i) { return records[i].start_ns - records[0].start_ns; };
  expect(records.size() == 3 && records[1].late_ns >= behind(1) && records[2].late_ns >= behind(2),
         "latency counts from when a step was due");
}

// For 50 ms nobody is answered. Who comes meanwhile waits for the rest of it, so those who came
// first wait longest: the one in a hundred that p99 leaves out came in its first hundredth of a
// second.
void test_stall() {
  constexpr std::int64_t begin_ns = 300'000'000, end_ns = 350'000'000;
  WorkloadKind kind = crowd("arrivals", 30'000);
  kind.workload.warm_up = 0;
  kind.workload.seconds = 1;
  Evidence evidence;
  for (const Plan& plan : draw_plans(kind, 7)) {
    Records& records = evidence.records.emplace_back();
    for (const Step& step : plan) {
      if (step.due_ns >= 1'000'000'000) break;
      const bool must_wait = step.due_ns >= begin_ns && step.due_ns < end_ns;
      Record record;
      record.is_measured = true;
      record.start_ns = must_wait ? end_ns : step.due_ns;
      record.end_ns = record.start_ns + 1'000;
      record.late_ns = static_cast<std::uint32_t>(record.start_ns - step.due_ns + 1);
      records.push_back(record);
      record.late_ns = 0;  // what he asks next is not what the crowd meets
      records.push_back(record);
    }
  }
  const double p99_ms = static_cast<double>(measure(evidence, 1, 0).latency.at(0.99)) / 1e6;
  expect(std::abs(p99_ms / 40 - 1) < 0.02,
         "a stall of 50 ms in a second makes a p99 of 40: " + std::to_string(p99_ms));
}

const SelfTest late_payers{test_late_payers};
const SelfTest arrivals{test_arrivals};
const SelfTest lateness{test_lateness};
const SelfTest a_stall{test_stall};

}  // namespace
}  // namespace usher::lab

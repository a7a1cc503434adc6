#include "bench/lab/client.hpp"

#include <algorithm>
#include <limits>

namespace usher::lab {
namespace {

// A chunk of records is written to once before it is needed, so that no page fault is measured.
// With a time limit nobody knows how many there will be: room for as many as two cores make with
// the fastest strategies, shared by all clients; whoever gets more of them makes smaller chunks on
// the way.
constexpr double records_per_second = 4'000'000;
constexpr std::size_t records_min = 4'096;
constexpr std::int64_t short_ns_max = std::numeric_limits<std::uint32_t>::max();  // four seconds

Records room_for(std::size_t count) {
  Records records(count);
  records.clear();  // keeps the memory
  return records;
}

std::size_t expected_records(const Workload& workload, const Plan& plan) {
  if (workload.seconds > 0 && !workload.is_sale && !workload.is_open())
    return workload.warm_up + static_cast<std::size_t>(workload.seconds * records_per_second /
                                                       static_cast<double>(workload.clients));
  std::size_t calls = 0;
  for (const Step& step : plan) {
    const bool asks_twice = step.kind == StepKind::borrow || step.kind == StepKind::buy;
    calls += asks_twice ? 2U * step.count : step.count;
  }
  return calls;
}

// What an answer says of one ticket.
void write_down(const Answer& answer, Record& record) {
  record.version = static_cast<std::uint32_t>(answer.version);
  record.events = static_cast<std::uint8_t>(answer.events.size());
  record.events_digest = digest_of(answer.events);
  if (record.deed == Deed::read) {
    record.price = static_cast<std::uint32_t>(answer.price.minor);
    record.order = answer.holder.value_or(OrderId{});
  }
}

}  // namespace

Client::Client(std::size_t number, const Workload& workload, Plan plan, bool takes_orders)
    : number_(static_cast<std::uint16_t>(number)),
      think_(workload.think_ns),
      keep_(workload.keep_ns),
      is_sale_(workload.is_sale),
      is_open_(workload.is_open()),
      takes_orders_(takes_orders),
      plan_(std::move(plan)) {
  records_.push_back(room_for(std::max(records_min, expected_records(workload, plan_))));
}

void Client::warm_up(std::size_t steps) {
  is_measured_ = false;
  end_turn_ = turn_ + steps;
  end_ns_ = std::numeric_limits<std::int64_t>::max();
}

void Client::measure(std::size_t steps) {
  warm_up(steps);
  is_measured_ = true;
}

void Client::measure_until(std::int64_t moment_ns) {
  is_measured_ = true;
  end_turn_ = is_sale_ || is_open_ ? plan_.size() : std::numeric_limits<std::uint32_t>::max();
  end_ns_ = moment_ns;
}

const Call* Client::next() {
  if (following_) {
    // Who has all that he wanted keeps it for a while.
    pause_ = done_ == step().count ? keep_ : std::chrono::nanoseconds{0};
    prepare(*following_);
    return &call_;
  }
  pause_ = think_;
  if (turn_ >= end_turn_ || !begins_in_time()) return nullptr;
  switch (step().kind) {
    case StepKind::read:
      prepare(Deed::read);
      break;
    case StepKind::edit:
      prepare(Deed::edit);
      break;
    case StepKind::borrow:
    case StepKind::take:
    case StepKind::buy:
    case StepKind::buy_late:
      prepare(Deed::reserve);
      break;
  }
  return &call_;
}

bool Client::begins_in_time() {
  if (!is_open_ || !is_measured_) return last_answer_ns_ < end_ns_;
  const std::int64_t now = now_ns();
  if (begin_ns_ == 0) begin_ns_ = now;
  due_ns_ = begin_ns_ + step().due_ns;
  pause_ = std::chrono::nanoseconds{std::max<std::int64_t>(due_ns_ - now, 0)};
  return due_ns_ < end_ns_;
}

void Client::note_lateness() {
  const std::int64_t late_ns = record().start_ns - due_ns_;
  record().late_ns = static_cast<std::uint32_t>(std::clamp<std::int64_t>(late_ns, 1, short_ns_max));
  due_ns_ = 0;  // what else the step does is due when it is asked
}

Record& Client::add_record() {
  if (records_.back().size() == records_.back().capacity())
    records_.push_back(room_for(records_min));
  return records_.back().emplace_back();
}

void Client::prepare(Deed deed) {
  // Onwards to the tickets that it has not seen yet, or back from those that it holds.
  const bool goes_on = deed == Deed::read || deed == Deed::edit || deed == Deed::reserve;
  const std::size_t left = goes_on ? step().count - done_ : done_;
  const std::size_t count = takes_orders_ ? left : 1;
  const auto tickets = step().wanted().subspan(goes_on ? done_ : done_ - count, count);

  Record& record = add_record();
  record.deed = deed;
  record.client = number_;
  record.ticket = tickets.front();
  record.turn = static_cast<std::uint32_t>(turn_);
  if (deed == Deed::edit) record.price = step().price;
  if (deed != Deed::read) record.order = order_id(number_, turn_);
  record.is_measured = is_measured_;
  call_ = Call{number_,           record.ticket,      command_of(record),
               moment_of(record), record.is_sample(), tickets};
}

void Client::answered(const Answer& answer) {
  Record& record = this->record();
  record.end_ns = last_answer_ns_ = now_ns();
  if (answer.begun_ns > 0)
    record.waited_ns = static_cast<std::uint32_t>(
        std::min<std::int64_t>(answer.begun_ns - record.start_ns, short_ns_max));
  record.messages = static_cast<std::uint8_t>(answer.messages);
  record.decides = static_cast<std::uint16_t>(answer.decides);
  record.rejection = answer.rejection;
  record.is_aborted = answer.is_aborted;
  write_down(answer, record);
  if (call_.tickets.size() > 1 && answer.rejection) record.ticket = answer.refused_by;
  following_ = what_follows(record);
  if (!following_) ++turn_, done_ = 0;
  if (answer.rejection || answer.is_aborted) return;
  for (std::size_t i = 1; i < call_.tickets.size(); ++i) {
    Record& further = add_record();
    further = record;
    further.is_further = true;
    further.ticket = call_.tickets[i];
    // Whoever says nothing of a ticket is found out: no ticket has the version 0.
    write_down(i <= answer.further.size() ? answer.further[i - 1] : Answer{}, further);
  }
}

// Of the answer's step; nothing: it is over.
std::optional<Deed> Client::what_follows(Record& last) {
  const std::size_t count = call_.tickets.size();
  const auto again = std::optional{last.deed};
  switch (last.deed) {
    case Deed::read:
    case Deed::edit:
      done_ += count;
      return done_ < step().count ? again : std::nullopt;
    case Deed::reserve:
      // Some tickets of an order are worth nothing without the others.
      if (!last.is_accepted()) return done_ > 0 ? std::optional{Deed::release} : std::nullopt;
      done_ += count;
      if (done_ < step().count) return again;
      last.is_served = step().kind == StepKind::borrow || step().kind == StepKind::take;
      if (step().kind == StepKind::borrow) return Deed::release;
      if (step().kind == StepKind::buy) return Deed::pay;
      if (step().kind == StepKind::buy_late) return Deed::expire;
      return std::nullopt;
    case Deed::release:
      // Who holds a ticket asks until it is free: an aborted release would lock it for ever.
      if (!last.is_aborted) done_ -= count;
      return done_ > 0 ? again : std::nullopt;
    case Deed::expire:
      return last.is_aborted ? again : Deed::pay_late;
    case Deed::pay:
      if (!last.is_aborted) done_ -= count;
      last.is_served = last.is_accepted() && done_ == 0;
      return done_ > 0 ? again : std::nullopt;
    case Deed::pay_late:
      return std::nullopt;
  }
  return std::nullopt;
}

}  // namespace usher::lab

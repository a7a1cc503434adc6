#include "tests/integration/linearizability.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <stdexcept>
#include <unordered_set>
#include <utility>

namespace usher::integration {
namespace {

using nlohmann::json;

constexpr std::array<const char*, 6> call_names{"create", "edit", "reserve",
                                                "cancel", "get",  "pay"};
constexpr std::array<const char*, 4> outcome_names{"ok", "stale", "reserved", "unknown"};

template <class Enum, std::size_t N>
Enum named(const std::array<const char*, N>& names, const std::string& name) {
  const auto found = std::find(names.begin(), names.end(), name);
  if (found == names.end()) throw std::invalid_argument("there is no '" + name + "'");
  return static_cast<Enum>(found - names.begin());
}

// ---- the sequential ticket

struct TicketModel {
  bool exists = false;
  int version = -1;
  int price = 0;
  std::string order;  // which holds it

  [[nodiscard]] std::string key() const {
    return std::to_string(version) + ',' + std::to_string(price) + ',' + order;
  }
};

// A reservation whose answer was lost has an order that nobody knows. Which one shows only when
// somebody reads or pays it; but it is none of those that other reservations were answered with.
const std::string some_order = "?";
using Orders = std::unordered_set<std::string>;

// The ticket after the operation; nullopt when a ticket would not have answered so.
std::optional<TicketModel> step(TicketModel ticket, const Operation& op, const Orders& told) {
  const bool is_its_order =
      ticket.order == op.order ||
      (ticket.order == some_order && !op.order.empty() && !told.contains(op.order));
  const bool is_unknown = op.outcome == Outcome::unknown;
  const bool is_done = op.outcome == Outcome::done || is_unknown;
  // Some answers say no version.
  auto answered = [&](bool so) {
    const bool is_right = so && (is_unknown || op.version < 0 || op.version == ticket.version);
    return is_right ? std::optional{ticket} : std::nullopt;
  };
  const bool is_stale = op.if_version && *op.if_version != ticket.version;
  if (op.call != Call::create && !ticket.exists) return std::nullopt;
  switch (op.call) {
    case Call::create:
      if (ticket.exists || !is_done) return std::nullopt;
      ticket = {true, 0, op.price, ""};
      return answered(true);
    case Call::edit:
      // A refusal is right when one of its reasons holds; the order of checks is another test's.
      if (op.outcome == Outcome::refused_stale) return answered(is_stale);
      if (op.outcome == Outcome::refused_reserved) return answered(!ticket.order.empty());
      if (is_stale || !ticket.order.empty()) return std::nullopt;
      ++ticket.version;
      ticket.price = op.price;
      return answered(true);
    case Call::reserve:
      if (op.outcome == Outcome::refused_reserved) return answered(!ticket.order.empty());
      if (!is_done || !ticket.order.empty()) return std::nullopt;
      ++ticket.version;
      ticket.order = is_unknown ? some_order : op.order;
      return answered(true);
    case Call::cancel:
      if (!is_done || op.order.empty() || !is_its_order) return std::nullopt;
      ++ticket.version;
      ticket.order.clear();
      return answered(true);
    case Call::pay:
      if (op.outcome == Outcome::refused_reserved)
        return answered(op.order.empty() || ticket.order != op.order);
      if (!is_done || op.order.empty() || !is_its_order) return std::nullopt;
      ++ticket.version;
      ticket.order = op.order;
      return answered(true);
    case Call::get:
      if (!is_its_order) return std::nullopt;
      ticket.order = op.order;
      return answered(op.price == ticket.price);
  }
  return std::nullopt;
}

// ---- the search

// Depth first, with a stack of its own: histories may be longer than a thread's stack is deep.
class Search {
 public:
  Search(std::vector<Operation> history, std::size_t states_max)
      : history_(std::move(history)), states_max_(states_max) {
    // A read without an answer says nothing, and could stand anywhere.
    std::erase_if(history_,
                  [](const auto& op) { return op.call == Call::get && !is_answered(op); });
    std::sort(history_.begin(), history_.end(),
              [](const auto& a, const auto& b) { return a.invoked_ns < b.invoked_ns; });
    for (std::size_t i = 0; i < history_.size(); ++i) {
      take_back(i);
      if (history_[i].call == Call::reserve) told_.insert(history_[i].order);
    }
  }

  Verdict run() {
    std::vector<Placed> order;
    TicketModel ticket;
    std::size_t from = 0;  // what stands before it was tried in this place
    while (open_ > 0) {
      if (seen_.size() >= states_max_) return Verdict::gave_up;
      if (auto next = place_next(ticket, from)) {
        std::swap(ticket, next->ticket);
        order.push_back(std::move(*next));
        from = 0;
      } else if (order.empty()) {
        return Verdict::not_linearizable;
      } else {
        take_back(order.back().operation);
        from = order.back().operation + 1;
        ticket = std::move(order.back().ticket);
        order.pop_back();
      }
    }
    return Verdict::linearizable;
  }

 private:
  struct Placed {
    std::size_t operation;
    TicketModel ticket;  // behind it; in the order: before it
  };

  // An operation that can stand here, and leads to where the search has not been.
  std::optional<Placed> place_next(const TicketModel& ticket, std::size_t from) {
    for (const std::size_t i : may_be_next()) {
      if (i < from) continue;
      auto next = step(ticket, history_[i], told_);
      if (!next) continue;
      place(i);
      if (seen_.insert(here() + next->key()).second) return Placed{i, std::move(*next)};
      take_back(i);
    }
    return std::nullopt;
  }

  // What is not placed, and began before any such operation had ended.
  [[nodiscard]] std::vector<std::size_t> may_be_next() const {
    std::vector<std::size_t> next;
    std::int64_t earliest_end = std::numeric_limits<std::int64_t>::max();
    for (const std::size_t i : left_) {
      if (history_[i].invoked_ns > earliest_end) break;
      earliest_end = std::min(earliest_end, history_[i].end_ns());
      next.push_back(i);
    }
    return next;
  }

  void place(std::size_t i) {
    left_.erase(i);
    if (is_answered(history_[i])) --open_;
  }
  void take_back(std::size_t i) {
    left_.insert(i);
    if (is_answered(history_[i])) ++open_;
  }

  // What may be next says what is placed: all else that began before the earliest of their ends.
  [[nodiscard]] std::string here() const {
    std::string text;
    std::size_t before = 0;
    for (const std::size_t i : may_be_next())
      text += std::to_string(i - std::exchange(before, i)) + ' ';
    return text + ':';
  }

  static bool is_answered(const Operation& op) { return op.outcome != Outcome::unknown; }

  std::vector<Operation> history_;
  Orders told_;
  std::set<std::size_t> left_;  // that do not stand in the order so far
  std::size_t open_ = 0;        // those of them that were answered
  std::size_t states_max_;
  std::unordered_set<std::string> seen_;
};

}  // namespace

json to_json_line(const Operation& op) {
  json args = json::object(), result = json::object();
  if (op.call == Call::create || op.call == Call::edit) args["price"] = op.price;
  if (op.if_version) args["ifVersion"] = *op.if_version;
  if (op.call == Call::cancel || op.call == Call::pay) args["order"] = op.order;
  if (op.outcome == Outcome::done) {
    if (op.version >= 0) result["version"] = op.version;
    if (op.call == Call::get) result["price"] = op.price;
    if (op.call == Call::get || op.call == Call::reserve) result["order"] = op.order;
  }
  return {{"start", op.invoked_ns},
          {"end", op.answered_ns},
          {"process", op.process},
          {"ticket", op.ticket},
          {"op", call_names[static_cast<std::size_t>(op.call)]},
          {"args", args},
          {"outcome", outcome_names[static_cast<std::size_t>(op.outcome)]},
          {"result", result}};
}

Operation from_json_line(const json& line) {
  Operation op;
  op.invoked_ns = line.at("start");
  op.answered_ns = line.at("end");
  op.process = line.at("process");
  op.ticket = line.at("ticket");
  op.call = named<Call>(call_names, line.at("op"));
  op.outcome = named<Outcome>(outcome_names, line.at("outcome"));
  const auto &args = line.at("args"), &result = line.at("result");
  if (args.contains("ifVersion")) op.if_version = args.at("ifVersion").get<int>();
  op.version = result.value("version", -1);
  // What is left out is refused: two reservations without an order would pass for none.
  const bool is_done = op.outcome == Outcome::done;
  if (op.call == Call::create || op.call == Call::edit) op.price = args.at("price");
  if (op.call == Call::cancel || op.call == Call::pay) op.order = args.at("order");
  if (op.call == Call::get && is_done) op.price = result.at("price"), op.order = result.at("order");
  if (op.call == Call::reserve && is_done) op.order = result.at("order");
  if (op.call == Call::reserve && is_done && op.order.empty())
    throw std::invalid_argument("a reservation has an order");
  if (op.answered_ns < op.invoked_ns) throw std::invalid_argument("it ends before it starts");
  return op;
}

Verdict check_ticket(std::vector<Operation> history, std::size_t states_max) {
  return Search{std::move(history), states_max}.run();
}

HistoryVerdict check_history(const std::vector<Operation>& history) {
  std::map<std::string, std::vector<Operation>> by_ticket;
  for (const auto& op : history) by_ticket[op.ticket].push_back(op);
  for (auto& [ticket, operations] : by_ticket) {
    const auto verdict = check_ticket(std::move(operations));
    if (verdict != Verdict::linearizable) return {verdict, ticket};
  }
  return {};
}

}  // namespace usher::integration

#include "bench/load/on_sale.hpp"

#include <chrono>
#include <cmath>
#include <set>

#include "bench/load/report.hpp"

namespace usher::bench {
namespace {

struct PlacedOrder {
  std::size_t buyer = 0;
  std::size_t party = 0;
  bool abandons = false;
  std::string id;
};

// Shared by all connections, which run on one thread.
struct SaleLedger {
  const World& world;
  const OnSale& sale;
  std::size_t arrived = 0, seats_held = 0, turned_away = 0, repeated = 0;
  std::vector<PlacedOrder> orders{};
  std::chrono::steady_clock::time_point last_order{};

  std::size_t audited = 0;
  std::set<std::string> seats_sold{};
  std::int64_t paid_minor = 0;
  std::vector<std::string> problems{};
};

std::string order_path(const PlacedOrder& order) { return "/api/orders/" + order.id; }

class ShowBuyer final : public Script {
 public:
  explicit ShowBuyer(SaleLedger& ledger) : ledger_(ledger), sale_(ledger.sale) {}

  bool next(std::string& out, std::size_t& label) override {
    if (step_ == idle && !arrive()) return false;
    label = step_;
    std::string headers = ledger_.world.buyers[order_.buyer].header;
    if (sale_.retries && step_ != cancel)
      headers += "Idempotency-Key: " + sale_.show + "-" + std::to_string(step_) + "\r\n";
    if (step_ == hold)
      write_request(out, "POST", orders_path, headers,
                    R"({"showId":")" + sale_.show + R"(","items":[{"category":")" + sale_.category +
                        R"(","quantity":)" + std::to_string(order_.party) + "}]}");
    else if (step_ == pay)
      write_request(out, "POST", payments_path, headers,
                    R"({"token":"tok_visa","orderId":")" + order_.id + "\"}");
    else
      write_request(out, "DELETE", order_path(order_), headers);
    return true;
  }

  Verdict answered(const Response& response) override {
    if (sale_.retries && !header_of(response.head, "retry-after").empty()) {
      ++ledger_.repeated;
      return Verdict::continues;
    }
    const Step step = std::exchange(step_, idle);
    if (step == hold && is_sold_out(response)) {
      ++ledger_.turned_away;
      return Verdict::finished;
    }
    if (response.status != (step == cancel ? 204 : 201)) return Verdict::wrong;
    if (step != hold) return Verdict::finished;
    order_.id = top_level_member(body_of(response), "id");
    ledger_.orders.push_back(order_);
    ledger_.seats_held += order_.party;
    ledger_.last_order = std::chrono::steady_clock::now();
    if (sale_.holds_only) return Verdict::finished;
    step_ = order_.abandons ? cancel : pay;
    return Verdict::continues;
  }

  void interrupted() override { ++ledger_.repeated; }

 private:
  enum Step : std::size_t { hold, pay, cancel, idle };

  static bool is_sold_out(const Response& response) {
    return response.body.contains("sold_out") || response.body.contains("no_seats_together");
  }

  bool arrive() {
    if (ledger_.arrived == sale_.buyers || ledger_.seats_held >= sale_.seats_max) return false;
    order_.buyer = sale_.first_buyer + ledger_.arrived++;
    Random random{ledger_.world.seed * 1'000'003 + order_.buyer};
    order_.party = 1 + random.below(6);
    order_.abandons = random.below(100) < sale_.abandon_percent;
    step_ = hold;
    return true;
  }

  SaleLedger& ledger_;
  const OnSale& sale_;
  Step step_ = idle;
  PlacedOrder order_;
};

// Reads every acknowledged order back.
class OrderAuditor final : public Script {
 public:
  explicit OrderAuditor(SaleLedger& ledger) : ledger_(ledger) {}

  bool next(std::string& out, std::size_t& label) override {
    if (ledger_.audited == ledger_.orders.size()) return false;
    label = 0;
    order_ = &ledger_.orders[ledger_.audited++];
    write_request(out, "GET", order_path(*order_), ledger_.world.buyers[order_->buyer].header);
    return true;
  }

  Verdict answered(const Response& response) override {
    if (response.status != 200) return Verdict::wrong;
    const auto order = nlohmann::json::parse(body_of(response));
    if (order.at("status") != (order_->abandons ? "cancelled" : "complete")) return Verdict::wrong;
    if (order_->abandons) return Verdict::finished;
    ledger_.paid_minor += std::llround(order.at("total").get<double>() * 100);
    for (const auto& ticket : order.at("tickets")) {
      const auto seat =
          nlohmann::json::array({ticket.at("section"), ticket.at("row"), ticket.at("seat")}).dump();
      if (!ledger_.seats_sold.insert(seat).second)
        ledger_.problems.push_back("seat " + seat + " was sold twice");
    }
    return order.at("tickets").size() == order_->party ? Verdict::finished : Verdict::wrong;
  }

  void interrupted() override {}

 private:
  SaleLedger& ledger_;
  const PlacedOrder* order_ = nullptr;
};

template <class Client>
Tally run_to_end(SaleLedger& ledger, const Plan& plan, std::size_t connections) {
  std::vector<std::unique_ptr<Script>> scripts(connections);
  for (auto& script : scripts) script = std::make_unique<Client>(ledger);
  Tally tally = run(ledger.world.target, scripts, plan);
  if (!tally.ran_dry) ledger.problems.emplace_back("the server stopped answering");
  return tally;
}

}  // namespace

OnSaleResult run_on_sale(const World& world, const OnSale& sale, Plan plan,
                         std::size_t connections) {
  SaleLedger ledger{world, sale};
  plan.labels = {"hold", "pay", "cancel"};
  plan.threads = 1;
  const auto start = ledger.last_order = std::chrono::steady_clock::now();
  Tally tally = run_to_end<ShowBuyer>(ledger, plan, connections);
  nlohmann::json figures = tally_json(tally, plan.labels);
  if (sale.retries) tally.lost = tally.refused = 0;
  std::vector<std::string> problems = failures_of(tally);
  if (!sale.holds_only) {
    Plan reading;
    reading.labels = {"read"};
    Tally audit = run_to_end<OrderAuditor>(ledger, reading, connections);
    audit.refused = 0;  // a killed node stays down
    for (const auto& failure : failures_of(audit)) problems.push_back("audit: " + failure);
  }
  problems.insert(problems.end(), ledger.problems.begin(), ledger.problems.end());
  figures.update(
      {{"buyers", ledger.arrived},
       {"orders", ledger.orders.size()},
       {"seats_held", ledger.seats_held},
       {"turned_away", ledger.turned_away},
       {"repeated", ledger.repeated},
       {"last_order_seconds", std::chrono::duration<double>(ledger.last_order - start).count()},
       {"seats_sold", ledger.seats_sold.size()},
       {"paid_minor", ledger.paid_minor}});
  return {std::move(tally), std::move(figures), std::move(problems)};
}

}  // namespace usher::bench

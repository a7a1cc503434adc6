#include "bench/load/shop_visit.hpp"

#include <array>
#include <utility>

namespace usher::bench {
namespace {

class ShopVisit final : public Script {
 public:
  ShopVisit(const World& world, std::size_t index)
      : world_(world), random_(world.seed * 1'000'003 + index) {}

  bool next(std::string& out, std::size_t& label) override {
    Step step = steps[at_];
    if (step == list && random_.below(4) == 0) step = search;
    label = step;
    write_step(step, out);
    return true;
  }

  Verdict answered(const Response& response) override {
    const std::size_t at = std::exchange(at_, 0);
    const bool is_write = steps[at] != list && steps[at] != read;
    if (response.status != (is_write ? 201 : 200)) return Verdict::wrong;
    if (is_write) id_ = top_level_member(body_of(response), "id");
    at_ = (at + 1) % steps.size();
    return at_ == 0 ? Verdict::finished : Verdict::continues;
  }

  void interrupted() override { at_ = 0; }

 private:
  enum Step : std::size_t { create, list, search, read, order, pay };
  static constexpr std::array steps{create, list, read, read, read, read, order, pay};

  template <class T>
  const T& any_of(const std::vector<T>& all) {
    return all[random_.below(all.size())];
  }

  void write_step(Step step, std::string& out) {
    std::string text;
    switch (step) {
      case create:
        buyer_ = &any_of(world_.buyers);
        write_ticket_json(text, random_);
        return write_request(out, "POST", tickets_path, any_of(world_.sellers).header, text);
      case list:
        return write_request(out, "GET", "/api/tickets?limit=20", {});
      case search:
        text = "/api/tickets?limit=20&q=row+" + std::to_string(10 + random_.below(90));
        return write_request(out, "GET", text, {});
      case read:
        return write_request(out, "GET", ticket_path(any_of(world_.tickets).id), {});
      case order:
        text = R"({"ticketId":")" + id_ + "\"}";
        return write_request(out, "POST", orders_path, buyer_->header, text);
      case pay:
        text = R"({"token":"tok_visa","orderId":")" + id_ + "\"}";
        return write_request(out, "POST", payments_path, buyer_->header, text);
    }
  }

  const World& world_;
  Random random_;
  std::size_t at_ = 0;
  const Session* buyer_ = nullptr;
  std::string id_;  // of the ticket, then of the order
};

class ShopVisits final : public Scenario {
 public:
  explicit ShopVisits(const World& world) : world_(world) {}
  [[nodiscard]] std::vector<std::string> labels() const override {
    return {"create", "list", "search", "read", "order", "pay"};
  }
  std::unique_ptr<Script> client(std::size_t index) override {
    return std::make_unique<ShopVisit>(world_, index);
  }

 private:
  const World& world_;
};

}  // namespace

std::unique_ptr<Scenario> shop_visits(const World& world) {
  return std::make_unique<ShopVisits>(world);
}

}  // namespace usher::bench

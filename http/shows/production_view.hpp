// Productions as JSON.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "actors/market/domain/shows/production.hpp"
#include "base/json_writer.hpp"

namespace usher::http {

struct DateView {
  Production::Date date;
  std::shared_ptr<const Show::State> show;  // null if it does not exist yet, or cannot be read
  bool is_sold_out = false;

  [[nodiscard]] TimeMs starts_at() const { return show ? show->details.starts_at : date.starts_at; }
};

struct ProductionView {
  const ProductionId& id;
  const Production::State& production;
  const Currency& currency;
  TimeMs now;
  bool is_for_member = false;  // others see only the texts and the dates
};

// The dates are sorted by their start.
[[nodiscard]] std::string production_json(const ProductionView& view, std::vector<DateView> dates);
void write_production_summary(JsonWriter& json, const ProductionId& id,
                              const Production::State& production);

}  // namespace usher::http

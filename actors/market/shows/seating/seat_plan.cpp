#include "actors/market/shows/seating/seat_plan.hpp"

#include "base/bytes.hpp"

namespace usher {
namespace {

constexpr std::uint8_t plan_schema = 1;

// A coordinate is stored as its zigzag-encoded distance from the previous seat's.
std::uint32_t coordinate_step(std::int32_t from, std::int32_t to) {
  const std::uint32_t step = static_cast<std::uint32_t>(to) - static_cast<std::uint32_t>(from);
  return (step << 1U) ^ (0U - (step >> 31U));
}

std::int32_t coordinate_after(std::int32_t from, std::uint32_t step) {
  return static_cast<std::int32_t>(static_cast<std::uint32_t>(from) +
                                   ((step >> 1U) ^ (0U - (step & 1U))));
}

std::uint32_t read_below(ByteReader& in, std::uint64_t bound = std::uint64_t{1} << 32U) {
  const std::uint64_t value = in.varint();
  if (value >= bound) in.fail();
  return static_cast<std::uint32_t>(value);
}

}  // namespace

std::string encode_plan(const SeatPlan& plan) {
  ByteWriter out;
  out.u8(plan_schema);
  for (const auto* names : {&plan.categories, &plan.sections}) {
    out.varint(names->size());
    for (const std::string& name : *names) out.text(name);
  }
  out.varint(plan.rows.size());
  std::int32_t x = 0, y = 0;
  for (const SeatPlan::Row& row : plan.rows) {
    out.varint(row.section).text(row.label).varint(row.count);
    for (SeatIndex i = row.first; i < row.first + row.count; ++i) {
      const SeatPlan::Seat& seat = plan.seats[i];
      out.text(seat.label).varint(seat.category).boolean(seat.joins_previous);
      out.varint(coordinate_step(x, seat.x)).varint(coordinate_step(y, seat.y));
      x = seat.x;
      y = seat.y;
    }
  }
  return out.take();
}

std::optional<SeatPlan> decode_plan(std::string_view bytes) {
  ByteReader in{bytes};
  if (in.u8() != plan_schema) return std::nullopt;
  SeatPlan plan;
  for (auto* names : {&plan.categories, &plan.sections})
    for (auto left = in.varint(); left > 0 && in.ok(); --left) names->emplace_back(in.text());
  std::int32_t x = 0, y = 0;
  const std::uint32_t rows = read_below(in);
  for (std::uint32_t number = 0; number < rows && in.ok(); ++number) {
    SeatPlan::Row& row = plan.rows.emplace_back();
    row.section = read_below(in, plan.sections.size());
    row.label = in.text();
    row.first = static_cast<SeatIndex>(plan.seats.size());
    row.count = read_below(in);
    for (std::uint32_t i = 0; i < row.count && in.ok(); ++i) {
      SeatPlan::Seat& seat = plan.seats.emplace_back();
      seat.label = in.text();
      seat.row = number;
      seat.category = read_below(in, plan.categories.size());
      seat.joins_previous = in.boolean();
      if (i == 0 && seat.joins_previous) in.fail();
      seat.x = x = coordinate_after(x, read_below(in));
      seat.y = y = coordinate_after(y, read_below(in));
    }
  }
  if (!in.done()) return std::nullopt;
  return plan;
}

}  // namespace usher

// Seating plans and their availability, in the compact forms that the seat map reads.
#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "actors/market/shows/seating/seat_plan.hpp"
#include "http/shows/show_view.hpp"

namespace usher::http {

// A row is a list of lines: evenly spaced neighbours of one category. The seats come in the order
// of their places, so the rows of a changed plan may come in pieces.
[[nodiscard]] std::string plan_json(const ShowId& id, const SeatPlan& plan);

// It changes whenever the plan's JSON does.
[[nodiscard]] std::string plan_identity(const Show::State& show);

// The runs of seats that are not ordinary. Holds are the seller's business, and are left out.
void write_seat_kinds(JsonWriter& json, const SeatMarks& marks);
[[nodiscard]] std::string seat_marks_json(const ShowId& id, const SeatMarks& marks,
                                          const Availability& availability);

[[nodiscard]] bool is_seat_free(std::string_view bitmap, std::size_t seat);

// The answers about one moment of a show, rendered once for all visitors. A cursor is a hash of the
// bitmap of free seats, so it means the same on every node.
class AvailabilityUpdates {
 public:
  static constexpr std::size_t cursors_max = 8;  // from which a difference is kept

  // The view needs the availability. `previous` may be null.
  AvailabilityUpdates(const ShowView& view, const AvailabilityUpdates* previous);

  // The seats that have changed since the cursor, or else the whole bitmap.
  [[nodiscard]] const std::string& since(std::string_view cursor) const;
  [[nodiscard]] std::size_t bytes() const;

 private:
  struct Moment {
    std::string cursor;
    std::shared_ptr<const std::string> bitmap;
    std::string update;  // from then to now
  };

  std::string whole_;
  std::vector<Moment> moments_;  // newest first
};

// Compresses a large answer that is made once and sent to many.
// For `Content-Encoding: gzip`. Empty if it fails. It is slow, so call it on a worker.
[[nodiscard]] std::string gzipped(std::string_view text);

}  // namespace usher::http

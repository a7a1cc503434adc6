// The stored form of a saved hall.
#include <utility>

#include "actors/market/venues/venue_records.hpp"
#include "base/bytes.hpp"

namespace usher {

std::string encode_hall(const SavedHall& hall) {
  ByteWriter out;
  out.text(encode_plan(hall.plan));
  for (const MarkedSeats& run : hall.kinds)
    out.varint(run.first).varint(run.count).u8(static_cast<std::uint8_t>(run.mark.kind));
  return out.take();
}

std::optional<SavedHall> decode_hall(std::string_view bytes) {
  ByteReader in{bytes};
  auto plan = decode_plan(in.text());
  if (!plan) return std::nullopt;
  SavedHall hall{*std::move(plan), {}};
  while (in.ok() && !in.done()) {
    const MarkedSeats run{in.varint(), in.varint(), {SeatKind{in.u8()}}};
    if (run.mark.kind < SeatKind::ordinary || run.mark.kind > SeatKind::unsold) in.fail();
    hall.kinds.push_back(run);
  }
  if (!in.done()) return std::nullopt;
  return hall;
}

}  // namespace usher

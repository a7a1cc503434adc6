#include "bench/lab/seating.hpp"

#include <algorithm>
#include <map>

namespace usher::lab {

std::optional<std::string> fault_of_seating(const std::vector<Plan>& plans,
                                            const Evidence& evidence) {
  struct Party {
    std::span<const std::uint32_t> wanted;
    std::vector<std::uint32_t> owned;  // ascending
  };
  std::map<OrderId, Party> parties;
  for_each_record(evidence, [&](const Record& record) {
    if (record.deed == Deed::pay && record.is_accepted())
      parties[record.order].wanted = plans.at(record.client).at(record.turn).wanted();
  });
  for (std::uint32_t seat = 0; seat < evidence.after.size(); ++seat) {
    const auto& hold = evidence.after[seat].state.hold;
    if (!hold) continue;
    if (!hold->sold) return "seat " + std::to_string(seat) + " is still held after the sale";
    parties[hold->order].owned.push_back(seat);
  }
  for (const auto& [order, party] : parties) {
    if (!std::ranges::is_permutation(party.owned, party.wanted))
      return "order " + order.hex() + " does not own exactly the seats that it wanted";
    const std::size_t first = party.owned.front(), last = party.owned.back();
    if (last - first + 1 != party.owned.size() || first / seats_per_row != last / seats_per_row)
      return "the seats of order " + order.hex() + " are not adjacent in one row";
  }
  return std::nullopt;
}

}  // namespace usher::lab

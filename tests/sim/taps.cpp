#include "tests/sim/taps.hpp"

#include <variant>

#include "actors/market/core/codec.hpp"
#include "actors/market/core/hosting.hpp"
#include "actors/runtime/messages.hpp"

namespace usher::sim {

void say_as_before(caf::mailbox_element& message) {
  constexpr char no_text = '\0';  // an empty text's length
  if (auto* ask = get_if<Ask<Order>>(message)) {
    auto* settled = std::get_if<Order::SettlePayment>(&ask->command);
    auto* refused = settled ? std::get_if<Order::Refused>(&settled->outcome) : nullptr;
    if (refused) refused->code.clear();
  } else if (auto* request = get_if<AppendRequest>(message)) {
    for (auto& stream : request->append.streams)
      for (NewRecord& record : stream.records) {
        const bool is_declined =
            record.type == static_cast<std::uint16_t>(RecordType::order_payment_declined);
        if (!is_declined || record.schema != 2 || record.payload.back() != no_text) continue;
        record.schema = 1;
        record.payload.pop_back();
      }
  }
}

}  // namespace usher::sim

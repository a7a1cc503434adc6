#include "tests/sim/taps.hpp"

#include <variant>

#include "actors/market/core/codec.hpp"
#include "actors/market/core/hosting.hpp"
#include "actors/runtime/messages.hpp"

namespace usher::sim {

void say_as_before(caf::mailbox_element& message) {
  constexpr char no_text = '\0';  // an empty text's length
  if (auto* ask = get_if<Ask<Order>>(message)) {
    auto* observed = std::get_if<Order::Observe>(&ask->command);
    auto* intent = observed ? std::get_if<IntentReport>(&observed->report) : nullptr;
    if (intent) intent->code.clear();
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

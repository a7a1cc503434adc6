#include "tests/explore/slot/mutations.hpp"

#include "actors/market/core/codec.hpp"
#include "actors/market/domain/tickets/ticket.hpp"
#include "actors/runtime/entities/locks.hpp"
#include "actors/runtime/messages.hpp"
#include "tests/sim/taps.hpp"

namespace usher::explore::slot {
namespace {

bool restricts_a_ticket(const StreamAppend& part) {
  if (!key_of<Ticket>(part.stream)) return false;
  const auto& record = part.records.back();
  const auto event = decode_event<Ticket>(record.type, record.schema, record.payload);
  return Ticket::change_in<Ticket::Restricted>(event.value()) != nullptr;
}

}  // namespace

void mutate(Mutation mutation, caf::mailbox_element& message) {
  if (auto* lock = sim::get_if<LockRequest>(message)) {
    if (mutation == Mutation::skip_locks) lock->streams.clear();
  } else if (auto* unlock = sim::get_if<Unlock>(message)) {
    if (mutation == Mutation::skip_locks || mutation == Mutation::keep_locks)
      unlock->streams.clear();
  } else if (auto* request = sim::get_if<AppendRequest>(message)) {
    auto& parts = request->append.streams;
    if (mutation == Mutation::tear_append && parts.size() > 1) parts.resize(1);
    if (mutation == Mutation::forget_restriction) std::erase_if(parts, restricts_a_ticket);
  }
}

}  // namespace usher::explore::slot

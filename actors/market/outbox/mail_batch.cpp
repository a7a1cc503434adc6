#include "actors/market/outbox/mail_batch.hpp"

#include <functional>

#include "actors/market/outbox/mail_hosting.hpp"
#include "actors/runtime/projections/derivation.hpp"

namespace usher {

void MailBatch::add(MailRequest request, std::string address) {
  if (comes_in_bulk(request.kind)) request.is_bulk = true;
  // The id only has to be unique within its slot and second. It is never computed again.
  const std::string origin =
      ByteWriter{}.text(context_.stream).u64(context_.version).u64(out_.births.size()).take();
  const auto id = MailId::mint(context_.now, context_.slot, std::hash<std::string>{}(origin));
  const Mail::Queue queue{std::move(request), std::move(address), order_};
  const auto decided = Mail::decide(nullptr, queue, context_.now);
  Mail::State mail;
  std::vector<decltype(encode(decided->events.front()))> records;
  for (const Mail::Event& event : decided->events) {
    mail = Mail::evolve(&mail, event);
    records.push_back(encode(event));
  }
  out_.births.push_back({stream_of(id), 0, std::move(records), encode_state(mail)});
  derive_state<Mail>(id, nullptr, mail, out_);
}

}  // namespace usher

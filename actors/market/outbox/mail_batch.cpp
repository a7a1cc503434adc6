#include "actors/market/outbox/mail_batch.hpp"

#include <functional>

#include "actors/market/outbox/mail_hosting.hpp"
#include "actors/runtime/projections/derivation.hpp"

namespace usher {

void MailBatch::add(MailRequest request) {
  if (!all_nodes_read_customer_records()) return;
  // The id only has to be unique within its slot and second. It is never computed again.
  const std::string origin =
      ByteWriter{}.text(context_.stream).u64(context_.version).u64(out_.births.size()).take();
  const auto id = MailId::mint(context_.now, context_.slot, std::hash<std::string>{}(origin));
  Mail::Event queued = Mail::Queued{std::move(request), context_.now};
  if (all_nodes_read_release_0_4()) std::get<Mail::Queued>(queued).order = order_;
  const Mail::State mail = Mail::evolve(nullptr, queued);
  out_.births.push_back({stream_of(id), 0, {encode(queued)}, encode_state(mail)});
  derive_state<Mail>(id, nullptr, mail, out_);
}

}  // namespace usher

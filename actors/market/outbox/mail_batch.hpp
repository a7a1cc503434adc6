// How an aggregate sends mail: from Hosted<A>::attach, so that the mail commits with its events.
//
//   MailBatch mail{context, out};
//   mail.add({.kind = MailKind::refund, .to = order.buyer, .about = id.hex(), ...});
#pragma once

#include "actors/market/domain/outbox/mail.hpp"
#include "actors/runtime/hosting.hpp"

namespace usher {

class MailBatch {
 public:
  // The first two must outlive the batch. Support finds its mail under `order`.
  MailBatch(const AttachContext& context, Derived& out, std::optional<OrderId> order = {})
      : context_(context), out_(out), order_(order) {}

  // See Mail::Queue.
  void add(MailRequest request, std::string address = {});

 private:
  const AttachContext& context_;
  Derived& out_;
  std::optional<OrderId> order_;
};

}  // namespace usher

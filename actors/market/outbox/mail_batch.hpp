// How an aggregate sends mail: from Hosted<A>::attach, so that the mail commits with its events.
//
//   MailBatch mail{context, out};
//   mail.add({.kind = MailKind::refund, .to = order.buyer, .about = id.hex(), ...});
#pragma once

#include "actors/market/domain/accounts/mail.hpp"
#include "actors/runtime/hosting.hpp"

namespace usher {

class MailBatch {
 public:
  // Both must outlive the batch.
  MailBatch(const AttachContext& context, Derived& out) : context_(context), out_(out) {}

  // Does nothing until every node of the cluster can read mail records.
  void add(MailRequest request);

 private:
  const AttachContext& context_;
  Derived& out_;
};

}  // namespace usher

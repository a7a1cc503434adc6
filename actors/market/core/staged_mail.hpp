// How a transaction queues mail that none of its events calls for. The outbox implements it, so the
// coordinator does not need to know how mail is stored.
#pragma once

#include <vector>

#include "actors/market/core/answers.hpp"
#include "actors/market/domain/outbox/mail.hpp"

namespace usher {

class Journal;
class Transaction;

// All that was queued for the order since cluster version 13. It blocks on the disk.
[[nodiscard]] Answered<std::vector<MailRequest>> read_mail_of(const Journal& journal,
                                                              const OrderId& order);

void include_new_mail(Transaction& transaction, const MailId& id);
void stage_mail(Transaction& transaction, const MailId& id, const Mail::Queue& mail, TimeMs now);

}  // namespace usher

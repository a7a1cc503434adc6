// The mail that waits to be sent. next() and size() leave out the shards that are down, and read
// only `shards` unless that is empty.
#pragma once

#include <cstdint>

#include "actors/market/core/answers.hpp"
#include "actors/market/domain/outbox/mail.hpp"
#include "actors/runtime/tasks/task.hpp"
#include "persistence/journal.hpp"

namespace usher {

class RemoteQueries;

using MailRow = AggregateRow<Mail>;

class MailOutbox {
 public:
  static constexpr std::size_t counted_mails_max = 100'000;

  explicit MailOutbox(RemoteQueries& queries);

  Task<Seen<Mail>> ask(MailId id, Mail::Command command, AskOptions options) const;
  // Up to `limit` of each lane, by due time: the urgent mail, then ordinary mail and sign-in links
  // in turn, and then the bulk.
  Task<Page<MailRow>> next(std::size_t limit, ShardSet shards = {}) const;
  // What was refused or has expired, newest first.
  Task<Page<MailRow>> failed(PageRequest page) const;
  // Also what was sent, newest first. Releases up to 0.3.0 listed no mail under its order.
  Task<Page<MailRow>> mail_of(OrderId order, PageRequest page) const;
  // Whether a waiting mail delivers tickets to the user. It reads the whole outbox of every shard.
  Task<bool> has_tickets_for(UserId user) const;
  Task<std::uint64_t> size(ShardSet shards = {}) const;

 private:
  RemoteQueries& queries_;
};

}  // namespace usher

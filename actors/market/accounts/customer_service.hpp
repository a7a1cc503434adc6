// Commands and reads for mail, account look-ups, the audit log and waiting rooms. Any thread may
// call, and each callback is called exactly once. While a cluster has nodes of an older version,
// calls fail with Failure::unavailable.
#pragma once

#include <cstddef>
#include <cstdint>

#include "actors/market/domain/accounts/account.hpp"
#include "actors/market/domain/accounts/audit_entry.hpp"
#include "actors/market/domain/accounts/mail.hpp"
#include "actors/market/domain/shows/show.hpp"
#include "actors/market/domain/shows/waiting_room.hpp"
#include "actors/runtime/answers.hpp"

namespace usher {

class RemoteQueries;

template <class A>
struct CustomerRow {
  typename A::Key id;
  Version version = 0;
  typename A::State state;
};
using AccountRow = CustomerRow<Account>;
using AuditRow = CustomerRow<AuditEntry>;
using MailRow = CustomerRow<Mail>;

class CustomerService {
 public:
  static constexpr std::size_t counted_mails_max = 100'000;

  // Defines the queries. `queries` must outlive this object.
  explicit CustomerService(RemoteQueries& queries);

  void ask(Email id, Account::Command command, AskOptions options,
           Callback<Seen<Account>> done) const;
  void ask(MailId id, Mail::Command command, AskOptions options, Callback<Seen<Mail>> done) const;
  void ask(AuditId id, AuditEntry::Command command, AskOptions options,
           Callback<Seen<AuditEntry>> done) const;
  void ask(RoomId id, WaitingRoom::Command command, AskOptions options,
           Callback<Seen<WaitingRoom>> done) const;

  // In a cluster it may miss an edit of the last 250 ms, but not the show's publication.
  void recent_show(ShowId id, TimeMs deadline, Callback<Seen<Show>> done) const;

  // Scans the account names of one shard, so it is not for hot paths. Rejection: not_found.
  void account_of(UserId user, Callback<AccountRow> done) const;
  // Up to `limit` urgent mails and then up to `limit` others, each by due time.
  void outbox(std::size_t limit, Callback<Page<MailRow>> done) const;
  void outbox_size(Callback<std::uint64_t> done) const;
  // Newest first.
  void audit_log(PageRequest page, Callback<Page<AuditRow>> done) const;

 private:
  RemoteQueries& queries_;
};

}  // namespace usher

// The bytes of mail, audit entries and waiting room visits never change.
#include "actors/market/core/codec.hpp"
#include "actors/market/domain/accounts/audit_entry.hpp"
#include "actors/market/domain/identity/identity.hpp"
#include "actors/market/domain/outbox/mail.hpp"
#include "actors/market/domain/shows/waiting_room.hpp"
#include "tests/support/golden.hpp"
#include "tests/support/source_folder.hpp"

namespace records_test {

using namespace usher;
using namespace usher::test;

TEST_CASE("records and commands are written and read as their golden files say") {
  const auto folder = testing::source_folder() / "tests/customers/golden";
  const auto same = [](auto sample, auto) { return sample; };
  std::set<std::string> read;

  const MailRequest request{MailKind::refund, {"ann"}, "abc", "Łódź", {1'250}, 2, 3};
  check_golden_event<Mail>(folder, "mail_queued", Mail::Queued{request, 4}, read, same);
  check_golden_event<Mail>(folder, "mail_deferred", Mail::Deferred{"451", 5}, read, same);
  check_golden_event<Mail>(folder, "mail_finished", Mail::Finished{}, read, same);
  check_golden_state<Mail>(folder, "mail", {request, 4, 5, 6, "451", MailOutcome::expired}, read,
                           same);
  check_golden_command<Mail>(folder, "mail_defer", Mail::Defer{"451"}, read, same);
  check_golden_command<Mail>(folder, "mail_finish", Mail::Finish{}, read, same);
  check_golden_command<Mail>(folder, "mail_resend", Mail::Resend{}, read, same);
  check_golden_event<Mail>(folder, "mail_requeued", Mail::Requeued{7}, read, same);
  check_golden_command<Mail>(folder, "mail_queue", Mail::Queue{request, "a@b.c"}, read, same);
  check_golden_event<Mail>(folder, "mail_address_set", Mail::AddressSet{"a@b.c"}, read, same);
  check_golden_event<Mail>(folder, "mail_address_erased", Mail::AddressErased{7}, read, same);

  const ShopIdentity::State identity{
      {.name = "Hall", .colour = "#010203", .email = "a@b.c", .phone = "1"},
      {{ShopPart::terms, ShopFileId::mint(1'000, 2, 3)}}};
  check_golden_event<ShopIdentity>(folder, "identity_changed", ShopIdentity::Changed{identity},
                                   read, same);
  check_golden_state<ShopIdentity>(folder, "identity", identity, read, same);
  ShopIdentity::State operated = identity;
  operated.operators = std::vector<UserId>{{"ann"}, {"bob"}};
  check_golden_event<ShopIdentity>(folder, "identity_operators_changed",
                                   ShopIdentity::Changed{operated}, read, same);
  check_golden_command<ShopIdentity>(folder, "identity_add_operator",
                                     ShopIdentity::AddOperator{{"ann"}, true}, read, same);
  check_golden_command<ShopIdentity>(folder, "identity_remove_operator",
                                     ShopIdentity::RemoveOperator{{"ann"}}, read, same);
  check_golden_event<ShopFile>(folder, "shop_file_stored",
                               ShopFile::Stored{{"No refunds", ShopPart::terms}}, read, same);

  const AuditEntry::State entry{AuditAction::block, "ann", "fraud", "::1", 7};
  check_golden_event<AuditEntry>(folder, "audit_recorded", AuditEntry::Recorded{entry}, read, same);
  check_golden_state<AuditEntry>(folder, "audit", entry, read, same);
  check_golden_command<AuditEntry>(folder, "audit_record", AuditEntry::Record{entry}, read, same);
  AuditEntry::State named{AuditAction::add_operator, "bob", "", "::1", 7};
  named.by = UserId{"ann"};
  check_golden_event<AuditEntry>(folder, "audit_recorded_by", AuditEntry::Recorded{named}, read,
                                 same);

  const WaitingRoom::Place place{WaitingRoom::Stage::shopping, 8, 9};
  const WaitingRoom::Visit visit{WaitingRoom::Action::join, 10, place, {1, 2, 3, 4, 5, 6, true}};
  check_golden_command<WaitingRoom>(folder, "room_visit", visit, read, same);
  check_golden_state<WaitingRoom>(folder, "room_reply", {place, 1, 2, 3, 4, 5}, read, same);
  check_all_read(folder, read);
}

}  // namespace records_test

#include "actors/market/domain/organisations/organisation.hpp"

#include <doctest/doctest.h>

#include "actors/market/core/codec.hpp"
#include "tests/support/golden.hpp"
#include "tests/support/source_folder.hpp"

namespace usher::test::organisations {
namespace {

using Org = Organisation;

const UserId theatre{"theatre"}, ann{"ann"}, ben{"ben"};

struct Theatre {
  Org::State state;
  std::vector<Org::Event> events;
  TimeMs now = 1'000;
  std::uint64_t drawn = 0;

  Theatre() { REQUIRE(run(Org::Found{theatre, ann, "Theatre"}) == "ok"); }

  std::string run(const Org::Command& command) {
    const auto decided = Org::decide(events.empty() ? nullptr : &state, command, now);
    if (!decided) return std::string{name_of(decided.error())};
    for (const auto& event : decided->events)
      state = Org::evolve(&state, events.emplace_back(event));
    return "ok";
  }
  Org::Invite invitation(const UserId& by, MemberRole role = MemberRole::door) {
    ++drawn;
    return {by, InvitationId::mint(0, 0, drawn), role, std::to_string(drawn) + "@example.com"};
  }
  Org::AddKey key(const UserId& by) {
    return {{ApiKeyId::mint(0, 0, ++drawn), MemberRole::editor, by, "Website", "digest", now}};
  }
  void admit(const UserId& user, MemberRole role) {
    const Org::Invite invite = invitation(ann, role);
    REQUIRE(run(invite) == "ok");
    REQUIRE(run(Org::Join{user, invite.id}) == "ok");
  }
};

TEST_CASE_FIXTURE(Theatre, "the last owner can neither leave nor step down") {
  admit(ben, MemberRole::manager);
  CHECK(run(Org::Remove{ann, ann}) == "last_owner");
  CHECK(run(Org::SetRole{ann, ann, MemberRole::editor}) == "last_owner");
  CHECK(run(Org::SetRole{ben, ben, MemberRole::owner}) == "role_forbids");
  REQUIRE(run(Org::SetRole{ann, ben, MemberRole::owner}) == "ok");
  CHECK(run(Org::Remove{ann, ann}) == "ok");
}

TEST_CASE_FIXTURE(Theatre, "an owner's keys and invitations end with the role") {
  admit(ben, MemberRole::owner);
  for (const UserId& owner : {ann, ben}) {
    REQUIRE(run(key(owner)) == "ok");
    REQUIRE(run(invitation(owner)) == "ok");
  }
  REQUIRE(run(Org::SetRole{ann, ben, MemberRole::manager}) == "ok");
  REQUIRE(state.keys.size() == 1);
  REQUIRE(state.invitations.size() == 1);
  CHECK(state.keys[0].by == ann);
  CHECK(state.invitations[0].by == ann);
}

TEST_CASE_FIXTURE(Theatre, "an owner with a blocked account does not count") {
  admit(ben, MemberRole::owner);
  const Org::Invite invite = invitation(ben, MemberRole::owner);
  REQUIRE(run(invite) == "ok");
  REQUIRE(run(Org::NoteBlock{ben, true}) == "ok");
  CHECK_FALSE(state.is_blocked());
  CHECK(run(Org::Join{UserId{"eve"}, invite.id}) == "invalid_invitation");
  CHECK(run(Org::Remove{ann, ann}) == "last_owner");
  CHECK(run(Org::SetRole{ann, ann, MemberRole::door}) == "last_owner");
  REQUIRE(run(Org::NoteBlock{ann, true}) == "ok");
  CHECK(state.is_blocked());
  REQUIRE(run(Org::NoteBlock{ben, false}) == "ok");
  CHECK_FALSE(state.is_blocked());
  CHECK(run(Org::Remove{ben, ann}) == "ok");
}

TEST_CASE_FIXTURE(Theatre, "an invitation expires, and the state is the same after its erasure") {
  const Org::Invite first = invitation(ann);
  REQUIRE(run(first) == "ok");
  ++now;
  REQUIRE(run(invitation(ann)) == "ok");
  now = Org::reminders(state).at(0).due;
  CHECK(run(Org::Join{ben, first.id}) == "invalid_invitation");
  const std::size_t before = events.size();
  REQUIRE(run(Org::Remind{}) == "ok");
  REQUIRE(state.invitations.size() == 1);
  CHECK(state.invitations[0].email == "2@example.com");

  Org::State replayed;
  for (std::size_t i = 0; i < events.size(); ++i) {
    const bool is_erased = i < before && std::holds_alternative<Org::AddressSet>(events[i]);
    replayed = Org::evolve(&replayed, is_erased ? Org::Event{Org::AddressSet{}} : events[i]);
  }
  CHECK((replayed == state));
}

TEST_CASE_FIXTURE(Theatre, "members, daily invitations and keys are limited") {
  for (std::size_t i = 1; i < Org::members_max; ++i) REQUIRE(run(invitation(ann)) == "ok");
  CHECK(run(invitation(ann)) == "organisation_limit");
  while (!state.invitations.empty())
    REQUIRE(run(Org::Disinvite{ann, state.invitations.back().id}) == "ok");
  REQUIRE(run(invitation(ann)) == "ok");
  CHECK(run(invitation(ann)) == "organisation_limit");
  now += 86'400'000;
  CHECK(run(invitation(ann)) == "ok");
  for (std::size_t i = 0; i < Org::keys_max; ++i) REQUIRE(run(key(ann)) == "ok");
  CHECK(run(key(ann)) == "organisation_limit");
}

TEST_CASE_FIXTURE(Theatre, "the stored form of an organisation matches its golden files") {
  admit(ben, MemberRole::door);
  const Org::AddKey added = key(ann);
  REQUIRE(run(added) == "ok");
  REQUIRE(run(invitation(ann)) == "ok");
  REQUIRE(run(Org::Rule{Org::Ruling::approve}) == "ok");
  const auto folder = testing::source_folder() / "tests/customers/golden_organisations";
  std::set<std::string> read;
  check_golden_state<Org>(folder, "state", state, read);
  events.insert(events.end(), {Org::Renamed{"Stage"}, Org::MemberRemoved{ben},
                               Org::KeyRevoked{added.key.id}, Org::RequirementSet{true}});
  const std::array names{"founded",   "renamed",          "member_set",       "member_removed",
                         "invited",   "invitation_ended", "address_set",      "addresses_erased",
                         "key_added", "key_revoked",      "standing_changed", "requirement_set"};
  std::set<std::size_t> seen;
  for (const Org::Event& event : events)
    if (seen.insert(event.index()).second)
      check_golden_event<Org>(folder, names.at(event.index()), event, read);
  CHECK(seen.size() == std::variant_size_v<Org::Event>);
  check_all_read(folder, read);
}

}  // namespace
}  // namespace usher::test::organisations

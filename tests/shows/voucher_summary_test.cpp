// A code with many reservations stores only their number, and its actor reads them from the events.
#include <random>

#include "actors/market/codes/voucher_hosting.hpp"
#include "actors/runtime/entities/audit.hpp"
#include "actors/runtime/entities/copied.hpp"
#include "tests/persistence/stores.hpp"
#include "tests/support/counting_store.hpp"

namespace voucher_summary_test {
namespace {

using namespace usher;

OrderId numbered(std::size_t number) {
  return OrderId::mint(1'000 * static_cast<TimeMs>(number), 7, 1);
}

struct Code {
  Code() { ask(Voucher::Create{{"theatre"}, "FRIENDS", {.uses_max = 1'000'000}}); }

  bool ask(const Voucher::Command& command) {
    const auto decided = Voucher::decide(version > 0 ? &state : nullptr, command, 0);
    if (!decided) return false;
    for (const Voucher::Event& event : decided->events) {
      state = Voucher::evolve(&state, event);
      Append append = to_stream(0, stream, version++, {encode(event)});
      append.streams.front().state = encode_state(state);
      for (const ViewRow& row : Hosted<Voucher>::rows({}, state))
        append.rows.push_back({static_cast<std::uint8_t>(row.view), row.key, stream});
      REQUIRE(journal->write({&append, 1}).front().has_value());
    }
    return true;
  }
  bool reserve() { return ask(Voucher::Reserve{numbered(version), numbered(version), 5}); }
  [[nodiscard]] Voucher::State recovered() const {
    return *seen_as<Voucher>(
                stored_stream(*journal, 0, {&kinds[0]->reader, stream}, Reach::disk).value())
                .state;
  }

  MemoryPlace place;
  testing::CountingStore store{place.store()};
  const std::unique_ptr<Journal> journal = open_journal(store, test_options(1));
  const std::array<const ResidentKind*, 1> kinds{&Compiled<Voucher>::kind()};
  const std::string stream = stream_of(VoucherId{});
  Voucher::State state;
  Version version = 0;
};

TEST_CASE_FIXTURE(Code, "a code with the most reservations stores a summary of under 100 bytes") {
  while (state.reserved() < Voucher::listed_max) reserve();
  CHECK(decode_state<Voucher>(encode_state(state)) == state);
  while (reserve()) REQUIRE(encode_state(state).size() < 100);
  store.visits = 0;
  CHECK(stored_aggregate<Voucher>(*journal, 0, {}).value().state->reserved() ==
        Voucher::reserved_max);
  CHECK(store.visits == 1);
  CHECK(recovered() == state);
}

TEST_CASE_FIXTURE(Code, "a summary is completed from the recent events of a long history") {
  while (version < 4 * replay_page_records) {
    reserve();
    if (state.reserved() > 20) ask(Voucher::Settle{state.reservations.front().attempt, true});
  }
  store.visits = 0;
  CHECK(recovered() == state);
  CHECK(store.visits <= 2 * replay_page_records + 2);  // one page of index entries and records
}

TEST_CASE_FIXTURE(Code, "a summary is completed exactly after repeats and postponements") {
  std::seed_seq seed{1};
  std::mt19937 dice{seed};
  for (TimeMs step = 0; step < 400; ++step) {
    const OrderId attempt = numbered(dice() % 30);
    const std::array<Voucher::Command, 3> commands{
        Voucher::Reserve{attempt, numbered(dice() % 10), step},
        Voucher::Settle{attempt, step % 2 == 0},
        Voucher::Postpone{attempt, Voucher::check_margin_ms + step}};
    ask(commands.at(dice() % commands.size()));
    REQUIRE(recovered() == state);
    std::set<OrderId> orders;
    for (const auto& each : state.reservations) orders.insert(each.order);
    REQUIRE(state.summary().reserved() == orders.size());
  }
}

TEST_CASE_FIXTURE(Code, "a summary that does not fit the events is replaced by a replay") {
  while (state.reserved() < 20) reserve();
  state.reservations.push_back({numbered(900), numbered(900), 0});
  reserve();
  CHECK(recovered().reserved() == 21);
}

TEST_CASE_FIXTURE(Code, "a snapshot transfer continues from a summary") {
  Code ahead;
  while (state.reserved() < 20) reserve();
  while (ahead.state.reserved() < 22) ahead.reserve();
  const auto copied = ahead.journal->read_bytes(0, version, ahead.version, 1'000).value();
  const WriteBatch derived = derive_records(kinds, *journal, 0, version, copied).value();
  REQUIRE(derived.puts.size() == 1);  // the reminder stays
  CHECK(derived.puts[0].value ==
        ahead.store.get(Family::snapshots, derived.puts[0].key, Reach::disk).value());
}

}  // namespace
}  // namespace voucher_summary_test

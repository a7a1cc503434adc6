// What is derived from the events. Snapshots are what lists and activations read; they may be
// missing, and nothing else may show it. Verify finds what differs, rebuild makes it anew.
#include <doctest/doctest.h>

#include <algorithm>
#include <atomic>
#include <thread>
#include <tuple>
#include <vector>

#include "actors/market/core/codec.hpp"
#include "actors/market/ledger/ledger_service.hpp"
#include "actors/market/wiring/all_aggregates.hpp"
#include "actors/market/wiring/restored_shop.hpp"
#include "actors/runtime/entities/audit.hpp"
#include "actors/runtime/entities/copied.hpp"
#include "actors/runtime/projections/offline.hpp"
#include "actors/runtime/shard_map.hpp"
#include "persistence/key_layout.hpp"
#include "tests/support/other_shards.hpp"
#include "tests/support/test_node.hpp"

namespace derived_test {

using namespace usher;
using namespace usher::testing;

namespace {

const UserId seller{"seller"}, bob{"bob"};
constexpr DurationMs quarter_hour_ms = 15 * 60'000;

struct Shown {
  std::vector<std::pair<std::int64_t, Version>> for_sale, owned;  // price and version
  std::vector<std::pair<std::int64_t, Version>> bought;
  bool operator==(const Shown&) const = default;
};

Shown shown_by(TestNode& node) {
  Shown shown;
  PageRequest page;
  page.limit = 100;
  TicketSearch search;
  search.page = page;
  const auto sale = node.wait(node.market().tickets.tickets_for_sale(search));
  const auto owned = node.wait(node.market().tickets.tickets_of(seller, page));
  const auto bought = node.wait(node.market().orders.orders_of(bob, page));
  REQUIRE((sale && owned && bought));
  for (const auto& row : sale->rows)
    shown.for_sale.emplace_back(row.state.listing.price.minor, row.version);
  for (const auto& row : owned->rows)
    shown.owned.emplace_back(row.state.listing.price.minor, row.version);
  for (const auto& row : bought->rows)
    shown.bought.emplace_back(row.state.ticket.price.minor, row.version);
  return shown;
}

std::vector<TicketId> use(TestNode& node) {
  std::vector<TicketId> tickets;
  for (std::int64_t price = 1; price <= 12; ++price) {
    tickets.push_back(node.market().ids.new_ticket_id());
    REQUIRE(node.ask(tickets.back(), Ticket::Create{{seller, "Concert", Money{price}}}));
    if (price % 3 == 0)
      REQUIRE(node.ask(tickets.back(), Ticket::Edit{seller, "Opera", Money{100 + price}}));
    if (price % 4 == 0) {
      const auto order = node.market().ids.new_order_id(tickets.back().slot());
      REQUIRE(node.ask(tickets.back(), Ticket::Reserve{order, bob, quarter_hour_ms}));
    }
  }
  return tickets;
}

// Every value of the family, with what it is changed to.
template <class Change>
void change_all(Family family, const std::shared_ptr<MemoryDisk>& disk, Change change) {
  MemoryStore store{disk};
  WriteBatch batch;
  for (auto cursor = store.scan(family, {}); cursor->valid(); cursor->next())
    batch.puts.push_back({family, std::string{cursor->key()}, change(cursor->value())});
  REQUIRE_FALSE(batch.puts.empty());
  REQUIRE(store.write(batch).has_value());
}

template <class Change>
void change_snapshots(const std::shared_ptr<MemoryDisk>& disk, Change change) {
  change_all(Family::snapshots, disk, change);
}

TicketShop::Tally rebuild(const std::shared_ptr<MemoryDisk>& disk) {
  MemoryStore store{disk};
  Replay replay;
  REQUIRE(rebuild_all(store, replay).has_value());
  return replay.counts();
}

std::vector<Finding> verified(const Store& store, TicketShop::Tally& counts) {
  Replay replay;
  VerifyOptions options;
  options.visit = [&](const Record& record) { replay.see(record); };
  options.shard_done = [&](ShardNumber shard) { replay.finish_shard(store, shard); };
  auto findings = verify(store, options).findings;
  findings.insert(findings.end(), replay.findings().begin(), replay.findings().end());
  counts = replay.counts();
  return findings;
}

// Gives where it ends.
keys::ShardTail bring_part(Journal& journal, ShardNumber shard, const keys::ShardTail& from,
                           const std::vector<std::string>& records) {
  const auto derived = derive_copied<TicketShop>(journal, shard, from.next, records);
  auto part = part_of_copy(journal, shard, from, records, derived.value()).value();
  const auto number = *journal.sync(part);
  journal.keep(number, std::move(part));
  return end_of_part(from, records);
}

// So many writes succeed, and the next one does not.
void fail_behind(MemoryDisk& disk, int writes) {
  disk.on_write([left = std::make_shared<int>(writes)](const WriteBatch&) {
    return (*left)-- == 0 ? std::optional{MemoryDisk::Outcome::lost} : std::nullopt;
  });
}

// All that the leader has more, by the copy's entry.
void bring_copy(Journal& journal, const Journal& leader, ShardNumber shard) {
  const keys::ShardTail from = journal.applied_tail(shard), end = leader.applied_tail(shard);
  const auto records = *leader.read_bytes(shard, from.next, end.next, 1 << 20);
  const auto derived = derive_copied<TicketShop>(journal, shard, from.next, records);
  const auto entry = rest_of_copy(journal, shard, end, from, records, derived.value()).value();
  std::string record = encode_proposal({entry}, {{.shard = shard, .term = end.epoch, .vote = 2}});
  const auto number = *journal.sync(record);
  journal.keep(number, std::move(record));
  const LogPlace place{shard, end.index, end.epoch};
  journal.apply({&place, 1});
}

bool mentions(const std::vector<Finding>& findings, std::string_view part) {
  return std::any_of(findings.begin(), findings.end(), [&](const Finding& finding) {
    return finding.what.find(part) != std::string::npos;
  });
}

std::optional<std::string> nothing(std::string_view) { return std::nullopt; }
std::optional<std::string> damaged(std::string_view value) {
  return std::string{value.substr(0, value.size() - 1)} + '?';
}
// Intact, but written by a program that knows other forms.
std::optional<std::string> of_another_form(std::string_view value) {
  const auto snapshot = keys::read_snapshot_value(value);
  REQUIRE(snapshot.has_value());
  return keys::snapshot_value(snapshot->version, "\xff" + snapshot->state);
}

// So that the journal writes many in one batch.
void offer_at_once(TestNode& node, int tickets) {
  std::atomic<int> offered{0};
  for (int i = 0; i < tickets; ++i)
    node.ask_task(node.market().ids.new_ticket_id(), Ticket::Create{{seller, "Concert", Money{1}}})
        .start([&](const Answered<Seen<Ticket>>& answer) { offered += answer ? 1 : 0; });
  REQUIRE(node.eventually([&] { return offered == tickets; }));
}

// In the order of the feed: whose event, which one, and what it says.
using Told = std::vector<std::tuple<std::string, StreamVersion, std::uint16_t, std::string>>;
struct Feed {
  Told events;
  std::vector<CommitStamp> times;
};
Feed feed_of(const std::shared_ptr<MemoryDisk>& disk) {
  MemoryStore store{disk};
  const auto journal = open_journal_of<TicketShop>(store);
  REQUIRE(journal.has_value());
  const auto records = (*journal)->read_feed(0, 10'000);
  REQUIRE(records.has_value());
  Feed feed;
  for (const auto& [seq, record] : *records) {
    feed.events.emplace_back(record.stream, record.version, record.type, record.payload);
    feed.times.push_back(record.time);
  }
  return feed;
}

}  // namespace

TEST_CASE("without snapshots that can be read everything is shown as with them") {
  const auto disk = std::make_shared<MemoryDisk>();
  std::vector<TicketId> tickets;
  Shown expected;
  {
    TestNode node{{}, disk};
    tickets = use(node);
    expected = shown_by(node);
  }
  CHECK(expected.for_sale.size() == 9);
  CHECK(expected.owned.size() == 12);
  CHECK(expected.bought.size() == 3);
  for (const auto change : {nothing, damaged, of_another_form}) {
    change_snapshots(disk, change);
    TestNode node{{}, disk};
    CHECK(shown_by(node) == expected);
    for (std::size_t i = 0; i < tickets.size(); ++i)
      CHECK(node.get(tickets[i])->version == expected.owned[i].second);
    // And goes on: the next commit makes a snapshot again.
    const auto edited = node.ask(tickets[0], Ticket::Edit{seller, "Opera", Money{1}});
    REQUIRE(edited);
    expected.for_sale.front().second = expected.owned.front().second = edited->version;
    CHECK(shown_by(node) == expected);
    const auto stored = node.journal().read_snapshot(
        ShardMap{node.journal().shard_count()}.shard_of(slot_of(tickets[0])),
        stream_of(tickets[0]));
    REQUIRE((stored.has_value() && stored->has_value()));
    CHECK((*stored)->version == edited->version);
  }
}

TEST_CASE("given a node that has only the first parts of copies") {
  const auto leaders = std::make_shared<MemoryDisk>(), disk = std::make_shared<MemoryDisk>();
  const auto tickets = [&] {
    TestNode node{{}, leaders};
    return use(node);
  }();
  (void)TestNode{{}, disk};
  {
    MemoryStore leaders_store{leaders}, store{disk};
    const auto leader = *open_journal_of<TicketShop>(leaders_store);
    const auto journal = *open_journal_of<TicketShop>(store);
    const auto bring = [&](ShardNumber shard, const keys::ShardTail& from, Offset until) {
      return bring_part(*journal, shard, from,
                        *leader->read_bytes(shard, from.next, until, 1 << 20));
    };
    for (ShardNumber shard = 0; shard < journal->shard_count(); ++shard) {
      if (leader->shard_end(shard) < 2) continue;
      const keys::ShardTail start = journal->applied_tail(shard);
      bring(shard, bring(shard, start, 1), leader->shard_end(shard));
      bring(shard, start, 1);  // its leader has changed
    }
    // They set off the alarm that nodes differ.
    for (const TicketId& id : tickets)
      CHECK_FALSE(is_derived_wrongly<TicketShop>(
          *journal, ShardMap{journal->shard_count()}.shard_of(id.slot()), stream_of(id)));
  }
  // It served tickets whose events were gone, and wrote their next ones behind a gap.
  SUBCASE("when it is forced or restored, then nothing is left of them") {
    {
      MemoryStore store{disk};
      REQUIRE(begin_restored_shop(store).has_value());
      TicketShop::Tally counts;
      CHECK(verified(store, counts).empty());
    }
    TestNode node{{}, disk};
    CHECK(shown_by(node) == Shown{});
    for (const TicketId& id : tickets) CHECK_FALSE(node.get(id));
  }
  // It left those shards out, and said that it had rebuilt all.
  SUBCASE("when it is to be rebuilt in place, then that is refused") {
    MemoryStore store{disk};
    Replay replay;
    const auto rebuilt = rebuild_all(store, replay);
    REQUIRE_FALSE(rebuilt.has_value());
    CHECK(rebuilt.error().find("incomplete snapshot transfer") != std::string::npos);
  }
  SUBCASE("when it is rebuilt in other shards, likewise") {
    TestNode node{{}, in_shards(disk, TestNode{}.journal().shard_count())};
    CHECK(shown_by(node) == Shown{});
  }
}

Treasury::State treasury_of(TestNode& node) {
  const TimeMs deadline = node.market().now() + quarter_hour_ms;
  return *node.wait(node.market().ledger.treasury(deadline)).value().state;
}

std::optional<TimeMs> restored_at(TestNode& node) { return treasury_of(node).restored_at; }

TEST_CASE("restores of one backup write the same records, and are dated at the node's start") {
  const auto backup = std::make_shared<MemoryDisk>();
  {
    TestNode node{{}, backup};
    REQUIRE_FALSE(restored_at(node).has_value());
  }
  const auto restore = [](const std::shared_ptr<MemoryDisk>& disk) {
    MemoryStore store{disk};
    REQUIRE(begin_restored_shop(store).has_value());
    const auto journal = *open_journal_of<TicketShop>(store);
    const ShardNumber shard = ShardMap{journal->shard_count()}.shard_of(slot_of(the_treasury));
    return journal->read_bytes(shard, 0, journal->shard_end(shard), 1 << 20).value();
  };
  const auto first = restore(backup->copy());
  std::this_thread::sleep_for(std::chrono::milliseconds{2});  // so that the wall clock differs
  CHECK((restore(backup) == first));

  const TimeMs before_start = WallClock{}.now_ms();
  TestNode node{{}, backup};
  const TimeMs after_start = node.market().now();
  node.clock().advance_ms(quarter_hour_ms);
  CHECK(restored_at(node).value() >= before_start);
  CHECK(restored_at(node).value() <= after_start);
}

TEST_CASE("the backup keeps its time through sales, restarts, resharding and a second restore") {
  const auto disk = std::make_shared<MemoryDisk>();
  {
    TestNode node{{}, disk};
    SUBCASE("with a treasury") { REQUIRE_FALSE(restored_at(node).has_value()); }
    SUBCASE("without one, as in release 0.3.0") {}
    use(node);
  }
  const TimeMs backup_end = [&] {
    MemoryStore store{disk};
    return (*open_journal_of<TicketShop>(store))->newest_stamp() / 1'000;
  }();
  for (int restores = 1; restores <= 2; ++restores) {
    {
      MemoryStore store{disk};
      REQUIRE(begin_restored_shop(store).has_value());
    }
    std::this_thread::sleep_for(std::chrono::milliseconds{2});  // so that the wall clock differs
    {
      TestNode node{{}, disk};
      use(node);
    }
    for (const auto& each : {in_shards(disk, TestNode{}.journal().shard_count()), disk}) {
      TestNode node{{}, each};
      CHECK(treasury_of(node).backup_end.value() == backup_end);
    }
  }
}

TEST_CASE("a restored shop waits for a reconciliation, and resharding does not change that") {
  const auto waits = [](const std::shared_ptr<MemoryDisk>& disk) {
    TestNode node{{}, disk};
    return restored_at(node).has_value();
  };
  const auto disk = std::make_shared<MemoryDisk>();
  SUBCASE("with a treasury") { CHECK_FALSE(waits(disk)); }
  SUBCASE("without one, as in release 0.3.0") { (void)TestNode{{}, disk}; }
  const ShardNumber shards = TestNode{}.journal().shard_count();
  CHECK_FALSE(waits(in_shards(disk, shards)));
  {
    MemoryStore store{disk};
    REQUIRE(begin_restored_shop(store).has_value());
  }
  CHECK(waits(in_shards(disk, shards)));
  CHECK(waits(disk));
}

// The second attempt saw no half of a copy any more, and left the rows of the other history.
TEST_CASE(
    "given own entries over parts of a copy, then a force that is cut short anywhere ends well") {
  const auto leaders = std::make_shared<MemoryDisk>(), before = std::make_shared<MemoryDisk>();
  const TicketId theirs = [&] {
    TestNode node{{}, leaders};
    return use(node).front();
  }();
  (void)TestNode{{}, before};
  {
    MemoryStore leaders_store{leaders}, store{before};
    const auto leader = *open_journal_of<TicketShop>(leaders_store);
    const auto journal = *open_journal_of<TicketShop>(store);
    const ShardNumber shard = ShardMap{journal->shard_count()}.shard_of(theirs.slot());
    const keys::ShardTail start = journal->applied_tail(shard);
    const Record first = leader->read_shard(shard, 0, 1)->front();
    const auto created = decode_event<Ticket>(first.type, first.schema, first.payload).value();
    const auto id = TicketId::draw(1'700'000'000'000'000, theirs.slot(), 7);
    const auto state = Ticket::evolve(nullptr, created);
    Append own;
    own.shard = shard;
    own.epoch = start.epoch;
    own.streams.push_back({stream_of(id), 0, {encode(created)}, encode_state(state)});
    own.rows = derive<Ticket>(id, nullptr, 0, {&created, 1}, state).rows;
    std::string record = encode_proposal({journal->encode(journal->prepare({&own, 1})).front()},
                                         {{.shard = shard, .term = start.epoch, .vote = 1}});
    const auto number = *journal->sync(record);
    journal->keep(number, std::move(record));
    bring_part(*journal, shard, start, *leader->read_bytes(shard, 0, 1, 1 << 20));
  }
  bool is_done = false;
  for (int writes = 0; !is_done; ++writes) {
    CAPTURE(writes);
    const auto disk = before->copy();
    fail_behind(*disk, writes);
    {
      MemoryStore store{disk};
      is_done = begin_restored_shop(store).has_value();
    }
    disk->on_write({});
    MemoryStore store{disk};
    REQUIRE(begin_restored_shop(store).has_value());
    TicketShop::Tally counts;
    const auto findings = verified(store, counts);
    CHECK_MESSAGE(findings.empty(), text_of(findings.front()));
  }
}

// Its first rows made it look whole at the next start.
TEST_CASE("given what was thrown away is made anew half, then the rest is known to be missing") {
  const auto disk = std::make_shared<MemoryDisk>();
  (void)TestNode{{}, disk};
  {
    MemoryStore store{disk};
    WriteBatch notes;
    for (const ShardNumber shard : {ShardNumber{0}, ShardNumber{1}})
      notes.put(Family::meta, keys::underived(shard), "");
    REQUIRE(store.write(notes).has_value());
    fail_behind(*disk, 1);
    Replay replay;
    CHECK_FALSE(rebuild_all(store, replay).has_value());
  }
  MemoryStore store{disk};
  CHECK(underived_shards(store) == std::vector<ShardNumber>{1});
  Replay replay;
  REQUIRE(rebuild_all(store, replay).has_value());
  CHECK(underived_shards(store)->empty());
}

// Reminders were left that fired for ever; rows were wrong for good.
TEST_CASE("given snapshots that are ahead of their shards, then a copy derives all the same") {
  const auto leaders = std::make_shared<MemoryDisk>();
  const auto tickets = [&] {
    TestNode node{{}, leaders};
    return use(node);
  }();
  const auto disk = leaders->copy();
  {
    TestNode node{{}, leaders};
    const auto order = node.market().ids.new_order_id(tickets[0].slot());
    REQUIRE(node.ask(tickets[0], Ticket::Reserve{order, bob, quarter_hour_ms}));
    REQUIRE(node.ask(order, Order::Cancel{bob}));
    REQUIRE(node.eventually([&] { return !node.get(tickets[0])->state->hold; }));
    REQUIRE(node.ask(tickets[1], Ticket::Edit{seller, "Opera", Money{77}}));
  }
  MemoryStore leaders_store{leaders}, store{disk};
  const auto leader = *open_journal_of<TicketShop>(leaders_store);
  const auto journal = *open_journal_of<TicketShop>(store);
  SUBCASE("by a copy that was given up") {
    for (ShardNumber shard = 0; shard < journal->shard_count(); ++shard)
      bring_part(
          *journal, shard, journal->applied_tail(shard),
          *leader->read_bytes(shard, journal->shard_end(shard), leader->shard_end(shard), 1 << 20));
  }
  SUBCASE("by entries of which a flush has caught all but the rows and reminders") {
    WriteBatch flushed;
    for (const auto family : {Family::journal, Family::streams, Family::snapshots})
      for (auto cursor = leaders_store.scan(family, {}); cursor->valid(); cursor->next())
        flushed.put(family, std::string{cursor->key()}, std::string{cursor->value()});
    REQUIRE(store.write(flushed).has_value());
  }
  for (ShardNumber shard = 0; shard < journal->shard_count(); ++shard)
    bring_copy(*journal, *leader, shard);
  TicketShop::Tally counts;
  const auto findings = verified(store, counts);
  CHECK_MESSAGE(findings.empty(), text_of(findings.front()));
}

TEST_CASE("a node that runs finds rows and snapshots that do not follow from its records") {
  const auto disk = std::make_shared<MemoryDisk>();
  const auto used = [&] {
    TestNode node{{}, disk};
    return use(node);
  };
  const auto tickets = used();
  const auto found_wrong = [&] {
    TestNode node{{}, disk};
    return std::ranges::count_if(tickets, [&](const TicketId& id) {
      const Runtime& runtime = node.runtime();
      return runtime.is_derived_wrongly(runtime.journal, runtime.shards.shard_of(id.slot()),
                                        stream_of(id));
    });
  };
  CHECK(found_wrong() == 0);
  SUBCASE("rows are missing") {
    change_all(Family::views, disk, nothing);
    CHECK(found_wrong() == 12);
  }
  SUBCASE("a ticket that is reserved is still for sale") {
    std::optional<ViewRow> row;
    std::optional<ShardNumber> shard;
    {
      TestNode node{{}, disk};
      row = Hosted<Ticket>::rows(tickets[0], *node.get(tickets[0])->state).front();
      shard = node.runtime().shards.shard_of(tickets[0].slot());
      const auto order = node.market().ids.new_order_id(tickets[0].slot());
      REQUIRE(node.ask(tickets[0], Ticket::Reserve{order, bob, quarter_hour_ms}));
    }
    WriteBatch batch;
    batch.put(Family::views, keys::row(static_cast<std::uint8_t>(row->view), row->key, *shard),
              stream_of(tickets[0]));
    REQUIRE(MemoryStore{disk}.write(batch).has_value());
    CHECK(found_wrong() == 1);
  }
  SUBCASE("snapshots have another price") {
    change_snapshots(disk, [](std::string_view value) -> std::optional<std::string> {
      const auto snapshot = keys::read_snapshot_value(value);
      auto ticket = decode_state<Ticket>(snapshot->state);
      if (!ticket) return std::string{value};
      ticket->listing.price = Money{7};  // which one of them has
      return keys::snapshot_value(snapshot->version, encode_state(*ticket));
    });
    CHECK(found_wrong() == 11);
  }
  SUBCASE("snapshots are missing, as they may be") {
    change_snapshots(disk, nothing);
    CHECK(found_wrong() == 0);
  }
}

// This letter folds to eighteen: a seller could make each search take seconds.
TEST_CASE("titles that take long to compare end a page of a search sooner") {
  MarketOptions options;
  options.search_rows_max = 20;
  options.search_index_bytes_max = 1;  // forces the scan
  for (const std::string letter : {"a", "\uFDFA"}) {
    TestNode node{options};
    std::string title;
    for (int i = 0; i < 200; ++i) title += letter;
    for (int i = 0; i < 10; ++i)
      REQUIRE(
          node.ask(node.market().ids.new_ticket_id(), Ticket::Create{{seller, title, Money{1}}}));
    TicketSearch search;
    search.text = "opera";
    search.page.limit = 20;
    const auto page = node.wait(node.market().tickets.tickets_for_sale(search));
    CHECK(page.value().next.has_value() == (letter != "a"));
  }
}

TEST_CASE("a node that keeps no snapshots shows the same as one that does") {
  MarketOptions options;
  TestNode with{options};
  options.keep_snapshots = false;
  TestNode without{options};
  use(with);
  use(without);
  CHECK(shown_by(without) == shown_by(with));
  const auto snapshots = without.journal().store().scan(Family::snapshots, {});
  CHECK_FALSE(snapshots->valid());
}

TEST_CASE("verify tells of a snapshot that is not what its events come to; rebuild makes them") {
  const auto disk = std::make_shared<MemoryDisk>();
  {
    TestNode node{{}, disk};
    use(node);
  }
  TicketShop::Tally counts;
  {
    const MemoryStore store{disk};
    CHECK(verified(store, counts).empty());
    CHECK(counts.snapshots == 12 + 3);
  }
  const auto wrong_state = [](std::string_view value) -> std::optional<std::string> {
    const auto snapshot = keys::read_snapshot_value(value);
    return keys::snapshot_value(snapshot->version, snapshot->state + "x");
  };
  change_snapshots(disk, wrong_state);
  {
    const MemoryStore store{disk};
    CHECK(mentions(verified(store, counts), "P6: a snapshot differs from the replay"));
  }
  CHECK(rebuild(disk).snapshots == 12 + 3);
  change_snapshots(disk, nothing);
  CHECK(rebuild(disk).snapshots == 12 + 3);
  const MemoryStore store{disk};
  CHECK(verified(store, counts).empty());
  CHECK(counts.snapshots == 12 + 3);
}

TEST_CASE("verify tells of a row that is not what the events come to; rebuild makes them") {
  const auto disk = std::make_shared<MemoryDisk>();
  Shown expected;
  {
    TestNode node{{}, disk};
    use(node);
    expected = shown_by(node);
  }
  const auto findings = [&] {
    const MemoryStore store{disk};
    TicketShop::Tally counts;
    const auto found = verified(store, counts);
    CHECK(counts.rows == 12 + 2 * 9 + 3);
    return found;
  };
  CHECK(findings().empty());
  const std::string some_key = [&] {
    const MemoryStore store{disk};
    return std::string{store.scan(Family::views, {})->key()};
  }();
  const auto put = [&](std::string key, std::optional<std::string> value) {
    MemoryStore store{disk};
    WriteBatch batch;
    batch.puts.push_back({Family::views, std::move(key), std::move(value)});
    REQUIRE(store.write(batch).has_value());
  };
  const auto rebuilt = [&] {
    CHECK(rebuild(disk).rows == 12 + 2 * 9 + 3);
    CHECK(findings().empty());
  };
  SUBCASE("one is missing") {
    put(some_key, std::nullopt);
    CHECK(findings().size() == 1);
    CHECK(mentions(findings(), "P6: a row is missing"));
    rebuilt();
  }
  SUBCASE("one differs") {
    put(some_key, "t-another");
    CHECK(findings().size() == 1);
    CHECK(mentions(findings(), "P6: a row differs"));
    rebuilt();
  }
  SUBCASE("some are left over") {
    for (const auto shard :
         std::initializer_list<ShardNumber>{0, 7, 8})  // the last one doesn't exist
      put(keys::row(1, "gone", shard), "t-gone");
    put("\1?", "t-gone");
    CHECK(mentions(findings(), "P6: a row is left over"));
    CHECK(findings().size() == 4 + 2);
    rebuilt();
  }
  SUBCASE("one stands in another shard's place") {
    const auto row = keys::read_row_key(some_key);
    const MemoryStore store{disk};
    const auto value = store.get(Family::views, some_key);
    put(some_key, std::nullopt);
    put(keys::row(row->view, row->key, static_cast<ShardNumber>(row->shard ^ 1)), **value);
    CHECK(findings().size() == 2);
    rebuilt();
  }
  SUBCASE("all are gone") {
    change_all(Family::views, disk, nothing);
    CHECK(findings().size() == 12 + 2 * 9 + 3);
    rebuilt();
  }
  TestNode node{{}, disk};
  CHECK(shown_by(node) == expected);
}

TEST_CASE("a shard of whose records one is gone is not rebuilt: it keeps what was derived before") {
  const auto disk = std::make_shared<MemoryDisk>();
  {
    TestNode node{{}, disk};
    use(node);
  }
  const auto all_of = [&](Family family) {
    const MemoryStore store{disk};
    std::vector<std::pair<std::string, std::string>> entries;
    for (auto entry = store.scan(family, {}); entry->valid(); entry->next())
      entries.emplace_back(entry->key(), entry->value());
    return entries;
  };
  const auto rows = all_of(Family::views), snapshots = all_of(Family::snapshots);
  const auto records = all_of(Family::journal);
  auto [key, value] = records.front();
  std::optional<std::string> changed;
  SUBCASE("damaged") {
    value[value.size() / 2] = static_cast<char>(value[value.size() / 2] ^ 1);
    changed = value;
  }
  SUBCASE("missing") {}
  SUBCASE("the last one missing") { key = records.back().first; }
  {
    MemoryStore store{disk};
    WriteBatch batch;
    batch.puts.push_back({Family::journal, key, changed});
    REQUIRE(store.write(batch).has_value());
    Replay replay;
    REQUIRE(rebuild_all(store, replay).has_value());
    CHECK(mentions(replay.findings(), "not rebuilt"));
  }
  CHECK(all_of(Family::views) == rows);
  CHECK(all_of(Family::snapshots) == snapshots);
}

TEST_CASE(
    "in other shards the same events have the same places in the feed, and the shop goes on") {
  auto disk = std::make_shared<MemoryDisk>();
  const auto clock = std::make_shared<ShiftedClock>();
  std::vector<TicketId> tickets;
  Shown expected;
  {
    TestNode node{{}, disk, clock};
    tickets = use(node);
    offer_at_once(node, 300);
    expected = shown_by(node);
  }
  const Feed feed = feed_of(disk);
  for (const ShardNumber shards : std::initializer_list<ShardNumber>{100, 1, 3, 8}) {
    CAPTURE(shards);
    disk = in_shards(disk, shards);
    const MemoryStore store{disk};
    TicketShop::Tally counts;
    CHECK(verified(store, counts).empty());
    const Feed other = feed_of(disk);
    CHECK(other.events == feed.events);
    // To the microsecond, but for those whose batch was divided.
    constexpr CommitStamp batch_us_max = 1'000;
    for (std::size_t i = 0; i < feed.times.size(); ++i) {
      CHECK(other.times[i] >= feed.times[i]);
      CHECK(other.times[i] < feed.times[i] + batch_us_max);
    }
  }
  TestNode node{{}, disk, clock};
  CHECK(shown_by(node) == expected);
  const TicketId reserved = tickets[3];
  REQUIRE_FALSE(node.get(reserved)->state->is_for_sale());
  clock->advance_ms(quarter_hour_ms);
  CHECK(node.eventually([&] { return node.get(reserved)->state->is_for_sale(); }));
  const auto order = node.market().ids.new_order_id(reserved.slot());
  CHECK(node.ask(reserved, Ticket::Reserve{order, bob, quarter_hour_ms}));
}

TEST_CASE("of events of which one can't be read nothing is made in other shards") {
  const auto disk = std::make_shared<MemoryDisk>();
  std::vector<TicketId> tickets;
  {
    TestNode node{{}, disk};
    tickets = use(node);
    for (int i = 0; i < 3; ++i) REQUIRE(node.ask(tickets[0], Ticket::Edit{seller, "b", Money{7}}));
  }
  {
    MemoryStore store{disk};
    const auto shard = ShardMap{8}.shard_of(slot_of(tickets[0]));
    const auto place = store.get(
        Family::streams, keys::with_version(keys::stream_prefix(shard, stream_of(tickets[0])), 2));
    WriteBatch batch;
    batch.put(Family::journal, keys::journal(shard, *keys::read_stream_value(**place)), "damaged");
    REQUIRE(store.write(batch).has_value());
  }
  const auto made = try_in_shards(disk, 3);
  REQUIRE_FALSE(made.has_value());
  CHECK_MESSAGE(made.error().find("read") != std::string::npos, made.error());
}

}  // namespace derived_test

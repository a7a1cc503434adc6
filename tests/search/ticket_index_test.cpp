// The search index over a journal in memory, compared with a brute-force search.
#include "actors/market/search/ticket_index.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <map>
#include <random>
#include <sstream>
#include <tuple>

#include "actors/market/core/codec.hpp"
#include "actors/market/core/hosting.hpp"
#include "actors/market/search/sale_scan.hpp"
#include "actors/market/tickets/listings.hpp"
#include "actors/runtime/projections/derivation.hpp"
#include "actors/runtime/shard_map.hpp"
#include "base/bytes.hpp"
#include "base/text.hpp"
#include "persistence/key_layout.hpp"
#include "tests/support/counting_store.hpp"
#include "tests/support/memory_store.hpp"

namespace ticket_index_test {

using namespace usher;
using namespace usher::search;
using Ids = std::vector<TicketId>;

constexpr std::size_t plenty = 1 << 30;
constexpr ShardNumber shard_count = 3;
constexpr std::array sorts{TicketSort::oldest, TicketSort::newest, TicketSort::cheapest,
                           TicketSort::dearest};

// Writes tickets as their actors would, and remembers their states.
struct Shop {
  Shop() {
    JournalOptions options;
    options.shard_count = shard_count;
    options.version_cache_entries = 1'024;
    options.clock_us = [] { return CommitStamp{1}; };
    journal = Journal::open(store, options).value();
    for (ShardNumber shard = 0; shard < shard_count; ++shard)
      epochs.push_back(journal->begin_epoch(shard).value());
  }

  TicketId create(const std::string& title, std::int64_t price = 1, TimeMs at = 0) {
    const auto id = TicketId::mint(1'000'000, static_cast<Slot>(ids.size() * 7'919), ids.size());
    ids.push_back(id);
    write(id, Ticket::Created{{UserId{"seller"}, title, Money{price}}, at});
    return id;
  }
  void edit(const TicketId& id, const std::string& title, std::int64_t price) {
    write(id, Ticket::Edited{{UserId{"seller"}, title, Money{price}}});
  }
  void reserve(const TicketId& id) {
    const auto order = OrderId::mint(1'000'000, id.slot(), journal->feed_end());
    write(id, Ticket::Reserved{states.at(id).listing, order, UserId{"buyer"}, 1, 2});
  }
  void release(const TicketId& id) {
    write(id, Ticket::Released{states.at(id).listing, states.at(id).hold->order, 3});
  }

  void write(const TicketId& id, const Ticket::Event& event) {
    const Version version = versions[id]++;
    const Ticket::State* before = version == 0 ? nullptr : &states.at(id);
    const Ticket::State after = Ticket::evolve(before, event);
    auto derived = derive<Ticket>(id, before, version, std::vector{event}, after);
    Append append;
    append.shard = ShardMap{shard_count}.shard_of(id.slot());
    append.epoch = epochs[append.shard];
    append.streams = std::move(derived.births);
    append.streams.push_back({stream_of(id), version, {encode(event)}});
    if (keeps_snapshots) append.streams.back().state = encode_state(after);
    append.rows = std::move(derived.rows);
    states[id] = after;
    REQUIRE(journal->write({&append, 1}).front().has_value());
  }

  [[nodiscard]] Ids brute_force(const std::string& text, TicketSort sort) const {
    Ids found;
    std::copy_if(ids.begin(), ids.end(), std::back_inserter(found), [&](const TicketId& id) {
      std::istringstream words{folded(text)};
      for (std::string word; words >> word;)
        if (!contains_folded(states.at(id).listing.title, word)) return false;
      return states.at(id).is_for_sale();
    });
    const bool by_price = sort == TicketSort::cheapest || sort == TicketSort::dearest;
    const auto key = [&](const TicketId& id) {
      const Ticket::State& state = states.at(id);
      return std::tuple{by_price ? state.listing.price.minor : 0, state.created_at, id.by_time()};
    };
    std::sort(found.begin(), found.end(), [&](auto a, auto b) { return key(a) < key(b); });
    if (sort == TicketSort::newest || sort == TicketSort::dearest)
      std::reverse(found.begin(), found.end());
    return found;
  }

  MemoryStore memory{std::make_shared<MemoryDisk>()};
  testing::CountingStore store{memory};
  std::unique_ptr<Journal> journal;
  std::vector<Epoch> epochs;
  bool keeps_snapshots = true;
  Ids ids;
  std::map<TicketId, Ticket::State> states;
  std::map<TicketId, Version> versions;
};

// Follows the cursors. Every page but the last must be full, and no cursor may lead to nothing.
Ids find_all(TicketIndex& index, const std::string& text, TicketSort sort = TicketSort::oldest,
             std::size_t limit = 20) {
  TicketSearch request{sort, text, {limit, {}}};
  Ids found;
  do {
    const auto page = search_page(index, request);
    REQUIRE(page.has_value());
    if (page->next) REQUIRE(page->rows.size() == limit);
    if (request.page.after) REQUIRE_FALSE(page->rows.empty());
    for (const TicketRow& row : page->rows) found.push_back(row.id);
    request.page.after = page->next;
  } while (request.page.after);
  return found;
}

std::string random_text(std::mt19937& random, std::size_t pieces) {
  static const std::vector<std::string> alphabet = {
      "a",      "B",      "c",      "Harbour", "quartet", "1",      "4",      " ",
      " ",      "\u00A0", "%",      "\"",      "\u00C9",  "e",      "\u00DF", "s",
      "\u0416", "\u0436", "\u6771", "\u4EAC",  "\uFDFA",  "\u0644", "\u200B", "\U0001F3B5"};
  std::string text;
  while (pieces-- > 0) text += alphabet[random() % alphabet.size()];
  return text;
}

void change_at_random(Shop& shop, std::mt19937& random) {
  const std::size_t pieces_max = random() % 8 == 0 ? 60 : 8;
  const std::string title = random_text(random, 1 + random() % pieces_max);
  const auto price = static_cast<std::int64_t>(1 + random() % 9);
  if (shop.ids.empty() || random() % 2 == 0) {
    shop.create(title, price, static_cast<TimeMs>(random() % 50));
    return;
  }
  const TicketId id = shop.ids[random() % shop.ids.size()];
  if (!shop.states.at(id).is_for_sale()) return shop.release(id);
  random() % 2 == 0 ? shop.reserve(id) : shop.edit(id, title, price);
}

TEST_CASE("searches agree with brute force through edits, partial loads and dropped shards") {
  for (unsigned seed = 1; seed <= 6; ++seed) {
    CAPTURE(seed);
    std::mt19937 random{seed};
    Shop shop;
    shop.keeps_snapshots = seed % 3 != 0;
    TicketIndex index{*shop.journal, {.bytes_max = plenty, .step_rows = 7}};
    for (int round = 0; round < 50; ++round) {
      for (int change = 0; change < 16; ++change) {
        change_at_random(shop, random);
        if (random() % 40 == 0) index.drop_shard(static_cast<ShardNumber>(random() % shard_count));
        if (random() % 2 == 0) index.step_towards(index.journal_ends());
      }
      const std::string text = random_text(random, 1 + random() % 3) + (round % 4 ? "" : " a");
      const TicketSort sort = sorts[random() % sorts.size()];
      CAPTURE(text);
      const Ids expected = shop.brute_force(text, sort);
      REQUIRE(find_all(index, text, sort, 1 + random() % 12) == expected);
      // Pages hide stale entries, so count those of the index too.
      REQUIRE(index.find(Query{text}, {.after = {}, .limit = plenty})->size() == expected.size());
    }
  }
}

TEST_CASE("words match in any order, as any part of the title") {
  Shop shop;
  const Ids quartet{shop.create("Harbour Quartet, 14 June")};
  shop.create("Harbour cruise");
  TicketIndex index{*shop.journal, {.bytes_max = plenty}};
  for (const char* text : {"quartet harbour", "JUNE  14", "bour quar", "q", "t,", "june june"})
    CHECK(find_all(index, text) == quartet);
  CHECK(find_all(index, "quartet cruise").empty());
  CHECK(find_all(index, " ") == shop.ids);
}

TEST_CASE("a search reads only its matches from the store") {
  Shop shop;
  for (int i = 0; i < 500; ++i) shop.create("Concert " + std::to_string(i));
  TicketIndex index{*shop.journal, {.bytes_max = plenty}};
  CHECK(find_all(index, "yak").empty());
  const Ids yak{shop.create("Yak parade")};
  for (const TicketSort sort : sorts) {
    shop.store.visits = 0;
    CHECK(find_all(index, "yak", sort) == yak);
    CHECK(shop.store.visits <= 3);  // including the new record
  }
}

TEST_CASE("the index and the scan use the same cursors") {
  Shop shop;
  for (int i = 0; i < 9; ++i) shop.create("Harbour Quartet", 1 + i % 4, i % 3);
  TicketIndex index{*shop.journal, {.bytes_max = plenty}};
  for (const TicketSort sort : sorts) {
    TicketSearch request{sort, "quartet harbour", {2, {}}};
    do {
      const auto next = list_tickets_for_sale(*shop.journal, request, plenty).value().next;
      CHECK(search_page(index, request).value().next == next);
      request.page.after = next;
    } while (request.page.after);
    request.page.after = "not hex";
    CHECK(search_page(index, request).value().rows.empty());
  }
}

TEST_CASE("a ticket that changes during a search is shown as stored, on a full page") {
  Shop shop;
  for (int price = 1; price <= 6; ++price) shop.create("Opera", price);
  TicketIndex index{*shop.journal, {.bytes_max = plenty}};
  const auto check = [&] {
    CHECK(find_all(index, "opera", TicketSort::cheapest, 2) ==
          shop.brute_force("opera", TicketSort::cheapest));
  };
  check();
  shop.store.on_applied = check;  // the store has the change, but the journal's end has not moved
  SUBCASE("reserved") { shop.reserve(shop.ids[0]); }
  SUBCASE("renamed") { shop.edit(shop.ids[0], "Ballet", 1); }
  SUBCASE("repriced") { shop.edit(shop.ids[1], "Opera", 0); }
}

TEST_CASE("an index over its memory limit is discarded, and returns when the tickets fit again") {
  Shop shop;
  for (int i = 0; i < 600; ++i) shop.create("Opera");
  std::string log;
  TicketIndex index{*shop.journal,
                    {.bytes_max = 50'000, .step_rows = 8, .log = [&](auto line) { log += line; }}};
  const TicketSearch request{TicketSort::oldest, "opera", {}};
  CHECK_FALSE(search_page(index, request).has_value());
  CHECK(index.bytes() == 0);
  CHECK(log.contains("readers.search_index_bytes_max"));
  shop.store.visits = 0;
  CHECK_FALSE(search_page(index, request).has_value());
  CHECK(shop.store.visits == 0);
  for (std::size_t i = 1; i < shop.ids.size(); ++i) shop.reserve(shop.ids[i]);
  CHECK(find_all(index, "opera") == Ids{shop.ids[0]});
}

TEST_CASE("edits reuse memory, and dropping a shard frees it") {
  Shop shop;
  for (int i = 0; i < 30; ++i) shop.create("Opera");
  TicketIndex index{*shop.journal, {.bytes_max = plenty}};
  CHECK(find_all(index, "opera") == shop.ids);
  const std::size_t loaded = index.bytes();
  for (int i = 0; i < 500; ++i) shop.edit(shop.ids[0], "Opera", i);
  CHECK(find_all(index, "opera") == shop.ids);
  CHECK(index.bytes() < loaded + 100);
  for (ShardNumber shard = 0; shard < shard_count; ++shard) {
    const std::size_t before = index.bytes();
    index.drop_shard(shard);
    CHECK(index.bytes() < before);
  }
  CHECK(index.bytes() == 0);
}

TEST_CASE("a damaged record makes one search scan, and the shard is then reloaded") {
  Shop shop;
  TicketIndex index{*shop.journal, {.bytes_max = plenty}};
  CHECK(find_all(index, "opera").empty());
  shop.create("Opera");
  WriteBatch damage;
  damage.put(Family::journal, keys::journal(0, 0), "damaged");
  REQUIRE(shop.store.write(damage).has_value());
  CHECK_FALSE(search_page(index, {TicketSort::oldest, "opera", {}}).has_value());
  CHECK(find_all(index, "opera") == shop.ids);
}

TEST_CASE("a shard with more titles than one segment holds is searched in order") {
  const auto key_for = [](std::size_t i) {
    return SortKey{ByteWriter{}.u64(i * 7'919 % 1'000).u64(i).u32(0).u64(i).view()};
  };
  constexpr std::size_t count = Segment::entries_max + 500, erased_every = 13;
  TitleIndex titles;
  for (std::size_t i = 0; i < count; ++i) titles.put(key_for(i), std::to_string(i));
  for (std::size_t i = 0; i < count; i += erased_every) titles.erase(key_for(i).by(SortBy::id));
  for (const char* text : {"7", "68", "1638"})
    for (const SortBy sort : {SortBy::time, SortBy::price})
      for (const bool is_descending : {false, true}) {
        const Query query{text};
        const Window window{sort, is_descending, {}, 30};
        std::vector<std::string> expected, found;
        for (std::size_t i = 0; i < count; ++i)
          if (i % erased_every != 0 && std::to_string(i).contains(text))
            expected.emplace_back(key_for(i).by(sort));
        std::sort(expected.begin(), expected.end());
        if (is_descending) std::reverse(expected.begin(), expected.end());
        expected.resize(std::min(expected.size(), window.limit));
        Collector collector{query, window};
        titles.collect(collector);
        for (const SortKey& key : collector.take()) found.emplace_back(key.by(sort));
        CHECK(found == expected);
      }
}

}  // namespace ticket_index_test

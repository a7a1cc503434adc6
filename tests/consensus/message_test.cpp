// What comes from another node is checked before the core sees it: no bytes make it read past an
// end, allocate without bound or take what only its own process may say.
#include "consensus/message.hpp"

#include <doctest/doctest.h>

#include <random>

#include "consensus/bytes.hpp"

namespace message_test {

using namespace usher::consensus;

namespace {

struct Parts {
  MessageType type = MessageType::append;
  std::uint8_t reject = 0;
  ReplicaId from = 1, to = 2;
  Term term = 5, log_term = 4;
  Index index = 10, commit = 9, hint = 0;
  std::string context{};
};

std::string bytes_of(const Parts& parts) {
  std::string bytes;
  put(bytes, parts.type);
  put(bytes, parts.reject);
  for (const std::uint64_t v :
       {parts.from, parts.to, parts.term, parts.log_term, parts.index, parts.commit, parts.hint})
    put(bytes, v);
  put(bytes, static_cast<std::uint8_t>(parts.context.size()));
  return bytes + parts.context;
}
Span entries_from(Index first) {
  Span span;
  span.append(first, 4);
  span.append(first + 1, 5, EntryKind::empty);
  return span;
}
std::string append_of(const Span& span, Parts parts = {}) {
  std::string bytes = bytes_of(parts);
  put_span(bytes, span);
  return bytes;
}
std::string snapshot_of(const Base& base) {
  std::string bytes = bytes_of({.type = MessageType::snapshot});
  put_base(bytes, base);
  return bytes;
}
bool parses(const std::string& bytes) {
  Message message;
  return parse_message(bytes, message);
}

}  // namespace

TEST_CASE("an append is parsed, with its entries") {
  const auto bytes = append_of(entries_from(11));
  Message message;
  REQUIRE(parse_message(bytes, message));
  CHECK(message.bytes.data() == bytes.data());
  CHECK(message.type == MessageType::append);
  CHECK(message.from == 1);
  CHECK(message.to == 2);
  CHECK(message.term == 5);
  CHECK(message.index == 10);
  CHECK(message.commit == 9);
  CHECK(message.entries == entries_from(11));
  CHECK(parses(append_of({})));
}

TEST_CASE("a snapshot is parsed, with its base") {
  const Base base{9, 4, {{1, 2}, {3}}};
  Message message;
  const auto bytes = snapshot_of(base);
  REQUIRE(parse_message(bytes, message));
  CHECK(message.base == base);
  CHECK(message.entries.empty());
}

TEST_CASE("a message is used again, and holds nothing of the one before") {
  Message message;
  const auto snapshot = snapshot_of({9, 4, {{1, 2}, {3}}});
  REQUIRE(parse_message(snapshot, message));
  const auto beat = bytes_of({.type = MessageType::heartbeat, .context = "12345678"});
  REQUIRE(parse_message(beat, message));
  CHECK(message.base == Base{});
  const auto append = append_of(entries_from(11));
  REQUIRE(parse_message(append, message));
  REQUIRE(parse_message(beat, message));
  CHECK(message.entries == Span{});
}

TEST_CASE("only what replicas say to each other is a message") {
  for (int type = 0; type <= 255; ++type) {
    const bool is_known = type == 5 || type == 6 || type == 4 || type == 8 || type == 9 ||
                          type == 14 || type == 17 || type == 18;
    CAPTURE(type);
    CHECK(parses(bytes_of({.type = static_cast<MessageType>(type)})) == is_known);
  }
}

TEST_CASE("a message that can't be one is refused") {
  REQUIRE(parses(append_of(entries_from(11))));
  CHECK_FALSE(parses(""));
  CHECK_FALSE(parses(append_of(entries_from(11)) + "x"));
  CHECK_FALSE(parses(append_of(entries_from(11), {.reject = 2})));
  CHECK_FALSE(parses(append_of(entries_from(11), {.from = 0})));
  CHECK_FALSE(parses(append_of(entries_from(11), {.to = 0})));
  CHECK_FALSE(parses(append_of({}, {.term = 0})));
  CHECK_FALSE(parses(append_of(entries_from(12))));               // a gap
  CHECK_FALSE(parses(append_of(entries_from(11), {.term = 4})));  // from a later term than its own
  CHECK_FALSE(parses(snapshot_of({0, 4, {{1}, {}}})));
  CHECK_FALSE(parses(snapshot_of({9, 0, {{1}, {}}})));
  CHECK_FALSE(parses(snapshot_of({9, 6, {{1}, {}}})));
  CHECK_FALSE(parses(snapshot_of({9, 4, {{}, {1}}})));  // nobody who votes
}

TEST_CASE("an append of more entries than one may have is refused") {
  Span span;
  span.append(11, 4);
  span.runs[0].count = message_entries_max;
  CHECK(parses(append_of(span)));
  ++span.runs[0].count;
  CHECK_FALSE(parses(append_of(span)));
}

TEST_CASE("no cut and no flipped bit gets past the reader's end") {
  std::mt19937_64 random{1};
  int taken = 0;
  for (const std::string& whole :
       {append_of(entries_from(11)), snapshot_of({9, 4, {{1, 2}, {3}}}),
        bytes_of({.type = MessageType::heartbeat, .context = "12345678"})}) {
    for (std::size_t n = 0; n < whole.size(); ++n) {
      CAPTURE(n);
      // On the heap, in its exact size: the address sanitizer sees a byte too many.
      CHECK_FALSE(parses(std::string{whole, 0, n}));
    }
    for (int i = 0; i < 20'000; ++i) {
      std::string bytes = whole;
      for (int flips = 1 + i % 3; flips > 0; --flips)
        bytes[random() % bytes.size()] = static_cast<char>(random());
      Message message;
      if (!parse_message(bytes, message)) continue;
      ++taken;
      std::uint64_t entries = 0;
      message.entries.for_each([&](Index, Term, EntryKind, ReplicaId) { ++entries; });
      CHECK(entries <= message_entries_max);
    }
  }
  CHECK(taken > 1'000);  // numbers that are other numbers
}

TEST_CASE("appends that follow each other are one, with what the last says is committed") {
  const auto join = [](const std::string& one, const std::string& other) {
    Message first, next;
    REQUIRE(parse_message(one, first));
    REQUIRE(parse_message(other, next));
    return joined(first, next);
  };
  const std::string first = append_of(entries_from(11));
  const Parts behind{.log_term = 5, .index = 12, .commit = 12};
  Span more, all = entries_from(11);
  for (Span* span : {&more, &all}) span->append(13, 5, EntryKind::add_voter, 7);
  CHECK(join(first, append_of(more, behind)) == append_of(all, {.commit = 12}));
  CHECK(join(first, append_of({}, behind)) == append_of(entries_from(11), {.commit = 12}));
  CHECK(join(append_of({}), first) == first);

  CHECK_FALSE(join(first, first));
  CHECK_FALSE(join(first, append_of({}, {.index = 13})));
  CHECK_FALSE(join(first, append_of({}, {.term = 6, .index = 12})));
  CHECK_FALSE(join(first, append_of({}, {.to = 3, .index = 12})));
  CHECK_FALSE(join(first, bytes_of({.type = MessageType::heartbeat, .index = 12})));
  CHECK(join(first, append_of({13, {{message_entries_max - 2, 5}}, {}}, behind)));
  CHECK_FALSE(join(first, append_of({13, {{message_entries_max - 1, 5}}, {}}, behind)));
}

}  // namespace message_test

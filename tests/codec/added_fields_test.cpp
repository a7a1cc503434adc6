// One struct as three releases declare it, nested in every way that the codec supports.
#include <doctest/doctest.h>

#include "actors/market/core/codec.hpp"
#include "actors/market/domain/admission/door_staff.hpp"
#include "actors/market/domain/admission/ticket_keys.hpp"
#include "actors/market/domain/events/subscription.hpp"
#include "actors/market/domain/invoices/invoicer.hpp"
#include "actors/market/domain/ledger/treasury.hpp"
#include "actors/market/shows/allocation/allocator.hpp"
#include "actors/runtime/codec/versioned.hpp"
#include "base/hex.hpp"
#include "tests/support/dice.hpp"

namespace added_fields_test {

using namespace usher;
using test::Dice;

namespace v14 {
struct Part {
  std::string name;
  bool operator==(const Part&) const = default;
};
}  // namespace v14

namespace v15 {
struct Image {
  std::string url;
  bool operator==(const Image&) const = default;
};
struct Part {
  std::string name;
  AddedField<Image, 15> image = {};
  bool operator==(const Part&) const = default;
};
}  // namespace v15

namespace v16 {
struct Image {
  std::string url;
  AddedField<bool, 16> is_wide = {};
  bool operator==(const Image&) const = default;
};
struct Part {
  std::string name;
  AddedField<Image, 15> image = {};
  AddedField<std::uint64_t, 16> age = {};
  bool operator==(const Part&) const = default;
};
}  // namespace v16

template <class Part>
struct Whole {
  Part first;
  std::vector<Part> list;
  std::optional<Part> maybe;
  std::variant<bool, Part> either;
  bool operator==(const Whole&) const = default;
};
using Newest = Whole<v16::Part>;

// A node that has just started in a cluster of this version.
struct NodeAt {
  explicit NodeAt(std::uint16_t version) : before(cluster_version.exchange(version)) {
    newest_decoded_addition = 0;
  }
  ~NodeAt() {
    cluster_version = before;
    newest_decoded_addition = 0;
  }
  std::uint16_t before;
};

// A seed gives the same value in every release, apart from the fields after `Version`.
template <class Part, int Version>
Whole<Part> drawn(test::Seed seed) {
  Dice dice{seed};
  const auto draw_part = [&] {
    Part part{dice.bytes(3)};
    [[maybe_unused]] const std::uint64_t bits = dice.bits();
    if constexpr (Version >= 15)
      if (bits & 1) part.image.emplace().url.assign(bits % 3, 'u');
    if constexpr (Version >= 16) {
      if (part.image && (bits & 2)) part.image->is_wide = (bits & 4) != 0;
      if (bits & 8) part.age = bits % 300;
    }
    return part;
  };
  Whole<Part> whole{draw_part(), {}, {}, {}};
  while (dice.one_in(2)) whole.list.push_back(draw_part());
  if (dice.one_in(2)) whole.maybe = draw_part();
  if (dice.one_in(2)) whole.either = draw_part();
  return whole;
}

constexpr test::Seed seeds = 1'000;

template <class T>
std::optional<CodecError> error_of(const std::string& bytes) {
  const auto read = read_versioned_state<T>(bytes);
  return read ? std::nullopt : std::optional{read.error()};
}

template <class OldPart, int Version>
void check_against_release() {
  for (test::Seed seed = 0; seed < seeds; ++seed) {
    CAPTURE(seed);
    const Newest full = drawn<v16::Part, 16>(seed), reduced = drawn<v16::Part, Version>(seed);
    const std::string old_bytes = write_versioned_state(drawn<OldPart, Version>(seed));
    CHECK((read_versioned_state<Newest>(old_bytes) == reduced));
    CHECK(write_versioned_state(reduced) == old_bytes);
    if (full != reduced)
      CHECK((error_of<Whole<OldPart>>(write_versioned_state(full)) == CodecError::unknown_schema));

    const NodeAt upgrading{Version};
    CHECK(write_versioned_state(full) == old_bytes);
    CHECK(is_written_whole(full) == (full == reduced));
  }
}

TEST_CASE("a release with added fields reads and writes the bytes of earlier releases") {
  check_against_release<v14::Part, 14>();
  check_against_release<v15::Part, 15>();
}

TEST_CASE("added fields survive in states and commands") {
  using Command = std::variant<v14::Part, Newest>;
  for (test::Seed seed = 0; seed < seeds; ++seed) {
    CAPTURE(seed);
    const Newest value = drawn<v16::Part, 16>(seed);
    CHECK((read_versioned_state<Newest>(write_versioned_state(value)) == value));
    const Command command = value;
    CHECK((read_versioned_command<Command>(write_versioned_command(command)) == command));
  }
}

TEST_CASE("damaged additions are refused, or are the only encoding of another value") {
  int read = 0, refused = 0;
  for (test::Seed seed = 0; seed < 20 * seeds; ++seed) {
    CAPTURE(seed);
    Dice dice{~seed};
    std::string bytes = write_versioned_state(drawn<v16::Part, 16>(seed));
    const std::size_t at = dice.below(bytes.size());
    CHECK(error_of<Newest>(bytes.substr(0, at)).has_value());
    bytes[at] = static_cast<char>(dice.below(6));
    const auto value = read_versioned_state<Newest>(bytes);
    if (value) CHECK(write_versioned_state(*value) == bytes);
    ++(value ? read : refused);
  }
  CHECK(read > 1'000);
  CHECK(refused > 1'000);
}

TEST_CASE("additions have the bytes of docs/internals/payload_format.md, and no others") {
  CHECK(to_hex(write_versioned_state(v16::Part{"A"})) == "010141");
  CHECK(to_hex(write_versioned_state(v16::Part{"A", {}, 18U})) == "8104020200120141");
  for (const std::string_view hex : {
           "81000141",                  // no entry
           "810202000141",              // an empty entry
           "810802020012020200120141",  // a position twice
           "810802020012010200000141",  // descending positions
           "810502030012000141",        // a byte after the value
       }) {
    CAPTURE(hex);
    CHECK((error_of<v16::Part>(from_hex(hex).value()) == CodecError::malformed));
  }
}

TEST_CASE("a node that hears late of an upgrade keeps a field that another node has written") {
  const std::string sent = write_versioned_state(v16::Part{"A", v16::Image{"u"}});
  const NodeAt late{14};
  auto received = read_versioned_state<v16::Part>(sent).value();
  CHECK(write_versioned_state(received) == sent);
  received.age = 18U;  // nothing has shown that all nodes read version 16
  CHECK(write_versioned_state(received) == sent);
}

TEST_CASE("a command that a release adds waits until all nodes read it") {
  const Treasury::Command added = Treasury::SetVenue{}, released = Treasury::FinishRestore{};
  for (const std::uint16_t version : {std::uint16_t{14}, std::uint16_t{15}}) {
    const NodeAt node{version};
    CHECK(all_nodes_read(added) == (version == 15));
    CHECK(all_nodes_read(released));
  }
}

TEST_CASE("a released command waits if an older node would misinterpret it") {
  const Invoicer::Command without_zone = Invoicer::SetDetails{};
  const Invoicer::Command with_zone = Invoicer::SetDetails{{{}, "", "", "UTC"}};
  const Treasury::Command costs = Treasury::RecordCosts{};
  const TicketKeys::Command rotation = TicketKeys::Add{};
  const TicketKeys::Command replacement = TicketKeys::Add{{}, false, true};
  for (const std::uint16_t version : {std::uint16_t{14}, std::uint16_t{15}}) {
    const NodeAt node{version};
    // An older node sends this command too, so receiving it says nothing about the version.
    CHECK(decode_command<Treasury>(encode_command(costs)).has_value());
    CHECK(all_nodes_read(costs) == (version == 15));
    CHECK(all_nodes_read(without_zone) == (version == 15));
    CHECK(all_nodes_read(replacement) == (version == 15));
    CHECK(all_nodes_read(with_zone));
    CHECK(all_nodes_read(rotation));
  }
}

struct Note {
  AddedField<std::string, 15, UntilUpgrade::omitted> author = {};
  AddedField<bool, 15> is_urgent = {};
  bool operator==(const Note&) const = default;
};

TEST_CASE("a request loses only the fields that may be omitted, and is refused for others") {
  const Note note{"Ann"};
  const Whole<Note> full{note, {note}, note, note}, reduced{{}, {Note{}}, Note{}, Note{}};
  for (const std::uint16_t version : {std::uint16_t{14}, std::uint16_t{15}}) {
    const NodeAt node{version};
    Whole<Note> request = full;
    CHECK((write_versioned_request(request) == write_versioned_state(full)));
    CHECK((request == (version == 15 ? full : reduced)));
    request.list.front().is_urgent = true;
    CHECK(write_versioned_request(request).has_value() == (version == 15));
  }
}

template <class A>
void check_runs_during_upgrade(const typename A::Command& full) {
  const NodeAt node{14};
  typename A::Command local = full;
  CHECK_FALSE(all_nodes_read(local));
  omit_new_fields(local);
  CHECK(all_nodes_read(local));
  CHECK(encode_command(local) == encode_command(full));
}

TEST_CASE("reservations, orders, staff links and webhooks are accepted during an upgrade") {
  Ticket::Reserve reserve;
  reserve.pool = UserId{"network"};
  check_runs_during_upgrade<Ticket>(reserve);
  Allocator::Hold hold;
  hold.test_mode = PaymentMode::test;
  check_runs_during_upgrade<Allocator>(hold);
  DoorStaff::Grant grant;
  grant.link.by = UserId{"manager"};
  check_runs_during_upgrade<DoorStaff>(grant);
  Subscription::Put webhook;
  webhook.definition.put_by = std::string{"operator"};
  check_runs_during_upgrade<Subscription>(webhook);
}

TEST_CASE("an added field is assigned and compared like an optional") {
  const std::optional<std::string> text = "a";
  AddedField<std::string, 15> field;
  const std::optional<std::string> none;
  CHECK((field == none && none == field));
  CHECK_FALSE((field != none || none != field || field != decltype(field){}));
  field = text;
  CHECK((field == text && text == field && field == "a"));
  field = std::nullopt;
  CHECK((field == std::nullopt));
}

}  // namespace added_fields_test

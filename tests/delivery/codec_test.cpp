// What members ask and are told goes to the node that leads the subscription's shard, and back.
#include "actors/market/core/codec.hpp"

#include <doctest/doctest.h>

#include <string>
#include <variant>
#include <vector>

#include "actors/market/domain/events/subscription.hpp"
#include "actors/market/events/delivery/delivery.hpp"
#include "base/bytes.hpp"

namespace codec_test {

using namespace usher;

namespace {

const LeaseId lease{1, 2, 3, 400, 5, 6};

// Number and schema, and the fields that there were.
std::string encode_command_v1(std::uint64_t limit, std::int64_t wait_ms, std::uint64_t members) {
  return ByteWriter{}.u16(1).u16(1).varint(limit).i64(wait_ms).varint(members).take();
}

}  // namespace

TEST_CASE("every command of a member is read as it was asked") {
  const std::vector<Delivery::Command> commands = {
      Delivery::Next{7, 30'000, 64, {lease}, 1'000},
      Delivery::Acknowledge{{lease, {}}},
      Delivery::Refuse{{lease}, 700},
      Delivery::Extend{{lease}, 60'000},
      Delivery::TakeBack{{lease}},
      Delivery::SendAgain{3, 400},
      Delivery::Attempts{},
      Delivery::Look{},
      Delivery::Stay{},
  };
  CHECK(commands.size() == std::variant_size_v<Delivery::Command>);
  for (const auto& command : commands) {
    const auto bytes = encode_command(command);
    const auto read = decode_command<Delivery>(bytes);
    REQUIRE(read);
    CHECK(read->index() == command.index());
    CHECK(encode_command(*read) == bytes);
    CHECK_FALSE(decode_command<Delivery>(bytes + '\0'));
  }
}

TEST_CASE("a request for events and its answer keep their schema numbers") {
  CHECK(encode_command(Delivery::Next{7, 30'000, 64, {}, 1'000})
            .starts_with(ByteWriter{}.u16(1).u16(3).take()));
  Delivery::State state;
  state.attempt_errors = {"blocked"};
  CHECK(encode_state(state).front() == 2);
  CHECK(decode_state<Delivery>(encode_state(state))->attempt_errors == state.attempt_errors);
}

TEST_CASE("the schemas before the newest are still read") {
  CHECK(decode_command<Delivery>(
      ByteWriter{}.u16(1).u16(2).varint(7).i64(30'000).varint(64).varint(0).take()));
  CHECK(decode_state<Delivery>(ByteWriter{}.u8(1).varint(0).i64(0).varint(0).varint(0).take()));
}

TEST_CASE("the first schema of a request for events is still read") {
  const auto read = decode_command<Delivery>(encode_command_v1(7, 30'000, 64));
  REQUIRE(read);
  const auto& next = std::get<Delivery::Next>(*read);
  CHECK(next.limit == 7);
  CHECK(next.wait_ms == 30'000);
  CHECK(next.given.empty());
}

TEST_CASE("an event comes with its record") {
  auto record = std::make_shared<Record>();
  record->shard = 3;
  record->offset = 200;
  record->stream = "t1";
  record->version = 4;
  record->type = 2;
  record->schema = 1;
  record->time = 1'705'096'900'123'000;
  record->payload = "payload";
  Delivery::State state;
  state.leases = {{lease, {3, 400, record}, 5'000}};
  state.ack_wait_ms = 5'000;
  state.refused = {1, 2};
  state.attempts = {{1, 2, 3, 4, 5, 503}};
  const auto bytes = encode_state(state);
  const auto read = decode_state<Delivery>(bytes);
  REQUIRE(read);
  CHECK(encode_state(*read) == bytes);
  REQUIRE(read->leases.size() == 1);
  CHECK(read->leases[0].id == lease);
  CHECK(read->leases[0].event.record->stream == "t1");
  CHECK(read->leases[0].event.record->payload == "payload");
  CHECK(read->attempts[0].status == 503);
}

TEST_CASE("a subscription's member is asked for by its subscription's name") {
  const DeliveryId id{SubscriptionId{"mailer", "new"}};
  CHECK(stream_of(id) == "dmailer/new");
  CHECK(key_of<Delivery>("dmailer/new") == id);
  CHECK_FALSE(key_of<Delivery>("smailer/new"));
  CHECK_FALSE(key_of<Subscription>("dmailer/new"));
  CHECK(slot_of(id) == slot_of(SubscriptionId{"mailer", "new"}));
}

}  // namespace codec_test

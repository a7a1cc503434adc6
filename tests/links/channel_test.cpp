// The parts of a link, without sockets.
#include <doctest/doctest.h>

#include <filesystem>
#include <fstream>
#include <string>
#include <vector>

#include "actors/cluster/membership/greeting.hpp"
#include "actors/cluster/membership/membership.hpp"
#include "actors/cluster/membership/small_file.hpp"
#include "actors/cluster/transport/addresses.hpp"
#include "actors/cluster/transport/frames.hpp"
#include "actors/cluster/transport/secure_channel.hpp"

namespace channel_test {

using namespace usher;

namespace {

struct Pair {
  Pair(const std::string& one, const std::string& other) : dialling_key(one), answering_key(other) {
    // Two flights each way are more than a handshake takes.
    for (int i = 0; i < 4; ++i) carry();
  }
  void carry() {
    carry(dials, answers, heard_by_answerer);
    carry(answers, dials, heard_by_dialler);
  }
  static void carry(SecureChannel& from, SecureChannel& to, std::string& heard) {
    std::vector<char> bytes;
    from.take(bytes);
    if (!bytes.empty()) (void)to.receive({bytes.data(), bytes.size()}, heard);
  }
  ChannelKey dialling_key, answering_key;
  SecureChannel dials{dialling_key, SecureChannel::Side::dials};
  SecureChannel answers{answering_key, SecureChannel::Side::answers};
  std::string heard_by_answerer, heard_by_dialler;
};

Greeting greeting_of(NodeNumber node) {
  Greeting greeting;
  greeting.cluster = "shop";
  greeting.node = node;
  greeting.nodes = 3;
  greeting.start = 5;
  greeting.agreements = {{"journal.shard_count", "64"}};
  greeting.standing = {node, Phase::offered, {1, 2, 3}, "empty"};
  return greeting;
}

struct Folder {
  Folder()
      : path(std::filesystem::temp_directory_path() / ("usher-" + std::to_string(new_store_id()))) {
    std::filesystem::create_directory(path);
  }
  ~Folder() { std::filesystem::remove_all(path); }
  const std::filesystem::path path;
};

}  // namespace

TEST_CASE("with the same key two sides understand each other") {
  Pair pair{"a key", "a key"};
  REQUIRE(pair.dials.is_open());
  REQUIRE(pair.answers.is_open());
  const std::string much(100'000, 'x');
  pair.dials.say("to whom it may concern");
  pair.answers.say(much);
  pair.carry();
  CHECK(pair.heard_by_answerer == "to whom it may concern");
  CHECK(pair.heard_by_dialler == much);
}

TEST_CASE("all that was said is heard with its last byte, however the bytes arrive") {
  for (const std::size_t piece : {1u, 7u, 16'384u}) {
    CAPTURE(piece);
    Pair pair{"a key", "a key"};
    const std::string much(20'000, 'x');
    pair.dials.say(much);
    pair.dials.say("and a word");
    std::vector<char> bytes;
    pair.dials.take(bytes);
    const std::string_view all{bytes.data(), bytes.size()};
    for (std::size_t at = 0; at < all.size(); at += piece)
      REQUIRE(pair.answers.receive(all.substr(at, piece), pair.heard_by_answerer));
    CHECK(pair.heard_by_answerer == much + "and a word");
  }
}

TEST_CASE("with another key both sides know why they don't") {
  Pair pair{"a key", "another key"};
  CHECK_FALSE(pair.dials.is_open());
  CHECK_FALSE(pair.answers.is_open());
  CHECK(pair.dials.end() == SecureChannel::End::other_key);
  CHECK(pair.answers.end() == SecureChannel::End::other_key);
}

TEST_CASE("what was changed on the way ends the channel") {
  Pair pair{"a key", "a key"};
  std::vector<char> bytes;
  pair.dials.say("pay 10");
  pair.dials.take(bytes);
  bytes[10] ^= 1;
  CHECK_FALSE(pair.answers.receive({bytes.data(), bytes.size()}, pair.heard_by_answerer));
  CHECK(pair.answers.end() == SecureChannel::End::garbage);
  CHECK(pair.heard_by_answerer.empty());
}

TEST_CASE("a long conversation goes on under new keys") {
  const ChannelKey key{"a key"};
  SecureChannel dials{key, SecureChannel::Side::dials, 3};
  SecureChannel answers{key, SecureChannel::Side::answers, 3};
  std::string heard;
  for (int i = 0; i < 4; ++i) {
    Pair::carry(dials, answers, heard);
    Pair::carry(answers, dials, heard);
  }
  for (int i = 0; i < 20; ++i) {
    dials.say("a");
    answers.say("b");
    Pair::carry(dials, answers, heard);
    Pair::carry(answers, dials, heard);
  }
  CHECK(heard.size() == 40);
}

TEST_CASE("frames are taken apart however their bytes arrive") {
  std::string bytes;
  append_frame(bytes, WireKind::raft, "one");
  append_frame(bytes, WireKind::ask, "");
  append_frame(bytes, WireKind::answer, std::string(1'000, 'x'));
  for (const std::size_t piece : {1u, 3u, 7u, 2'000u}) {
    CAPTURE(piece);
    FrameReader reader;
    reader.allow(1'000);
    std::vector<std::pair<WireKind, std::size_t>> frames;
    for (std::size_t at = 0; at < bytes.size(); at += piece) {
      reader.input() += bytes.substr(at, piece);
      while (const auto frame = reader.next()) frames.emplace_back(frame->kind, frame->body.size());
    }
    CHECK_FALSE(reader.is_broken());
    CHECK((frames == std::vector<std::pair<WireKind, std::size_t>>{
                         {WireKind::raft, 3}, {WireKind::ask, 0}, {WireKind::answer, 1'000}}));
  }
}

TEST_CASE("a frame of one byte more than is allowed breaks the stream before it has arrived") {
  std::string bytes;
  append_frame(bytes, WireKind::raft, std::string(101, 'x'));
  FrameReader reader;
  reader.allow(100);
  reader.input() = bytes.substr(0, frame_head_bytes);
  CHECK_FALSE(reader.next());
  CHECK(reader.is_broken());
}

TEST_CASE("what is more urgent leaves first, and a long frame stays in one piece") {
  SendQueue queue{SendLimits{}};
  CHECK_FALSE(queue.put(FrameKind::raft, "before there is a session"));
  queue.open();
  REQUIRE(queue.put(FrameKind::ask, std::string(1'000, 'a')));
  std::string bytes;
  queue.take(bytes, 100);
  CHECK(bytes.size() == 100);
  REQUIRE(queue.put(FrameKind::ask, "second ask"));
  REQUIRE(queue.put(FrameKind::answer, "answer"));
  REQUIRE(queue.put(FrameKind::raft, "raft"));
  queue.put_first(WireKind::ping, "ping");
  queue.take(bytes, 1 << 20);
  FrameReader reader;
  reader.allow(frame_bytes_max);
  reader.input() = bytes;
  std::vector<std::string> bodies;
  while (const auto frame = reader.next()) bodies.emplace_back(frame->body);
  CHECK((bodies == std::vector<std::string>{std::string(1'000, 'a'), "ping", "raft", "answer",
                                            "second ask"}));
}

TEST_CASE("each kind has a limit of its own, but one frame always has room") {
  SendQueue queue{{.raft_bytes_max = 1'000, .answer_bytes_max = 1'000, .ask_bytes_max = 1'000}};
  queue.open();
  CHECK(queue.put(FrameKind::raft, std::string(5'000, 'x')));
  CHECK_FALSE(queue.put(FrameKind::raft, "x"));
  CHECK(queue.put(FrameKind::answer, std::string(400, 'x')));
  CHECK(queue.put(FrameKind::answer, std::string(400, 'x')));
  CHECK_FALSE(queue.put(FrameKind::answer, std::string(400, 'x')));
  CHECK(queue.dropped(0) == 1);
  CHECK(queue.dropped(1) == 1);
  queue.close();
  queue.open();
  CHECK(queue.put(FrameKind::raft, "x"));
  std::string bytes;
  queue.take(bytes, 1 << 20);
  CHECK(bytes.size() == frame_head_bytes + 1);  // nothing is left of the session before
}

TEST_CASE("no frame is dropped for what waits of the other kinds") {
  const std::vector kinds{FrameKind::raft, FrameKind::answer, FrameKind::ask};
  for (const FrameKind last : kinds) {
    SendQueue queue{{.raft_bytes_max = 1'000, .answer_bytes_max = 1'000, .ask_bytes_max = 1'000}};
    queue.open();
    for (const FrameKind other : kinds)
      if (other != last) REQUIRE(queue.put(other, std::string(5'000, 'x')));
    CHECK(queue.put(last, std::string(400, 'x')));
    CHECK(queue.put(last, std::string(400, 'x')));
  }
}

TEST_CASE("a greeting is read back, and nothing else is taken for one") {
  const Greeting greeting = greeting_of(2);
  const std::string bytes = encode(greeting);
  const auto read = decode_greeting(bytes);
  REQUIRE(read);
  CHECK(read->cluster == "shop");
  CHECK(read->standing == greeting.standing);
  CHECK(encode(*read) == bytes);
  for (std::size_t size = 0; size < bytes.size(); ++size)
    CHECK_FALSE(decode_greeting(bytes.substr(0, size)));
  CHECK_FALSE(decode_greeting(bytes + "x"));
}

TEST_CASE("a greeting of each version that may be spoken is read back") {
  Greeting greeting = greeting_of(2);
  for (greeting.version = link_version_min; greeting.version <= link_version; ++greeting.version)
    CHECK_MESSAGE(decode_greeting(encode(greeting)).has_value(), greeting.version);
}

TEST_CASE("zones, learners and who is to lead are told and kept") {
  Greeting greeting = greeting_of(2);
  Standing& standing = greeting.standing;
  standing = {12, Phase::founded, {11, 12, 13}, {}};
  standing.places = {{2, 17, Role::member, 12, "", 0, false, "eu-west-1a"},
                     {4, 33, Role::learner, 44, "10.0.0.4:4100", 0, false, ""}};
  standing.version = link_version;
  standing.ballot = 49;
  standing.leads = {49, {true, {}}};
  for (ShardNumber shard = 0; shard < WantedHomes::moved_max; ++shard)
    standing.leads.homes.moved[shard] = 2;
  standing.layout = {7, 5, 3, ReplicaMap(4'096, ReplicaSet{0b1110}), {0, 99}};
  standing.layout.targets[9] = 0b11100;
  CHECK(encode(greeting).size() < greeting_bytes_max / 4);
  CHECK(decode_greeting(encode(greeting)).value().standing == standing);
  CHECK(decode_standing(encode(StandingTold{standing, true})).value().standing == standing);
  const Folder folder;
  const Membership membership{"shop", 2, standing};
  REQUIRE(write_membership(folder.path, membership));
  CHECK((read_membership(folder.path).value() == membership));
}

TEST_CASE("the cluster file of 0.2.0 opens with all replicas, and is written back unchanged") {
  const std::string released =
      "usher cluster 5\nversion 11\nballot 17\nleads 17 free 1 5 2\nname shop\nnode 1\n"
      "store 000000000000000b\nphase founded\nstores 000000000000000b 000000000000000c\n"
      "place 2 17 000000000000000c drained 0 - west\n";
  const Folder folder;
  REQUIRE(write_small_file(folder.path / "cluster", released));
  const Membership read = read_membership(folder.path).value().value();
  CHECK(read.standing.layout == Layout{});
  REQUIRE(write_membership(folder.path, read));
  CHECK(read_small_file(folder.path / "cluster").value() == released);
}

TEST_CASE("neighbouring versions talk, others say which they are") {
  const Greeting ours = greeting_of(1);
  Greeting theirs = greeting_of(2);
  CHECK(mismatch(ours, theirs) == std::nullopt);
  theirs.version = link_version + 1;
  theirs.version_min = link_version;
  const auto newer = decode_greeting(encode(theirs) + "what only the newer one knows");
  REQUIRE(newer);
  CHECK(mismatch(ours, *newer) == std::nullopt);
  theirs.version = link_version + 2;
  theirs.version_min = link_version + 1;
  const auto too_new = decode_greeting(encode(theirs));
  REQUIRE(too_new);
  const auto range = [](int first, int last) {
    return std::to_string(first) + " to " + std::to_string(last);
  };
  CHECK(mismatch(ours, *too_new) ==
        "node 1 supports protocol versions " + range(link_version_min, link_version) +
            ", node 2 supports protocol versions " + range(link_version + 1, link_version + 2) +
            ": upgrade one release at a time");
}

TEST_CASE("who speaks less than all nodes of a cluster once did is refused, and told why") {
  Greeting ours = greeting_of(1);
  const Greeting theirs = greeting_of(2);
  ours.standing.version = link_version;
  CHECK(mismatch(ours, theirs) == std::nullopt);
  CHECK(decode_greeting(encode(ours))->standing == ours.standing);
  ours.standing.version = link_version + 1;
  const auto why = mismatch(ours, theirs);
  REQUIRE(why);
  CHECK(why->starts_with("node 2 supports protocol version " + std::to_string(link_version)));
  CHECK(why->find("cannot be downgraded") != std::string::npos);
  CHECK(mismatch(theirs, ours) == why);
}

TEST_CASE("a node below the oldest supported version is refused with the upgrade step") {
  Greeting theirs = greeting_of(2);
  theirs.version_min = 2;
  theirs.version = link_version_min;
  CHECK(mismatch(greeting_of(1), theirs) == std::nullopt);
  theirs.version = link_version_min - 1;
  const auto why = mismatch(greeting_of(1), decode_greeting(encode(theirs)).value());
  CHECK(
      why.value_or("").contains("upgrade all nodes to 0.5.0 first and unset cluster.version_max"));
}

TEST_CASE("a node waits until its cluster has the oldest supported version") {
  CHECK(why_cluster_too_old(0));
  CHECK(why_cluster_too_old(link_version_min - 1).value_or("").contains("start all nodes"));
  CHECK_FALSE(why_cluster_too_old(link_version_min));
  CHECK_FALSE(why_cluster_too_old(link_version));
}

TEST_CASE("whoever was put into the list of a founded cluster is told how to join it") {
  Greeting member = greeting_of(1), further = greeting_of(4);
  member.standing.phase = Phase::founded;
  further.standing = {77, Phase::unfounded, {}, {}};
  further.nodes = 4;
  const auto why = mismatch(member, further);
  REQUIRE(why);
  CHECK(why->starts_with("node 4 is not one of the 3 initial nodes"));
  CHECK(mismatch(further, member) == why);
}

TEST_CASE("whatever must not differ is named, in the same words on both sides") {
  const Greeting ours = greeting_of(1);
  const auto why = [&](auto change) {
    Greeting theirs = greeting_of(2);
    change(theirs);
    const auto here = mismatch(ours, theirs), there = mismatch(theirs, ours);
    CHECK(here == there);
    return here.value_or("");
  };
  CHECK(why([](Greeting& theirs) { theirs.cluster = "other"; }) ==
        "node 1 has shop and node 2 has other as cluster.name: it must be the same on all nodes");
  CHECK(
      why([](Greeting& theirs) { theirs.nodes = 5; }) ==
      "node 1 has 3 and node 2 has 5 as the length of cluster.first_nodes: it must be the same on "
      "all nodes");
  CHECK(why([](Greeting& theirs) { theirs.agreements[0].value = "32"; }) ==
        "node 1 has 64 and node 2 has 32 as journal.shard_count: it must be the same on all nodes");
  CHECK(why([](Greeting& theirs) { theirs.agreements.clear(); }) == "");  // it does not know it
}

TEST_CASE("a data directory keeps its membership, whole or not at all") {
  const Folder folder;
  const auto none = read_membership(folder.path);
  REQUIRE(none);
  CHECK_FALSE(none->has_value());
  for (const Phase phase : {Phase::unfounded, Phase::offered, Phase::founded}) {
    Membership membership{"shop", 2, {new_store_id(), phase, {}, {}}};
    if (phase != Phase::unfounded) membership.standing.stores = {1, membership.standing.store, 3};
    REQUIRE(write_membership(folder.path, membership));
    const auto read = read_membership(folder.path);
    REQUIRE(read);
    REQUIRE(read->has_value());
    CHECK((**read == membership));
  }
  const auto path = folder.path / "cluster";
  std::string text;
  std::getline(std::ifstream{path}, text, '\0');
  for (std::size_t i = 0; i < text.size(); ++i) {
    std::string damaged = text;
    damaged[i] = static_cast<char>(damaged[i] ^ 1);
    std::ofstream{path} << damaged;
    CHECK_FALSE(read_membership(folder.path));
  }
}

TEST_CASE(
    "a data directory keeps who came and left, and what the version before has kept is read") {
  const Folder folder;
  Membership membership{"shop", 1, {11, Phase::founded, {11, 12, 13}, {}}};
  membership.standing.places = {{2, 3, Role::leaving, 12, "10.0.0.2:4100", 5},
                                {4, 1, Role::member, 44, "10.0.0.4:4100"},
                                {5, 4, Role::member, 55, "10.0.0.5:4100", 0, true}};
  REQUIRE(write_membership(folder.path, membership));
  const auto read = read_membership(folder.path);
  REQUIRE((read && *read));
  CHECK((**read == membership));

  membership.standing.version = 7;  // that all of them speak
  REQUIRE(write_membership(folder.path, membership));
  CHECK((read_membership(folder.path).value() == membership));

  const std::string of_before =
      "usher cluster 1\nname shop\nnode 1\nstore 000000000000000b\nphase founded\n"
      "stores 000000000000000b 000000000000000c 000000000000000d\n"
      "replaced 3 1 000000000000004d\n";
  REQUIRE(write_small_file(folder.path / "cluster", of_before));
  const auto old = read_membership(folder.path);
  REQUIRE((old && *old));
  CHECK((*old)->standing.stores == std::vector<StoreId>{11, 12, 13});
  CHECK(store_at((*old)->standing, 3) == 0x4d);
  REQUIRE(write_membership(folder.path, **old));
  CHECK((read_membership(folder.path).value() == **old));
}

TEST_CASE("a node finds its own place in the list, or says why not") {
  const std::vector<std::string> local = {"127.0.0.1:4101", "127.0.0.1:4102", "127.0.0.1:4103"};
  CHECK(find_own_place(local, "127.0.0.1:4102") == 2);
  CHECK(find_own_place(local, "0.0.0.0:4103") == 3);
  CHECK(find_own_place(local, "").error() == "several entries are addresses of this machine");
  const std::vector<std::string> apart = {"192.0.2.1:4100", "127.0.0.1:4100", "192.0.2.3:4100"};
  CHECK(find_own_place(apart, "") == 2);
  CHECK(find_own_place(apart, "0.0.0.0:4101").error() == "no entry is an address of this machine");
}

}  // namespace channel_test

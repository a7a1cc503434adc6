#include "actors/runtime/replication/replica_frames.hpp"

#include <utility>

#include "base/bytes.hpp"
#include "persistence/key_layout.hpp"

namespace usher {
namespace {

// ---- each way in and out

void write(ByteWriter& out, const StorePlace& place) {
  out.varint(place.start).u64(place.id).varint(place.record);
}
void read(ByteReader& in, StorePlace& place) {
  const std::uint64_t start = in.varint();
  place = {static_cast<std::uint32_t>(start), in.u64(), in.varint()};
  if (start != place.start) in.fail();
}

void write(ByteWriter& out, const CoreMessages& frame) {
  write(out, frame.place);
  std::size_t size_max = out.size();
  for (const auto& [shard, message, entries] : frame.messages) {
    size_max += sizeof shard + message.size() + (2 + entries.size()) * varint_bytes_max;
    for (const std::string_view entry : entries) size_max += entry.size();
  }
  out.reserve(size_max);
  for (const auto& [shard, message, entries] : frame.messages) {
    out.u16(shard).text(message).varint(entries.size());
    for (const std::string_view entry : entries) out.text(entry);
  }
}
void read(ByteReader& in, CoreMessages& frame) {
  read(in, frame.place);
  do {
    CoreMessages::One one{in.u16(), in.text(), {}};
    for (auto left = in.varint(); left > 0 && in.ok(); --left) one.entries.push_back(in.text());
    frame.messages.push_back(std::move(one));
  } while (!in.rest().empty());
}

void write(ByteWriter& out, const CopyOffer& frame) {
  out.u16(frame.shard).text(keys::tail_value(frame.end)).text(frame.message);
  if (frame.map_version != 0) out.varint(frame.map_version);
}
void read(ByteReader& in, CopyOffer& frame) {
  frame.shard = in.u16();
  if (const auto end = keys::read_tail_value(in.text()))
    frame.end = *end;
  else
    in.fail();
  frame.message = in.text();
  if (in.rest().empty()) return;
  frame.map_version = in.varint();
  if (frame.map_version == 0) in.fail();
}

void write(ByteWriter& out, const CopyAsk& frame) {
  out.u16(frame.shard).varint(frame.from).varint(frame.until);
}
void read(ByteReader& in, CopyAsk& frame) {
  frame = {in.u16(), in.varint(), in.varint()};
  if (frame.until < frame.from) in.fail();
}

void write(ByteWriter& out, const CopyPiece& frame) {
  out.u16(frame.shard).varint(frame.from);
  for (const std::string_view record : frame.records) out.text(record);
}
void read(ByteReader& in, CopyPiece& frame) {
  frame.shard = in.u16();
  frame.from = in.varint();
  while (!in.rest().empty()) frame.records.push_back(in.text());
}

void write(ByteWriter& out, const CopyFailed& frame) { out.u16(frame.shard); }
void read(ByteReader& in, CopyFailed& frame) { frame.shard = in.u16(); }

void write(ByteWriter& out, const RoundAsk& frame) {
  out.u64(frame.number);
  for (const ShardNumber shard : frame.shards) out.u16(shard);
}
void read(ByteReader& in, RoundAsk& frame) {
  frame.number = in.u64();
  while (!in.rest().empty()) {
    const ShardNumber shard = in.u16();
    if (!frame.shards.empty() && shard <= frame.shards.back()) return in.fail();
    frame.shards.push_back(shard);
  }
}

void write(ByteWriter& out, const RoundAnswer& frame) {
  out.u64(frame.number);
  for (const auto& [shard, index] : frame.shards) out.u16(shard).varint(index);
}
void read(ByteReader& in, RoundAnswer& frame) {
  frame.number = in.u64();
  while (!in.rest().empty()) frame.shards.push_back({in.u16(), in.varint()});
}

void write(ByteWriter& out, const Hello& frame) {
  out.boolean(frame.wants_answer).u64(frame.answers);
  out.varint(frame.figures.applied).varint(frame.figures.votes.size());
  for (const std::uint16_t votes : frame.figures.votes) out.u16(votes);
  for (const auto& [node, replica, place] : frame.seen) write(out.u16(node).u64(replica), place);
}
void read(ByteReader& in, Hello& frame) {
  frame.wants_answer = in.boolean();
  frame.answers = in.u64();
  frame.figures.applied = in.varint();
  for (auto left = in.varint(); left > 0 && in.ok(); --left)
    frame.figures.votes.push_back(in.u16());
  while (!in.rest().empty()) {
    Sighting& sighting = frame.seen.emplace_back();
    sighting.node = in.u16();
    sighting.replica = in.u64();
    read(in, sighting.place);
  }
}

void write(ByteWriter& out, const HomeWord& frame) {
  out.u8(frame.busy).boolean(frame.is_fit).boolean(frame.are_spread);
}
void read(ByteReader& in, HomeWord& frame) {
  frame.busy = in.u8();
  frame.is_fit = in.boolean();
  frame.are_spread = in.boolean();
}

void write(ByteWriter& out, const AppliedWord& frame) {
  for (const LogIndex end : frame.ends) out.varint(end);
}
void read(ByteReader& in, AppliedWord& frame) {
  while (in.ok() && !in.rest().empty()) frame.ends.push_back(in.varint());
}

void write(ByteWriter& out, const HeardWord& frame) { out.u16(frame.nodes); }
void read(ByteReader& in, HeardWord& frame) { frame.nodes = in.u16(); }

void write(ByteWriter&, SlowWord) {}
void read(ByteReader&, SlowWord&) {}

void write(ByteWriter& out, const ShardConfig& config) {
  out.varint(config.map_version);
  for (const auto* replicas : {&config.members.voters, &config.members.learners}) {
    out.varint(replicas->size());
    for (const ReplicaId replica : *replicas) out.u64(replica);
  }
}
void read(ByteReader& in, ShardConfig& config) {
  config.map_version = in.varint();
  for (auto* replicas : {&config.members.voters, &config.members.learners})
    for (auto left = in.varint(); left > 0 && in.ok(); --left) replicas->push_back(in.u64());
}

void write(ByteWriter& out, const LeaderReport& frame) {
  out.u16(frame.stored);
  for (const ShardReport& one : frame.shards) {
    write(out.u16(one.shard).varint(one.term), one.config);
    out.varint(one.map_version).u16(static_cast<std::uint16_t>(one.current.to_ulong()));
    out.boolean(one.is_on_target).boolean(one.is_confirmed);
  }
}
void read(ByteReader& in, LeaderReport& frame) {
  frame.stored = in.u16();
  while (in.ok() && !in.rest().empty()) {
    ShardReport& one = frame.shards.emplace_back();
    one.shard = in.u16();
    one.term = in.varint();
    read(in, one.config);
    one.map_version = in.varint();
    const std::uint16_t current = in.u16();
    one.current = current;
    one.is_on_target = in.boolean();
    one.is_confirmed = in.boolean();
    if (one.current.to_ulong() != current || frame.shards.size() > shard_count_max) in.fail();
  }
}

template <std::size_t What = 0>
std::optional<ReplicaFrame> read_as(std::size_t what, ByteReader& in) {
  if constexpr (What < std::variant_size_v<ReplicaFrame>) {
    if (what != What) return read_as<What + 1>(what, in);
    std::variant_alternative_t<What, ReplicaFrame> frame;
    read(in, frame);
    if (in.done()) return frame;
  }
  return std::nullopt;
}

}  // namespace

std::string encode_frame(const ReplicaFrame& frame) {
  ByteWriter out;
  out.u8(static_cast<std::uint8_t>(frame.index()));
  std::visit([&](const auto& one) { write(out, one); }, frame);
  return out.take();
}

std::optional<ReplicaFrame> parse_frame(std::string_view bytes) {
  ByteReader in{bytes};
  return read_as(in.u8(), in);
}

}  // namespace usher

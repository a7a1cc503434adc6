#include "actors/market/archive/archive_format.hpp"

#include <algorithm>
#include <charconv>
#include <format>
#include <utility>

#include "base/bytes.hpp"
#include "base/hex.hpp"
#include "persistence/checksum.hpp"
#include "persistence/journal/erasure.hpp"
#include "persistence/journal/record_codec.hpp"
#include "persistence/key_layout.hpp"

namespace usher::archive {
namespace {

constexpr std::size_t time_digits = 13, history_digits = 8, segment_digits = 10;

// So that names sort as numbers do.
std::string padded(std::uint64_t number, std::size_t width) {
  return std::format("{:0{}}", number, width);
}

void put_texts(ByteWriter& out, const std::vector<std::string>& texts) {
  out.varint(texts.size());
  for (const std::string& text : texts) out.text(text);
}

std::vector<std::string> get_texts(ByteReader& in) {
  std::vector<std::string> texts;
  for (std::uint64_t left = in.varint(); left > 0 && in.ok(); --left) texts.emplace_back(in.text());
  return texts;
}

}  // namespace

std::optional<ChainName> ChainName::parse(std::string_view text) {
  constexpr int hexadecimal = 16;
  if (text.size() != time_digits + 1 + history_digits) return std::nullopt;
  ChainName name;
  std::from_chars(text.data(), text.data() + time_digits, name.created_at);
  std::from_chars(text.data() + time_digits + 1, text.data() + text.size(), name.history,
                  hexadecimal);
  return name.text() == text ? std::optional{name} : std::nullopt;
}

std::string ChainName::text() const {
  return padded(static_cast<std::uint64_t>(created_at), time_digits) + "-" + to_hex(history);
}

std::string ChainName::segment(std::uint64_t number) const {
  return text() + "/" + padded(number, segment_digits);
}

std::uint64_t Head::records() const {
  std::uint64_t sum = 0;
  for (const keys::ShardTail& end : ends) sum += end.next;
  return sum;
}

std::string encode(const Head& head) {
  ByteWriter out;
  out.varint(head.segments).i64(head.complete_at).i64(head.written_at).boolean(head.has_caught_up);
  out.i64(head.first_stamp);
  put_texts(out, head.extras.identity);
  out.varint(head.ends.size());
  for (std::size_t shard = 0; shard < head.ends.size(); ++shard) {
    out.text(keys::tail_value(head.ends[shard]));
    put_texts(out, head.extras.kept_rows.at(shard));
  }
  return out.take();
}

std::optional<Head> parse_head(std::string_view bytes) {
  ByteReader in{bytes};
  Head head{in.varint(), in.i64(), in.i64(), in.boolean(), in.i64()};
  head.extras.identity = get_texts(in);
  const std::uint64_t shards = in.varint();
  if (shards == 0 || shards > shard_count_max) return std::nullopt;
  while (head.ends.size() < shards) {
    const std::string_view tail = in.text();
    const auto end = tail.empty() ? std::nullopt : keys::read_tail_value(tail);
    if (!end) return std::nullopt;
    head.ends.push_back(*end);
    head.extras.kept_rows.push_back(get_texts(in));
  }
  return in.done() ? std::optional{std::move(head)} : std::nullopt;
}

std::string encode(const Segment& segment) {
  ByteWriter out;
  out.i64(segment.complete_at).varint(segment.entries.size());
  for (const Segment::Entry& entry : segment.entries) out.u16(entry.shard).text(entry.record);
  return out.take();
}

std::optional<Segment> parse_segment(std::string_view bytes) {
  ByteReader in{bytes};
  Segment segment{in.i64()};
  for (std::uint64_t left = in.varint(); left > 0 && in.ok(); --left)
    segment.entries.push_back({in.u16(), std::string{in.text()}});
  return in.done() ? std::optional{std::move(segment)} : std::nullopt;
}

void pass_record(keys::ShardTail& end, const MergedRecords::Item& item) {
  end = {end.next + 1, std::max(end.epoch, item.record.epoch), item.record.time,
         chain_hash_of(item.bytes), end.index};
}

std::optional<std::vector<MergedRecords::Item>> follow(Segment segment,
                                                       std::vector<keys::ShardTail>& ends) {
  std::vector<MergedRecords::Item> items;
  items.reserve(segment.entries.size());
  for (Segment::Entry& entry : segment.entries) {
    if (entry.shard >= ends.size()) return std::nullopt;
    keys::ShardTail& end = ends[entry.shard];
    auto record = decode_record(entry.record, entry.shard, end.next);
    if (!record || record->previous_hash != end.last_hash) return std::nullopt;
    items.push_back({*std::move(record), std::move(entry.record)});
    pass_record(end, items.back());
  }
  return items;
}

}  // namespace usher::archive

#include "actors/market/archive/chain_writer.hpp"

#include <algorithm>
#include <utility>

#include "persistence/checksum.hpp"
#include "persistence/journal/erasure.hpp"

namespace usher::archive {
namespace {

constexpr std::int64_t us_per_ms = 1'000;

std::unexpected<std::string> written_by_another(const std::string& name) {
  return std::unexpected{name + " exists already: an earlier attempt or another node wrote it"};
}

Result<bool> continues(const ShardSource& source, const keys::ShardTail& end) {
  if (end.next > source.end.next) return false;
  if (end.next == source.end.next) return end.last_hash == source.end.last_hash;
  if (end.next == 0) return true;
  return source.read(end.next - 1).transform([&](const std::vector<std::string>& records) {
    return !records.empty() && chain_hash_of(records.front()) == end.last_hash;
  });
}

}  // namespace

ChainWriter::ChainWriter(const Archive& archive, ChainName name, Head head)
    : archive_(&archive), name_(name), head_(std::move(head)) {}

Result<ChainWriter> ChainWriter::begin(const Archive& archive, ChainName name, const Cut& cut) {
  ChainWriter writer{archive, name, Head{.ends = std::vector<keys::ShardTail>(cut.sources.size())}};
  static_cast<void>(writer.news_in(cut));
  if (auto written = writer.write_head(cut); !written) return std::unexpected{written.error()};
  const auto is_created = archive.create(name.segment(0), encode(writer.head_));
  if (!is_created) return std::unexpected{is_created.error()};
  if (!*is_created) return written_by_another(name.segment(0));
  return writer;
}

Result<std::optional<ChainWriter>> ChainWriter::resume(const Archive& archive, ChainName name,
                                                       Head head, const Cut& cut) {
  const auto first = archive.bucket().get(name.segment(0));
  if (!first) return std::unexpected{first.error()};
  if (!first->has_value() || head.ends.size() != cut.sources.size()) return std::nullopt;
  // The last writer may have stopped between a segment and the head.
  for (;; ++head.segments) {
    auto read = archive.segment(name, head.segments + 1);
    if (!read && read.error().cause == ObjectFault::Cause::bucket)
      return std::unexpected{read.error().why};
    if (!read) return std::nullopt;
    std::optional<Segment>& segment = *read;
    if (!segment) break;
    head.complete_at = std::max(head.complete_at, segment->complete_at);
    const auto items = follow(*std::move(segment), head.ends);
    if (!items) return std::nullopt;
    if (head.first_stamp == 0 && !items->empty()) head.first_stamp = items->front().record.time;
  }
  for (std::size_t shard = 0; shard < head.ends.size(); ++shard) {
    const auto& source = cut.sources[shard];
    const auto is_continued = source ? continues(*source, head.ends[shard]) : true;
    if (!is_continued) return std::unexpected{is_continued.error()};
    if (!*is_continued) return std::nullopt;
  }
  head.written_at = 0;  // so that it is written again
  return ChainWriter{archive, name, std::move(head)};
}

// Also notes each shard's place in its Raft log, which a restored store needs.
ShardSources ChainWriter::news_in(const Cut& cut) {
  ShardSources sources = cut.sources;
  for (std::size_t shard = 0; shard < sources.size(); ++shard) {
    auto& source = sources[shard];
    keys::ShardTail& end = head_.ends[shard];
    if (!source) source = ShardSource{end, {}, {}};
    end.epoch = std::max(end.epoch, source->end.epoch);
    end.index = std::max(end.index, source->end.index);
  }
  return sources;
}

Result<bool> ChainWriter::append(const Cut& cut, const std::function<bool()>& should_pause) {
  const ShardSources sources = news_in(cut);
  const bool is_whole = cut.is_whole();
  Segment segment;
  std::size_t bytes = 0;
  MergedRecords merged{sources, head_.ends};
  for (bool has_more = true; has_more;) {
    auto page = merged.next_page();
    if (!page) return std::unexpected{page.error()};
    has_more = !page->empty();
    for (MergedRecords::Item& item : *page) {
      keys::ShardTail& end = head_.ends[item.record.shard];
      const bool begins_commit = end.stamp != item.record.time;
      if (bytes >= segment_bytes && begins_commit) {
        if (is_whole) segment.complete_at = item.record.time / us_per_ms - 1;
        if (auto written = write(std::exchange(segment, {}), cut); !written)
          return std::unexpected{written.error()};
        if (should_pause()) return false;
        bytes = 0;
      }
      if (head_.first_stamp == 0) head_.first_stamp = item.record.time;
      pass_record(end, item);
      bytes += item.bytes.size();
      segment.entries.push_back({item.record.shard, std::move(item.bytes)});
    }
  }
  const bool is_head_due = head_.extras != cut.extras || (is_whole && !head_.has_caught_up) ||
                           cut.taken_at - head_.written_at >= idle_head_ms;
  if (is_whole) {
    head_.has_caught_up = true;
    head_.complete_at = std::max(head_.complete_at, cut.taken_at);
  }
  Result<void> written;
  if (!segment.entries.empty())
    written = write(std::move(segment), cut);
  else if (is_head_due)
    written = check_beginning().and_then([&] { return write_head(cut); });
  return written.transform([] { return true; });
}

// A replaced disk or an emptied bucket accepts further objects without complaint.
Result<void> ChainWriter::check_beginning() const {
  const auto first = archive_->bucket().get(name_.segment(0));
  if (!first) return std::unexpected{first.error()};
  if (!first->has_value()) return std::unexpected{"chain " + name_.text() + " has disappeared"};
  return {};
}

Result<void> ChainWriter::write(Segment segment, const Cut& cut) {
  if (auto checked = check_beginning(); !checked) return checked;
  head_.complete_at = segment.complete_at = std::max(head_.complete_at, segment.complete_at);
  const std::string name = name_.segment(++head_.segments);
  const auto is_created = archive_->create(name, encode(segment));
  if (!is_created) return std::unexpected{is_created.error()};
  if (!*is_created) return written_by_another(name);
  return write_head(cut);
}

Result<void> ChainWriter::write_head(const Cut& cut) {
  head_.written_at = cut.taken_at;
  head_.extras = cut.extras;
  return archive_->replace(name_.head(), encode(head_));
}

}  // namespace usher::archive

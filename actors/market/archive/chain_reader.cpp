#include "actors/market/archive/chain_reader.hpp"

#include <algorithm>
#include <deque>
#include <future>
#include <limits>
#include <utility>

namespace usher::archive {
namespace {

// Most segments are small, so the time goes into round trips.
class Prefetcher {
 public:
  Prefetcher(const Archive& archive, ChainName chain) : archive_(archive), chain_(chain) {}

  Read<std::optional<Segment>> next() {
    constexpr std::size_t ahead = 8;
    while (pending_.size() < ahead)
      pending_.push_back(std::async(std::launch::async, [this, number = ++requested_] {
        return archive_.segment(chain_, number);
      }));
    auto segment = pending_.front().get();
    pending_.pop_front();
    return segment;
  }

 private:
  const Archive& archive_;
  const ChainName chain_;
  std::uint64_t requested_ = 0;
  std::deque<std::future<Read<std::optional<Segment>>>> pending_;  // last: it waits for them
};

// Leaves out what is later than `until`, and joins small segments into pages.
class Selection {
 public:
  Selection(std::vector<keys::ShardTail> begins, std::optional<TimeMs> until,
            const TakeRecords& take)
      : ends_(std::move(begins)), until_(until), take_(take) {}

  Result<void> add(std::vector<MergedRecords::Item> items,
                   const std::vector<keys::ShardTail>& their_ends) {
    constexpr std::size_t page_records = 4'096;
    constexpr std::int64_t us_per_ms = 1'000;
    for (MergedRecords::Item& item : items) {
      if (until_ && item.record.time / us_per_ms > *until_) continue;
      if (until_) pass_record(ends_[item.record.shard], item);
      page_.push_back(std::move(item));
    }
    if (!until_) ends_ = their_ends;
    return page_.size() >= page_records ? flush() : Result<void>{};
  }
  Result<void> flush() { return take_(std::exchange(page_, {})); }
  [[nodiscard]] const std::vector<keys::ShardTail>& ends() const { return ends_; }

 private:
  std::vector<keys::ShardTail> ends_;
  const std::optional<TimeMs> until_;
  const TakeRecords& take_;
  std::vector<MergedRecords::Item> page_;
};

}  // namespace

Result<Chain> newest_chain(const std::vector<Chain>& chains) {
  const Chain* newest = nullptr;
  for (const Chain& chain : chains) {
    if (chain.head && !chain.head->has_caught_up) continue;
    // A later chain that cannot be read must not be passed over in silence.
    if (!newest || !newest->head || !chain.head ||
        chain.head->written_at >= newest->head->written_at)
      newest = &chain;
  }
  if (!newest)
    return std::unexpected<std::string>{chains.empty()
                                            ? "there is no archive"
                                            : "the first upload of this archive has not finished"};
  return *newest;
}

std::string doubt_about(const Chain& newest, const std::vector<Chain>& chains) {
  for (const Chain& chain : chains) {
    if (!newest.head || !chain.head) continue;
    const std::string but =
        "chain " + newest.name.text() + " was written last, but " + chain.name.text();
    if (chain.head->is_of_another_shop(*newest.head)) return but + " is of another shop";
    if (chain.head->records() > newest.head->records()) return but + " has more events";
  }
  return {};
}

std::expected<Head, ReadFault> usable_head(const Archive& archive, const Chain& chain) {
  if (chain.head) return *chain.head;
  return archive.first_head(chain.name).transform_error([&](const ObjectFault& fault) {
    return fault.cause == ObjectFault::Cause::bucket ? ReadFault{fault.why}
                                                     : ReadFault{chain.head.error(), 0};
  });
}

std::expected<Head, ReadFault> read_chain(const Archive& archive, const Chain& chain, Head head,
                                          std::optional<TimeMs> until, const TakeRecords& take) {
  std::vector<keys::ShardTail> ends;
  ends.reserve(head.ends.size());
  for (const keys::ShardTail& end : head.ends) ends.push_back({0, end.epoch, 0, {}, end.index});
  Selection selection{ends, until, take};
  TimeMs complete_at = 0;
  const auto fault = [&](std::string why) {
    return std::unexpected{ReadFault{std::move(why), complete_at}};
  };
  const TimeMs wanted = until.value_or(std::numeric_limits<TimeMs>::max());
  Prefetcher segments{archive, chain.name};
  for (std::uint64_t number = 1; complete_at < wanted; ++number) {
    auto read = segments.next();
    if (!read && read.error().cause == ObjectFault::Cause::damage) return fault(read.error().why);
    if (!read) return std::unexpected{ReadFault{read.error().why}};
    std::optional<Segment>& segment = *read;
    if (!segment && number <= head.segments)
      return fault(chain.name.segment(number) + " is missing");
    if (!segment) {
      if (!chain.head) return fault(chain.head.error());
      complete_at = std::max(complete_at, head.complete_at);
      if (until && complete_at < wanted) return fault("the archive ends before that time");
      break;
    }
    const TimeMs reached = segment->complete_at;
    auto items = follow(*std::move(segment), ends);
    if (!items) return fault(chain.name.segment(number) + " does not continue its chain");
    if (auto taken = selection.add(*std::move(items), ends); !taken)
      return std::unexpected{ReadFault{taken.error()}};
    complete_at = std::max(complete_at, reached);
  }
  if (auto taken = selection.flush(); !taken) return std::unexpected{ReadFault{taken.error()}};
  head.ends = selection.ends();
  head.complete_at = std::min(complete_at, wanted);
  return head;
}

}  // namespace usher::archive

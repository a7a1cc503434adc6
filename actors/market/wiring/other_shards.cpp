#include "actors/market/wiring/other_shards.hpp"

#include <variant>
#include <vector>

#include "actors/market/core/codec.hpp"
#include "actors/market/events/delivery/subscription_lists.hpp"
#include "actors/market/events/subscription_log.hpp"
#include "actors/market/migration/account_rewrite.hpp"
#include "actors/market/wiring/all_aggregates.hpp"
#include "actors/market/wiring/restored_shop.hpp"
#include "actors/runtime/projections/offline.hpp"
#include "actors/runtime/projections/resharding.hpp"
#include "actors/runtime/shard_map.hpp"
#include "persistence/journal/after_restore.hpp"

namespace usher {
namespace {

// Changes places to the new ones, until one is not found.
class Mover {
 public:
  explicit Mover(const NewPlaces& places) : places_(places) {}
  [[nodiscard]] bool has_failed() const { return has_failed_; }

  // Below these everything was seen. Of a record that shows two events, none or both.
  void move(Places& marks) {
    if (marks.empty()) return;  // the beginning
    std::vector<Offset> below;
    for (const Place mark : marks) below.push_back(mark / 2);
    const auto seen = places_.seen(std::move(below));
    if (!seen) return fail();
    marks.clear();
    for (const Offset offset : *seen) marks.push_back(2 * offset);
  }
  void move(std::uint64_t& shard, Place& place) {
    const auto found = places_.of({static_cast<ShardNumber>(shard), place / 2});
    if (!found) return fail();
    shard = found->shard;
    place = 2 * found->offset + place % 2;
  }

  void operator()(Subscription::Made& e) { move(e.start.places); }
  void operator()(Subscription::Changed& e) { move(e.end); }
  void operator()(Subscription::Replayed& e) { move(e.start.places); }
  void operator()(Subscription::Buried& e) { move_letter(e.letter.shard, e.letter.place); }
  void operator()(Subscription::Settled& e) { move_letter(e.shard, e.place); }
  void operator()(Subscription::Deleted&) {}
  void operator()(Subscription::Rotated&) {}
  void operator()(Subscription::Stopped&) {}

 private:
  // One whose event is lost gets a place that nothing will ever have.
  void move_letter(std::uint64_t& shard, Place& place) {
    constexpr Place nowhere = Place{1} << 62;
    if (!places_.is_lost({static_cast<ShardNumber>(shard), place / 2})) return move(shard, place);
    shard = 0;
    place = nowhere;
  }
  void fail() { has_failed_ = true; }

  const NewPlaces& places_;
  bool has_failed_ = false;
};

// As it reads in the other shards: subscriptions name places of the log.
std::expected<NewRecord, std::string> moved_event(const Record& record, const NewPlaces& places) {
  if (record.stream.front() != stream_kind<Subscription>)
    return NewRecord{record.type, record.schema, record.payload};
  auto event = decode_event<Subscription>(record.type, record.schema, record.payload);
  if (!event) return std::unexpected(std::string{words_of(event.error())});
  Mover mover{places};
  std::visit(mover, *event);
  if (mover.has_failed())
    return std::unexpected(std::string{"an event that a subscription names can't be read"});
  return encode(*event);
}

// The rows in `to` that say how far each subscription got. The list of these is there.
std::expected<WriteBatch, std::string> moved_positions(const Journal& from, const Journal& to) {
  const std::unexpected<std::string> unreadable{"how far subscriptions got can't be read"};
  const auto subscriptions = list_subscriptions(to, {});
  if (!subscriptions) return unreadable;
  const NewPlaces places{from, to};
  WriteBatch batch;
  for (const SubscriptionRow& row : *subscriptions) {
    auto last = read_position(from, row.id);
    if (!last) return unreadable;
    if (!*last || (*last)->marks.size() != from.shard_count()) continue;  // it is at its start
    Position position = within(**last, from);
    Mover mover{places};
    mover.move(position.marks);
    for (Unsettled& each : position.unsettled) mover.move(each.shard, each.place);
    for (Unsettled& each : position.resent) mover.move(each.shard, each.place);
    if (mover.has_failed()) return unreadable;
    // Members may have events by their old names. These mean nothing from now on, and nothing is
    // handed out until their time is over.
    position.is_hushed = true;
    ++position.incarnation;
    put_position(batch, row.id, position, to.shard_count());
  }
  return batch;
}

// The journal stamps them just after its last record.
std::expected<void, std::string> append_details(Store& store, std::vector<StreamAppend> details) {
  constexpr std::size_t batch_appends = 1'000;
  const auto journal = open_journal_of<TicketShop>(store);
  if (!journal) return std::unexpected(journal.error());
  const ShardMap shards{(*journal)->shard_count()};
  std::vector<Append> batch;
  for (StreamAppend& each : details) {
    const Slot slot = slot_in_stream<TicketShop>(each.stream).value();
    batch.push_back({shards.shard_of(slot), epochs_after_restore, {std::move(each)}, {}, {}});
    if (batch.size() < batch_appends && &each != &details.back()) continue;
    for (const auto& written : (*journal)->write(std::exchange(batch, {})))
      if (!written) return std::unexpected(store.failure().value_or("a write failed"));
  }
  return {};
}

}  // namespace

std::expected<void, std::string> copy_in_shards(
    const Journal& from, Store& into, ShardNumber shards,
    const std::function<void(std::uint64_t done)>& progress) {
  AccountRewrite accounts{from};
  const auto copied = reshard(from, into,
                              {.shards = shards,
                               .application = TicketShop::application(),
                               .slot_in = slot_in_stream<TicketShop>,
                               .moved = moved_event,
                               .progress = progress,
                               .rewrite = std::bind_front(&AccountRewrite::rewrite, &accounts)});
  if (!copied) return copied;
  if (auto appended = append_details(into, accounts.details()); !appended) return appended;
  Replay replay;
  const auto rebuilt = rebuild_all(
      into, replay, [&](std::uint64_t done, std::uint64_t) { progress(from.feed_end() + done); });
  if (!rebuilt) return std::unexpected(rebuilt.error());
  const auto to = open_journal_of<TicketShop>(into);
  if (!to) return std::unexpected(to.error());
  const auto positions = moved_positions(from, **to);
  if (!positions) return std::unexpected(positions.error());
  if (!into.write(*positions)) return std::unexpected(std::string{"a write failed"});
  return begin_resharded_shop(from, into);
}

}  // namespace usher

// Commands and reads of shows. Any thread may call, and each task gets exactly one answer.
#pragma once

#include <functional>
#include <limits>
#include <memory>
#include <string>

#include "actors/market/domain/shows/show.hpp"
#include "actors/market/domain/tickets/ticket.hpp"
#include "actors/market/market.hpp"
#include "actors/runtime/tasks/task.hpp"
#include "base/shared_calls.hpp"

namespace usher {

class ListReaders;
class RecentShows;
class RemoteQueries;

using ShowRow = AggregateRow<Show>;

struct ShowSearch {
  // A page ends early, with a cursor, after reading this many shows. With the index, it reads only
  // those that match the text.
  static constexpr std::size_t scanned_max = 5'000;
  // Without the index, a show that lasts days is found for this long after its start.
  static constexpr DurationMs scanned_back_ms = DurationMs{31} * 86'400'000;

  std::string text;  // words of the title, venue, address or description
  // Bounds of the start, inclusive. A show that lasts days is also found if it has not ended by
  // `from`. The dates are "2027-06-14" or "2027-06-14T19:30" at the venue, or empty.
  TimeMs from = 0;
  TimeMs to = std::numeric_limits<TimeMs>::max();
  std::string from_date;
  std::string to_date;
  PageRequest page;
};

struct DateFilter {
  UserId seller;
  std::optional<ProductionId> production;
  TimeMs ends_after = 0;
  std::optional<TimeMs> queues_at = {};  // only shows whose waiting room is in use at this time
};

struct MissedEdits {
  ShowId show;
  Version version = 0;
  Show::CatchUp catch_up;
};

class ShowService {
 public:
  // Defines the queries. Both arguments must outlive this object.
  ShowService(RemoteQueries& queries, const ListReaders& readers);

  Task<Seen<Show>> ask(ShowId id, Show::Command command, AskOptions options) const;
  Task<Seen<Show>> get(ShowId id, TimeMs deadline) const;

  // In a cluster it may miss an edit of the last 250 ms, but not the show's publication.
  Task<Seen<Show>> get_recent(ShowId id, TimeMs deadline) const;
  // The same for one show that many requests need, as in a sale. They share one copy, and one read
  // of its shard. Use get_recent() for many different shows.
  Task<Seen<Show>> get_cached(ShowId id) const;

  // Published shows that are not cancelled, by start.
  Task<Page<ShowRow>> search(ShowSearch search) const;
  // Newest first. A page of long shows may end early.
  Task<Page<ShowRow>> shows_of(UserId seller, PageRequest page) const;
  // Oldest first.
  Task<Page<ShowRow>> oldest_shows_of(UserId seller, std::size_t limit) const;
  // By start, without descriptions. It reads all of the seller's shows.
  Task<Page<ShowRow>> dates_of(DateFilter filter, PageRequest page) const;
  // The tickets that were ever held, by place.
  Task<Page<TicketRow>> tickets_of(ShowId id, PageRequest page) const;
  // The shows that are not over, and whose tickets have missed a change. `page.limit` counts the
  // shows that are examined.
  Task<Page<MissedEdits>> missed_edits(TimeMs now, PageRequest page) const;
  Task<PictureFiles> picture_files(StoredPicture picture) const;
  // For decode_plan(). Empty for a show without seats.
  Task<std::string> plan_bytes(ShowId id, Show::StoredPlan plan) const;

  // Runs long work, such as an import, on the bulk readers.
  Task<> compute(std::string client, std::function<void()> work) const;

 private:
  [[nodiscard]] DurationMs age_clock_ms() const;
  Task<Seen<Show>> remembering(ShowId id, Task<Seen<Show>> request) const;

  RemoteQueries& queries_;
  const ListReaders& readers_;
  mutable SharedCalls<Answered<Seen<Show>>> reads_;
  const std::shared_ptr<RecentShows> recent_;  // tasks may outlive this object
};

}  // namespace usher

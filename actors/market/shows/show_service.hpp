// Commands and reads of shows. Any thread may call, and each callback is called exactly once.
#pragma once

#include <functional>
#include <limits>
#include <string>
#include <variant>

#include "actors/market/domain/shows/show.hpp"
#include "actors/market/domain/tickets/ticket.hpp"
#include "actors/market/market.hpp"

namespace usher {

class ListReaders;
class RemoteQueries;

using ShowRow = AggregateRow<Show>;

struct ShowSearch {
  // A page ends early, with a cursor, after reading this many shows. With the index, it reads only
  // those that match the text.
  static constexpr std::size_t scanned_max = 5'000;

  std::string text;  // words of the title, venue, address or description
  // Bounds of the start, inclusive. The dates are "2027-06-14" at the venue, or empty.
  TimeMs from = 0;
  TimeMs to = std::numeric_limits<TimeMs>::max();
  std::string from_date;
  std::string to_date;
  PageRequest page;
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

  void ask(ShowId id, Show::Command command, AskOptions options, Callback<Seen<Show>> done) const;
  void get(ShowId id, TimeMs deadline, Callback<Seen<Show>> done) const;

  // In a cluster it may miss an edit of the last 250 ms, but not the show's publication.
  void get_recent(ShowId id, TimeMs deadline, Callback<Seen<Show>> done) const;

  // Published shows that are not cancelled, by start.
  void search(ShowSearch search, Callback<Page<ShowRow>> done) const;
  // Newest first. A page of long shows may end early.
  void shows_of(UserId seller, PageRequest page, Callback<Page<ShowRow>> done) const;
  // The tickets that were ever held, by place.
  void tickets_of(ShowId id, PageRequest page, Callback<Page<TicketRow>> done) const;
  // The shows that are not over, and whose tickets have missed a change. `page.limit` counts the
  // shows that are examined.
  void missed_edits(TimeMs now, PageRequest page, Callback<Page<MissedEdits>> done) const;
  void picture_files(StoredPicture picture, Callback<PictureFiles> done) const;
  // For decode_plan(). Empty for a show without seats.
  void plan_bytes(ShowId id, const Show::StoredPlan& plan, Callback<std::string> done) const;

  // Runs long work, such as an import, on the bulk readers.
  void compute(const std::string& client, std::function<void()> work,
               Callback<std::monostate> done) const;

 private:
  RemoteQueries& queries_;
  const ListReaders& readers_;
};

}  // namespace usher

// FeedService over this node's journal.

#include <functional>

#include "actors/market/events/feed.hpp"
#include "actors/runtime/door.hpp"

namespace usher {

namespace {

class JournalFeed final : public FeedService {
 public:
  explicit JournalFeed(Door& door) : door_(door) {}

  void read_on_worker(Piece piece, Callback<std::vector<FeedEntry>> done) override {
    door_.feed(std::move(piece),
               [done = std::move(done)](Answered<std::vector<FeedRecord>> records) {
                 if (!records) return done(std::unexpected(std::move(records.error())));
                 std::vector<FeedEntry> entries;
                 entries.reserve(records->size());
                 for (const auto& record : *records) entries.push_back(feed_entry(record));
                 done(std::move(entries));
               });
  }

 private:
  Door& door_;
};

}  // namespace

Task<std::vector<FeedEntry>> FeedService::read(Piece piece) {
  return from_callback<std::vector<FeedEntry>>(
      std::bind_front(&FeedService::read_on_worker, this, std::move(piece)));
}

std::unique_ptr<FeedService> make_feed_service(Door& door) {
  return std::make_unique<JournalFeed>(door);
}

}  // namespace usher

// Two lanes of event streams, a journal and readers, of which a test says when each does what.
#pragma once

#include <algorithm>
#include <asio/io_context.hpp>
#include <functional>
#include <memory>
#include <new>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "http/front/event_streams.hpp"

namespace usher::http::stream_testing {

// What stands at each place of the one history that these tests have.
constexpr std::uint32_t mark_of(PublicSeq seq) {
  return static_cast<std::uint32_t>(seq * 2'654'435'761);
}
constexpr FeedCursor at(PublicSeq seq) { return {seq, mark_of(seq)}; }

inline PublicEvent event(PublicSeq seq, std::optional<std::string> audience = std::nullopt) {
  return {.seq = seq,
          .subject = "ticket:updated",
          .data = "{\"n\":" + std::to_string(seq) + "}",
          .audience = std::move(audience),
          .mark = mark_of(seq)};
}

// A stream whose reader takes events when the test says so.
class TestStream : public EventStream {
 public:
  TestStream(const EventStreamOptions& options, OpenStream opened)
      : EventStream(options, std::move(opened)) {}

  std::vector<PublicSeq> seen;
  std::string bytes;
  int calls = 0;
  bool throws = false;
  std::size_t bytes_max = 1'000'000;

  void read(std::size_t count) {
    for (; count > 0 && waiting() > 0; --count) {
      seen.push_back(waiting_at(0)->seq);
      bytes += waiting_at(0)->bytes;
      pop();
    }
  }

 private:
  void on_ready() override {
    ++calls;
    if (throws) throw std::bad_alloc{};
  }
  bool may_keep(std::size_t wanted) override { return wanted <= bytes_max; }
};

// Everything that was ever published, as the journal would tell it.
struct Past {
  std::vector<PublicEvent> events;
  PublicSeq through = 0;

  [[nodiscard]] ReplayPage page(FeedCursor after, std::size_t limit) const {
    ReplayPage page{{}, after};
    page.other_history =
        after.seq > through || (after.seq > 0 && after.mark && *after.mark != mark_of(after.seq));
    if (page.other_history) return page;
    for (const auto& e : events) {
      if (e.seq <= after.seq) continue;
      if (page.events.size() == limit) return page;
      page.events.push_back(e);
      page.through = at(e.seq);
    }
    page.through = at(std::max(after.seq, through));
    return page;
  }
};

struct Hub {
  explicit Hub(EventStreamOptions hub_options, PublicSeq through = 0)
      : options(hub_options),
        past{{}, through},
        streams(options, at(through),
                [this](FeedCursor after, std::size_t limit, const std::string& client,
                       std::function<void(std::optional<ReplayPage>)> done) {
                  ++reads;
                  reader = client;
                  waiting_reads.push_back([this, after, limit, done = std::move(done)] {
                    done(broken ? std::nullopt : std::optional(past.page(after, limit)));
                  });
                }),
        lane(streams.add_lane(context.get_executor())),
        other_lane(streams.add_lane(context.get_executor())) {}

  void publish(std::vector<PublicEvent> events, PublicSeq through) {
    past.events.insert(past.events.end(), events.begin(), events.end());
    past.through = through;
    streams.publish(at(through), [&] {
      ++made;
      return events;
    });
  }
  std::shared_ptr<TestStream> open(OpenStream opened) { return open_on(*lane, std::move(opened)); }
  std::shared_ptr<TestStream> open_on(StreamLane& on, OpenStream opened) {
    auto stream = std::make_shared<TestStream>(options, std::move(opened));
    on.open(*stream);
    on.advance(stream);
    return stream;
  }
  void run() {
    while (true) {
      context.restart();
      const bool ran = context.poll() > 0;
      if (!ran && waiting_reads.empty()) return;
      answer_reads();
    }
  }
  void answer_reads() {
    auto answering = std::exchange(waiting_reads, {});
    for (auto& answer : answering) answer();
  }

  asio::io_context context;
  EventStreamOptions options;
  Past past;
  bool broken = false;
  int reads = 0;
  std::string reader;
  int made = 0;  // batches whose events somebody wanted
  std::vector<std::function<void()>> waiting_reads;
  EventStreams streams;
  std::shared_ptr<StreamLane> lane;
  std::shared_ptr<StreamLane> other_lane;
};

inline constexpr std::size_t all = 1'000'000;
using Seqs = std::vector<PublicSeq>;

}  // namespace usher::http::stream_testing

#include "actors/runtime/door.hpp"

#include <caf/send.hpp>

namespace usher {

void Door::question(Slot slot, std::string question, TimeMs deadline, Callback<Told> done) {
  auto admitted = admit(std::move(done));
  if (!admitted) return;
  runtime_.forwarding->ask_door(slot, std::move(question), deadline, /*is_repeatable=*/false,
                                std::move(admitted));
}

void Door::feed(Piece piece, Callback<std::vector<FeedRecord>> done) {
  const std::string client = piece.client;
  run(runtime_.lists, client, std::move(done),
      [&journal = runtime_.journal,
       piece = std::move(piece)]() -> Answered<std::vector<FeedRecord>> {
        auto records = journal.read_feed(piece.after, piece.limit);
        if (!records) return failed_with(Failure::unavailable);
        return *std::move(records);
      });
}

std::optional<Failure> Door::count_in() {
  auto& gauges = runtime_.gauges;
  const auto refuse = [&](Failure failure) {
    count_failure(gauges, {failure, 0, {}});
    return failure;
  };
  if (closed_.load(std::memory_order_relaxed)) return refuse(Failure::unavailable);
  const auto most = static_cast<std::int64_t>(runtime_.options.asks_in_flight_max);
  if (gauges.asks_in_flight.fetch_add(1, std::memory_order_relaxed) >= most) {
    gauges.asks_in_flight.fetch_sub(1, std::memory_order_relaxed);
    return refuse(Failure::overloaded);
  }
  gauges.asks.fetch_add(1, std::memory_order_relaxed);
  return std::nullopt;
}

// A job that is dropped is answered by `once` itself.
void Door::submit(Submission to, const std::shared_ptr<AnyOnce>& once,
                  std::function<caf::message()> work) {
  Job job{std::move(work), to.client};
  job.refused = [once](DurationMs wait_ms) { once->refuse({Failure::overloaded, 0, {}, wait_ms}); };
  job.abandoned = [once] { once->refuse({Failure::unavailable, 0, {}}); };
  if (!to.is_fenced || !runtime_.fence) return caf::anon_send(to.pool, std::move(job));
  auto then = [pool = to.pool, held = std::make_shared<Job>(std::move(job))](bool is_fresh) {
    is_fresh ? caf::anon_send(pool, std::move(*held)) : held->abandoned();
  };
  if (to.shards.empty() || !runtime_.fence_shards) return runtime_.fence(std::move(then));
  runtime_.fence_shards(std::move(to.shards), std::move(then));
}

}  // namespace usher

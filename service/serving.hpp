// The life of an application's node behind its front: from its data directory until somebody asks
// it to end, or until only a restart helps.
#pragma once

#include <cstdlib>
#include <expected>
#include <filesystem>
#include <functional>
#include <memory>
#include <string>

#include "actors/runtime/application.hpp"
#include "actors/runtime/codec/slips.hpp"
#include "actors/runtime/projections/offline.hpp"
#include "actors/runtime/runtime.hpp"
#include "base/log/log.hpp"
#include "http/front/front.hpp"
#include "persistence/journal/after_restore.hpp"
#include "service/cluster.hpp"
#include "service/cluster/forcing.hpp"
#include "service/process/output.hpp"
#include "service/process/signals.hpp"

namespace usher {

inline constexpr int exit_needs_restart = 3;  // the journal has failed, or an actor has

struct OpenData {
  std::unique_ptr<RocksdbStore> store;
  std::unique_ptr<Journal> journal;  // over the store, which it does not outlive
};

template <class... As>
constexpr bool have_own_streams(AggregateList<As...>) {
  return all_differ({stream_kind<As>...});
}

// Opens an application's data directory, or makes it. What was thrown away of it (forget_directory)
// is made again. `clock` must outlive the journal.
template <class App>
std::expected<OpenData, std::string> open_data(const std::filesystem::path& data,
                                               const Clock& clock, ShardNumber shard_count) {
  static_assert(have_own_streams(typename AllResidents<App>::List{}),
                "two aggregates have the same stream_kind; 'k' is the runtime's own");
  const auto begin_anew = [](Store& forced) {
    return Journal::check_application(forced, App::application()).and_then([&] {
      return begin_after_restore(forced);
    });
  };
  if (auto forced = finish_forcing(data, {}, begin_anew); !forced)
    return std::unexpected(std::move(forced.error()));
  auto store = open_store_of<App>(data, {});
  if (!store) return std::unexpected(std::move(store.error()));
  auto forgotten = underived_shards(**store);
  if (!forgotten) return std::unexpected(std::move(forgotten.error()));
  if (!forgotten->empty()) {
    ReplayOf<App> replay;
    if (auto rebuilt = rebuild_all(**store, replay); !rebuilt)
      return std::unexpected(std::move(rebuilt.error()));
    if (!replay.findings().empty())
      return std::unexpected("failed to rebuild derived data: " +
                             text_of(replay.findings().front()));
  }
  JournalOptions options;
  options.shard_count = shard_count;
  options.clock_us = [&clock] { return clock.now_us(); };
  options.application = App::application();
  auto journal = Journal::open(**store, options);
  if (!journal) return std::unexpected(std::move(journal.error()));
  return OpenData{*std::move(store), *std::move(journal)};
}

// For the log of a node that ends with exit_needs_restart.
[[nodiscard]] std::string why_failed(const Store& store);

// Until SIGTERM or SIGINT (0), or until only a restart helps (3). `look` is called now and then,
// and says whether the node can go on; `reload` is called on SIGHUP, if it is there.
[[nodiscard]] int wait_until_over(Signals& signals, const RocksdbStore& store, Gauges& gauges,
                                  const std::function<bool()>& look,
                                  const std::function<void()>& reload = {});

// The same for a node, which starts meanwhile as soon as its cluster is founded. `node`: start(),
// listener(), runtime(), gauges(). `also` is called now and then, if it is there.
template <class Node>
int wait_until_over(Signals& signals, const RocksdbStore& store, Node& node, const NodePlace& place,
                    const std::function<void()>& reload = {},
                    const std::function<void()>& also = {}) {
  const auto look = [&signals, &node, &also, cluster = place.cluster.get()] {
    if (cluster) cluster->look_after(node);
    if (cluster && cluster->is_removed()) signals.begin_stop(0);
    if (also) also();
    return !cluster || !cluster->needs_restart();
  };
  return wait_until_over(signals, store, node.gauges(), look, reload);
}

// Before its front starts: requests may have waited for it at the service manager's socket, and a
// node that has not started refuses them. Only one whose cluster is not founded yet starts later.
template <class Node>
void start_if_it_can(const NodePlace& place, Node& node) {
  place.cluster ? place.cluster->look_after(node) : node.start();
}

// Starts the node, then its front; serves; ends them in the other order, within the time that the
// signals leave. Gives the program's exit status. `node`: as above, and stop(limit_ms).
template <class Node>
int serve_to_the_end(Signals& signals, const OpenData& data, const NodePlace& place, Node& node,
                     http::Front& front) {
  start_if_it_can(place, node);
  const auto started = front.start();
  int status = 1;
  if (started) {
    log::info(place.cluster ? "listening" : "ready",
              {{"address", "http://" + front.addresses().at(0).text()}});
    status = wait_until_over(signals, *data.store, node, place);
  } else {
    log::error("the start failed", {{"why", started.error()}});
  }
  if (status == exit_needs_restart)
    log::error("the journal or an actor has failed: restart required",
               {{"why", why_failed(*data.store)}});
  signals.begin_stop(status);
  front.stop();
  const bool finished = node.stop(signals.left_ms());
  if (place.cluster) place.cluster->close();
  log::info("stopped", {{"status", status}});
  log::stop(signals.left_ms());
  if (!finished) std::_Exit(status);  // actors still use what would be freed now
  return status;
}

}  // namespace usher

#include "server/live_backups.hpp"

#include <asio/post.hpp>
#include <exception>

#include "actors/runtime/runtime.hpp"
#include "base/log/log.hpp"
#include "service/cluster/collected_store.hpp"

namespace usher::cli {
namespace {

constexpr int asked_max = 4;  // with the one that is being made

void refuse(const Callback<http::BackupTaken>& done, const std::string& why) {
  log::error("the backup failed", {{"why", why}});
  done(std::unexpected(Refusal{Failure::unavailable, 0, why}));
}

void log_made(const BackupMade& made, const std::filesystem::path& folder) {
  log::info("backed up", {{"folder", folder.string()},
                          {"backup", made.backup.number},
                          {"events", made.backup.records},
                          {"removed", made.removed.size()}});
  for (const auto& table : made.renewed)
    log::warn("a table of the earlier backups was damaged and has been copied again",
              {{"table", table}});
  for (const auto& spared : made.spared)
    log::warn("keeping an old backup that holds more events than any newer one",
              {{"backup", spared.number}, {"events", spared.records}});
}

}  // namespace

LiveBackups::LiveBackups(RocksdbStore& store, const Runtime& runtime, const Signals& signals,
                         std::filesystem::path folder, std::size_t kept_max)
    : store_(store),
      runtime_(runtime),
      signals_(signals),
      folder_(std::move(folder)),
      kept_max_(kept_max) {
  asio::post(worker_, [this] { look_for_newest(); });
}

void LiveBackups::look_for_newest() {
  // As in back_up().
  try {
    if (const auto newest = store_.newest_backup_in(folder_)) newest_s_ = newest->taken_s;
  } catch (const std::exception& error) {
    log::warn("failed to list backups", {{"why", error.what()}});
  }
}

void LiveBackups::make(const Callback<http::BackupTaken>& done) {
  const std::shared_ptr<void> turn{nullptr, [asked = asked_](void*) { --*asked; }};
  if (++*asked_ > asked_max) return done(failed_with(Failure::overloaded));
  const auto begin = [this, turn, done](bool has_all) {
    if (has_all) return asio::post(worker_, [this, turn, done] { back_up(done); });
    refuse(done,
           "no quorum, so this node may lack acknowledged writes. To back up its local data, stop "
           "it and run `usher backup` on its data directory");
  };
  // A collected backup fences each shard where it is stored.
  runtime_.fence && !needs_collecting(runtime_) ? runtime_.fence(begin) : begin(true);
}

void LiveBackups::back_up(const Callback<http::BackupTaken>& done) {
  // It has waited behind another one: the node would end only when all are made.
  if (signals_.stop_requested()) return refuse(done, "the node is shutting down");
  // An exception that leaves this thread would end the process.
  try {
    const auto kept = static_cast<unsigned>(kept_max_);
    // Even a node that holds every shard may have applied an effect before its cause.
    const bool is_collected = runtime_.forwarding != nullptr;
    const auto made =
        is_collected ? back_up_cluster(runtime_, folder_, kept) : store_.backup(folder_, kept);
    if (!made) return refuse(done, made.error());
    newest_s_ = made->backup.taken_s;
    log_made(*made, folder_);
    done(http::BackupTaken{folder_.string(), made->backup.number, made->backup.shard_ends});
  } catch (const std::exception& error) {
    refuse(done, error.what());
  }
}

}  // namespace usher::cli

// Backups: a folder of incremental copies, each with the bound that it fulfils.
#include <rocksdb/convenience.h>
#include <rocksdb/env.h>
#include <rocksdb/sst_file_reader.h>
#include <rocksdb/utilities/backup_engine.h>

#include <algorithm>
#include <format>
#include <iterator>
#include <limits>
#include <map>
#include <set>

#include "base/bytes.hpp"
#include "persistence/files/file_owner.hpp"
#include "persistence/journal/after_restore.hpp"
#include "persistence/journal/record_codec.hpp"
#include "persistence/key_layout.hpp"
#include "persistence/record_mark.hpp"
#include "persistence/rocksdb/eraser.hpp"
#include "persistence/rocksdb/rocksdb_database.hpp"
#include "persistence/rocksdb/rocksdb_store.hpp"
#include "persistence/rocksdb/unfinished_directory.hpp"
#include "persistence/wal/dropped_shards.hpp"

namespace usher {
namespace {

namespace fs = std::filesystem;

rocksdb::BackupEngineOptions engine_options(const fs::path& folder) {
  rocksdb::BackupEngineOptions options{folder.string()};
  options.share_table_files = true;  // incremental: a file that is there already isn't copied
  options.backup_log_files = true;   // what is not in a table yet
  options.sync = true;
  return options;
}

std::string unopened(const fs::path& folder, const rocksdb::Status& status) {
  return "can't open the backups in " + folder.string() + ": " + status.ToString();
}

struct Unlock {
  fs::path folder;
  void operator()(rocksdb::FileLock* lock) const {
    leave_to_owner(folder);
    (void)rocksdb::Env::Default()->UnlockFile(lock);
  }
};
// Whoever adds or removes a backup throws away the files that no backup has: those of one that
// another process is just making, too. So one at a time has the folder.
using FolderLock = std::unique_ptr<rocksdb::FileLock, Unlock>;

std::expected<FolderLock, std::string> lock_to_change(const fs::path& folder) {
  rocksdb::FileLock* lock = nullptr;
  const auto locked = rocksdb::Env::Default()->LockFile(folder / "lock", &lock);
  if (!locked.ok())
    return std::unexpected("another backup is being made or removed in " + folder.string() +
                           ", or it can't be locked: " + locked.ToString());
  return FolderLock{lock, Unlock{folder}};
}

std::expected<std::unique_ptr<rocksdb::BackupEngine>, std::string> open_to_change(
    const fs::path& folder, const FolderLock&) {
  rocksdb::BackupEngine* engine = nullptr;
  const auto opened =
      rocksdb::BackupEngine::Open(rocksdb::Env::Default(), engine_options(folder), &engine);
  std::unique_ptr<rocksdb::BackupEngine> backups{engine};
  if (!opened.ok()) return std::unexpected(unopened(folder, opened));
  return backups;
}

// Of a folder without backups. RocksDB takes all that is in these for its own, and removes it.
std::string fault_of_contents(const fs::path& folder) {
  std::error_code none;
  for (const char* name : {"private", "shared", "shared_checksum"})
    if (fs::exists(folder / name, none) && !fs::is_empty(folder / name, none))
      return (folder / name).string() +
             " is not part of a backup and would be deleted with one: choose an empty folder";
  return {};
}

std::expected<void, std::string> check_is_there(const fs::path& folder) {
  std::error_code failed;
  if (fs::is_directory(fs::status(folder / "meta", failed))) return {};
  if (failed && failed != std::errc::no_such_file_or_directory)
    return std::unexpected("can't look for backups in " + folder.string() + ": " +
                           failed.message());
  return std::unexpected("there are no backups" +
                         std::string{fs::exists(folder, failed) ? " in " : ": "} + folder.string());
}

std::expected<std::unique_ptr<rocksdb::BackupEngineReadOnly>, std::string> open_to_look(
    const fs::path& folder) {
  if (auto there = check_is_there(folder); !there) return std::unexpected(there.error());
  rocksdb::BackupEngineReadOnly* engine = nullptr;
  const auto opened =
      rocksdb::BackupEngineReadOnly::Open(rocksdb::Env::Default(), engine_options(folder), &engine);
  std::unique_ptr<rocksdb::BackupEngineReadOnly> backups{engine};
  if (!opened.ok()) return std::unexpected(unopened(folder, opened));
  return backups;
}

// Tells journals apart by what happened first. Not by the feed: of several nodes each has its own.
std::uint32_t origin_of(const Store& store) {
  const auto shards = Journal::stored_shard_count(store);
  std::optional<Record> first;
  for (ShardNumber shard = 0; shards && shard < shards->value_or(0); ++shard) {
    const auto bytes = store.get(Family::journal, keys::journal(shard, 0));
    if (!bytes || !*bytes) continue;
    auto record = decode_record(**bytes, shard, 0);
    if (record && (!first || record->time < first->time)) first = *std::move(record);
  }
  return first ? mark_of(*first) : 0;
}

// What is kept with a backup: the bound, how many records there are, their origin, and where each
// shard ends. Of a node among others the bound counts none that came since its start.
std::string metadata_of(const AckedBound& bound, const Store& store) {
  const auto last = store.scan(Family::feed, {{}, {}, Direction::descending});
  const auto records = last->valid() ? keys::read_feed_key(last->key()) : std::nullopt;
  ByteWriter out{encode_slot(1, bound)};
  out.u64(records.value_or(0)).u32(origin_of(store));
  const auto shards = Journal::stored_shard_count(store);
  for (ShardNumber shard = 0; shards && shard < shards->value_or(0); ++shard) {
    const auto stored = store.get(Family::meta, keys::tail(shard));
    const auto tail = stored && *stored ? keys::read_tail_value(**stored) : std::nullopt;
    out.u64(tail ? tail->next : 0);
  }
  return out.take();
}

// Without a bound: records 0. restore() refuses such a one.
BackupInfo info_of(const rocksdb::BackupInfo& from) {
  BackupInfo info{from.backup_id, from.timestamp, from.size};
  const auto bound = decode_slot(from.app_metadata);
  if (bound && bound->second.newest) info.records = bound->second.newest->seq;
  const std::size_t bytes_of_slot = encode_slot(1, {}).size();
  if (!bound || from.app_metadata.size() <= bytes_of_slot) return info;  // of an earlier version
  ByteReader more{std::string_view{from.app_metadata}.substr(bytes_of_slot)};
  info.records = std::max(info.records, more.u64());
  if (!more.done()) info.origin = more.u32();
  while (more.ok() && !more.done()) info.shard_ends.push_back(more.u64());
  return info;
}

// A shared table says in its name how long it is: 000012_s7Q..._4711.sst
bool is_cut_short(const rocksdb::BackupFileInfo& file) {
  return file.relative_filename.starts_with("shared_checksum/") &&
         !file.relative_filename.ends_with(std::format("_{}.sst", file.size));
}

std::vector<BackupInfo> infos_of(const rocksdb::BackupEngineReadOnlyBase& backups) {
  std::vector<rocksdb::BackupInfo> found;
  backups.GetBackupInfo(&found, /*include_file_details=*/true);
  std::vector<BackupInfo> infos;
  infos.reserve(found.size());
  for (const auto& each : found)
    infos.push_back(std::ranges::any_of(each.file_details, is_cut_short)
                        ? BackupInfo{.number = each.backup_id, .is_whole = false}
                        : info_of(each));
  std::vector<rocksdb::BackupID> damaged;
  backups.GetCorruptedBackups(&damaged);
  for (const auto number : damaged) infos.push_back({.number = number, .is_whole = false});
  std::sort(infos.begin(), infos.end(),
            [](const BackupInfo& a, const BackupInfo& b) { return a.number < b.number; });
  return infos;
}

// Whether it can be restored, and is of that journal. Of an earlier version nobody knows;
// one of an empty store must not take the place of any other's.
bool is_of(const BackupInfo& backup, std::uint32_t origin) {
  return backup.is_whole && (backup.origin == origin || (backup.origin == 0 && backup.records > 0));
}

// Of `backups` (oldest first) those beyond `kept_max`, apart from whichever holds more than every
// newer one. Those of somebody else are none of them, nor are those that can't be restored.
void choose(std::vector<BackupInfo> backups, std::size_t kept_max, BackupMade& made) {
  std::erase_if(backups, [&](const BackupInfo& each) { return !is_of(each, made.backup.origin); });
  std::uint64_t most = 0;  // records of any newer one
  for (std::size_t i = backups.size(); i-- > 0;) {
    const bool is_kept = backups.size() - i <= kept_max;
    if (!is_kept && backups[i].records > most)
      made.spared.push_back(backups[i]);
    else if (!is_kept)
      made.removed.push_back(backups[i].number);
    most = std::max(most, backups[i].records);
  }
  std::reverse(made.removed.begin(), made.removed.end());
  std::reverse(made.spared.begin(), made.spared.end());
}

// By what the data has, unless `shared` is another shop's table of the same number and size. The
// earlier backups keep what they have until a whole one is there. True: it is renewed.
std::expected<bool, std::string> renew(const fs::path& shared, const fs::path& own) {
  const auto failure = [&](const std::string& why) {
    return std::unexpected(shared.string() + " is damaged and can't be copied again: " + why);
  };
  rocksdb::SstFileReader table{rocksdb::Options{}};
  auto status = table.Open(own);
  if (!status.ok()) return failure(status.ToString());
  if (shared.filename().string().find(table.GetTableProperties()->db_session_id) ==
      std::string::npos)
    return false;
  const fs::path copy = shared.parent_path() / ".renewed";
  std::error_code failed;
  fs::copy_file(own, copy, fs::copy_options::overwrite_existing, failed);
  if (failed) return failure(failed.message());
  rocksdb::Env& env = *rocksdb::Env::Default();
  std::unique_ptr<rocksdb::WritableFile> file;
  status = rocksdb::VerifySstFileChecksum({}, {}, copy);
  if (status.ok()) status = env.ReopenWritableFile(copy, &file, {});
  if (status.ok()) status = file->Fsync();
  if (status.ok()) status = env.RenameFile(copy, shared);
  if (!status.ok()) return failure(status.ToString());
  return true;
}

struct NextBackup {
  std::uint64_t bytes_to_copy = 0;   // all but the tables that an earlier one has brought
  std::vector<std::string> renewed;  // of those
};

// RocksDB shares a table by its name, whatever has become of it: one that is damaged would spoil
// every backup for as long as the data has that table.
std::expected<NextBackup, std::string> prepare_next(rocksdb::DB& db, const fs::path& folder,
                                                    const FolderLock&) {
  std::multimap<std::string, fs::path> there;  // 000012_s7Q..._4711.sst by 000012_4711.sst
  std::error_code none;
  for (const auto& entry : fs::directory_iterator{folder / "shared_checksum", none}) {
    const std::string name = entry.path().filename().string();
    if (name.find('_') != std::string::npos)
      there.emplace(name.substr(0, name.find('_')) + name.substr(name.rfind('_')), entry.path());
  }
  rocksdb::LiveFilesStorageInfoOptions options;
  options.wal_size_for_flush = std::numeric_limits<std::uint64_t>::max();  // never
  std::vector<rocksdb::LiveFileStorageInfo> files;
  NextBackup next;
  if (!db.GetLiveFilesStorageInfo(options, &files).ok()) return next;  // the backup will say why
  for (const auto& file : files) {
    const fs::path name = file.relative_filename;
    const auto [first, last] = there.equal_range(
        std::format("{}_{}{}", name.stem().string(), file.size, name.extension().string()));
    if (first == last) next.bytes_to_copy += file.size;
    for (auto same = first; same != last; ++same) {
      const fs::path& table = same->second;
      if (rocksdb::VerifySstFileChecksum({}, {}, table).ok()) continue;
      const auto is_renewed = renew(table, fs::path{file.directory} / name.filename());
      if (!is_renewed) return std::unexpected(is_renewed.error());
      if (*is_renewed) next.renewed.push_back(table.string());
    }
  }
  return next;
}

// RocksDB copies a table as it lies there. So those that this backup is the first to have are read
// once: damaged ones would push out the good backups, night by night. nullopt: they are whole.
std::optional<std::string> damage_brought_by(const rocksdb::BackupEngine& engine,
                                             rocksdb::BackupID number, const fs::path& folder) {
  std::vector<rocksdb::BackupInfo> all;
  engine.GetBackupInfo(&all, /*include_file_details=*/true);
  std::set<std::string> brought;
  for (const auto& backup : all)
    if (backup.backup_id == number)
      for (const auto& file : backup.file_details)
        if (file.relative_filename.ends_with(".sst")) brought.insert(file.relative_filename);
  for (const auto& backup : all)
    if (backup.backup_id != number)
      for (const auto& file : backup.file_details) brought.erase(file.relative_filename);
  for (const std::string& table : brought)
    if (const auto read = rocksdb::VerifySstFileChecksum({}, {}, folder / table); !read.ok())
      return read.ToString();
  return std::nullopt;
}

// The one with that number, or the newest. An older one in place of a damaged one is the operator's
// choice.
std::expected<BackupInfo, std::string> chosen_of(const std::vector<BackupInfo>& all,
                                                 std::optional<std::uint32_t> number,
                                                 const fs::path& folder) {
  const auto found = number || all.empty()
                         ? std::find_if(all.begin(), all.end(),
                                        [&](const BackupInfo& one) { return one.number == number; })
                         : std::prev(all.end());
  if (found == all.end())
    return std::unexpected("there is no backup " + (number ? std::format("{} ", *number) : "") +
                           "in " + folder.string() +
                           "; `usher backup list` shows those that can be restored");
  if (!found->is_whole)
    return std::unexpected(
        std::format("backup {} in {} is damaged: a file is missing or truncated. If the folder is "
                    "a copy, copy it again; or select another backup with --backup",
                    found->number, folder.string()));
  const bool are_of_one = std::all_of(all.begin(), all.end(), [&](const BackupInfo& each) {
    return each.origin == 0 || each.origin == found->origin;
  });
  if (!number && !are_of_one)
    return std::unexpected(
        "the backups in " + folder.string() +
        " belong to several shops: run `usher backup list` and select one with --backup");
  return *found;
}

bool is_partial(const Store& store) {
  const auto stored = store.get(Family::meta, keys::format()).value_or(std::nullopt);
  const auto format = stored ? keys::read_format_value(*stored) : std::nullopt;
  return format && format->is_partial();
}

// What was copied becomes a store.
std::expected<void, std::string> begin_anew(const fs::path& data_dir, const AckedBound& bound,
                                            const RocksdbStore::Begin& begin) {
  const auto interval = RocksdbOptions{}.acked_sync_interval;
  if (const auto acked = AckedFile::create(acked_path(data_dir), bound, interval); !acked)
    return std::unexpected(acked.error());
  const auto store = RocksdbStore::open(data_dir);
  if (!store) return std::unexpected(store.error());
  return begin ? begin(**store) : begin_after_restore(**store);
}

}  // namespace

std::expected<BackupMade, std::string> RocksdbStore::backup(const fs::path& dest,
                                                            unsigned kept_max) const {
  if (!acked_)
    return std::unexpected<std::string>("can't back up a store that is opened read-only");
  if (is_partial(*this))
    return std::unexpected(
        "this node stores only part of a cluster's data (shards " +
        shard_ranges(shards_held_by(*this).value_or(ShardSet{})) +
        "). Use `usher backup --node` on a running node, which collects all shards");
  const std::lock_guard lock{backup_mutex_};
  // A backup with some of the erased data is better than none, and its restore erases that too.
  constexpr int erasure_passes_max = 5;
  for (int pass = 0; pass < erasure_passes_max; ++pass)
    if (eraser_->erase_pending()) break;
  if (!check_is_there(dest))
    for (const std::string& fault : {fault_of_disk(dest), fault_of_contents(dest)})
      if (!fault.empty()) return std::unexpected(fault);
  std::error_code failed;
  fs::create_directories(dest, failed);
  if (failed) return std::unexpected("can't create " + dest.string() + ": " + failed.message());
  const auto locked = lock_to_change(dest);
  if (!locked) return std::unexpected(locked.error());
  const auto next = prepare_next(*database_->db, dest, *locked);
  if (!next) return std::unexpected("the backup failed: " + next.error());
  const auto backups = open_to_change(dest, *locked);
  if (!backups) return std::unexpected(backups.error());
  if (auto fault = fault_of_room(dest, next->bytes_to_copy); !fault.empty())
    return std::unexpected("the backup failed: " + fault);
  rocksdb::BackupEngine& engine = **backups;
  // Taken before the copy starts: the copy has at least this.
  const std::string bound = metadata_of(acked_->bound(), *this);
  // Then all that is in tables, which are checked. Nobody reads the log of a store that runs.
  if (!failure())
    if (const auto flushed = database_->flush(); !flushed.ok())
      return std::unexpected("the backup failed: " + flushed.ToString());
  rocksdb::CreateBackupOptions options;
  rocksdb::BackupID number = 0;
  const auto copied =
      engine.CreateNewBackupWithMetadata(options, database_->db.get(), bound, &number);
  if (!copied.ok()) return std::unexpected("the backup failed: " + copied.ToString());
  if (is_partial(*this)) {
    (void)engine.DeleteBackup(number);
    return std::unexpected<std::string>("a shard left this node during the backup: try again");
  }
  if (const auto damage = damage_brought_by(engine, number, dest)) {
    const bool is_gone = engine.DeleteBackup(number).ok();
    return std::unexpected(
        "the backup failed because a table is damaged: " + *damage +
        (is_gone ? "" : std::format(". Remove backup {}", number)) +
        ". Earlier backups are kept; check the data directory with `usher verify`");
  }

  const auto infos = infos_of(engine);
  BackupMade made;
  for (const auto& info : infos)
    if (info.number == number) made.backup = info;
  made.renewed = next->renewed;
  choose(infos, std::max(kept_max, 1U), made);
  for (const auto old : made.removed)
    if (const auto removed = engine.DeleteBackup(old); !removed.ok())
      return std::unexpected(std::format("the backup succeeded, but backup {} can't be removed: {}",
                                         old, removed.ToString()));
  return made;
}

std::expected<std::vector<BackupInfo>, std::string> RocksdbStore::backups_in(
    const fs::path& folder) {
  const auto backups = open_to_look(folder);
  if (!backups) return std::unexpected(backups.error());
  return infos_of(**backups);
}

std::optional<BackupInfo> RocksdbStore::newest_backup_in(const fs::path& folder) const {
  const auto all = backups_in(folder).value_or(std::vector<BackupInfo>{});
  const auto newest = std::find_if(
      all.rbegin(), all.rend(),
      [origin = origin_of(*this), is_unknown = is_partial(*this)](const BackupInfo& each) {
        // A partial store may lack the record that identifies the shop.
        return is_unknown ? each.is_whole : is_of(each, origin);
      });
  return newest == all.rend() ? std::nullopt : std::optional{*newest};
}

std::expected<void, std::string> RocksdbStore::remove_backup(const fs::path& folder,
                                                             std::uint32_t number) {
  if (auto there = check_is_there(folder); !there) return there;
  const auto locked = lock_to_change(folder);
  if (!locked) return std::unexpected(locked.error());
  const auto backups = open_to_change(folder, *locked);
  if (!backups) return std::unexpected(backups.error());
  const auto removed = (*backups)->DeleteBackup(number);
  if (!removed.ok())
    return std::unexpected(std::format("backup {} of {} can't be removed: {}", number,
                                       folder.string(), removed.ToString()));
  return {};
}

std::expected<BackupInfo, std::string> RocksdbStore::restore(const fs::path& backups_folder,
                                                             const fs::path& data_dir,
                                                             std::optional<std::uint32_t> number,
                                                             const Begin& begin) {
  const auto backups = open_to_look(backups_folder);
  if (!backups) return std::unexpected(backups.error());
  const auto chosen = chosen_of(infos_of(**backups), number, backups_folder);
  if (!chosen) return std::unexpected(chosen.error());
  const std::string name = std::format("backup {}", chosen->number);
  rocksdb::BackupInfo stored;
  if (const auto found = (*backups)->GetBackupInfo(chosen->number, &stored); !found.ok())
    return std::unexpected(name + " can't be read: " + found.ToString());
  const auto bound = decode_slot(stored.app_metadata);
  if (!bound) return std::unexpected(name + " has no valid end position in its metadata");
  const auto intact = (*backups)->VerifyBackup(chosen->number, /*verify_with_checksum=*/true);
  if (!intact.ok()) return std::unexpected(name + " is damaged: " + intact.ToString());

  const auto place = PlaceAside::make(data_dir, chosen->bytes);
  if (!place) return std::unexpected(place.error());
  const fs::path& aside = (*place)->path();
  const std::string folder = database_folder(aside);
  const auto restored = (*backups)->RestoreDBFromBackup(chosen->number, folder, folder);
  if (!restored.ok()) return std::unexpected("the restore failed: " + restored.ToString());
  if (const auto begun = begin_anew(aside, bound->second, begin); !begun)
    return std::unexpected(name + " can't be used: " + begun.error());
  if (auto moved = (*place)->move_up(); !moved) return std::unexpected(moved.error());
  return *chosen;
}

std::expected<void, std::string> RocksdbStore::replace(const fs::path& data_dir,
                                                       const fs::path& source) {
  std::error_code failed;
  if (!fs::exists(source, failed) && !failed) return {};
  const auto locked = lock_to_change(data_dir);
  if (!locked) return std::unexpected(data_dir.string() + " is in use by another process");
  const auto failure = [&](const std::string& why) {
    return std::unexpected("can't move the store in " + source.string() + " into place: " + why);
  };
  if (fs::exists(database_folder(source), failed)) {
    const auto bound = read_acked(acked_path(source));
    if (!bound) return failure("its acked file " + bound.error());
    const auto acked =
        AckedFile::create(acked_path(data_dir), *bound, RocksdbOptions{}.acked_sync_interval);
    if (!acked) return failure(acked.error());
    fs::remove_all(database_folder(data_dir), failed);
    if (!failed) fs::rename(database_folder(source), database_folder(data_dir), failed);
  }
  if (failed) return failure(failed.message());
  std::unique_ptr<rocksdb::Directory> directory;
  auto synced = rocksdb::Env::Default()->NewDirectory(data_dir, &directory);
  if (synced.ok()) synced = directory->Fsync();
  if (!synced.ok()) return failure(synced.ToString());
  fs::remove_all(source, failed);
  return {};
}

}  // namespace usher

// `usher announce`: tells a data directory about a change that would otherwise stop the next start.
#include <CLI/CLI.hpp>
#include <format>
#include <string>
#include <vector>

#include "cli/command_set.hpp"
#include "persistence/rocksdb/rocksdb_store.hpp"
#include "server/data_directory.hpp"
#include "server/key_fingerprints.hpp"
#include "service/process/output.hpp"

namespace usher::cli {
namespace announcing {
namespace {

struct Announcement {
  std::string data;
  std::vector<std::string> new_keys;
  bool is_empty = false;
};

int announce(const Announcement& told) {
  if (told.data.empty() || told.new_keys.empty() != told.is_empty)
    return wrong_usage("name a data directory, and either --new-key VARIABLE or --empty");
  const bool has_store = RocksdbStore::is_there(told.data);
  if (told.is_empty) {
    if (has_store) return fail(told.data + " holds a store, which the next start will use");
    if (const auto why = forget_store(told.data); !why.empty()) return fail(why);
    return print_only("The next start creates an empty store in " + told.data + ".\n");
  }
  if (!has_store) return fail("there is no store in " + told.data);
  std::string done;
  for (const std::string& variable : told.new_keys) {
    if (const auto announced = announce_new_key(told.data, variable); !announced)
      return fail(announced.error());
    done += std::format("The next start of {} accepts another {}.\n", told.data, variable);
  }
  return print_only(done);
}

}  // namespace
}  // namespace announcing

void add_announce(CommandSet& all) {
  auto [command, told] = all.add<announcing::Announcement>(
      &all.app(), "announce", "Let the next start have another key, or an empty store",
      announcing::announce);
  command->add_option("data", told.data, "Data directory; its node may be running")->required();
  command
      ->add_option("--new-key", told.new_keys,
                   "JWT_KEY, USHER_DATA_KEY or STRIPE_KEY will change; repeatable")
      ->option_text("VARIABLE")
      ->check(
          CLI::IsMember(std::vector<std::string>(remembered_keys.begin(), remembered_keys.end())))
      ->expected(1)
      ->take_all();
  command->add_flag("--empty", told.is_empty, "The store is gone for good");
}

}  // namespace usher::cli

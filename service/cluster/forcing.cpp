#include "service/cluster/forcing.hpp"

#include <algorithm>

#include "actors/cluster/membership/greeting.hpp"
#include "actors/cluster/membership/membership.hpp"
#include "actors/cluster/membership/past_file.hpp"
#include "actors/cluster/membership/shard_members.hpp"
#include "actors/cluster/membership/small_file.hpp"
#include "actors/runtime/codec/forms.hpp"
#include "base/log/log.hpp"
#include "service/cluster/salvage.hpp"

namespace usher {
namespace {

std::expected<void, std::string> be_only_member(Store& store, const Membership& forced) {
  const auto shards = Journal::stored_shard_count(store);
  if (!shards) return std::unexpected(shards.error());
  const consensus::Members alone{{replicas_of(forced.standing)[forced.node - 1u].id}, {}};
  WriteBatch batch;
  for (ShardNumber shard = 0; shard < shards->value_or(0); ++shard)
    put_members(batch, shard, alone, forced.standing.stores.front());
  if (!store.write(batch)) return std::unexpected<std::string>("a write failed");
  return {};
}

}  // namespace

std::expected<void, std::string> finish_forcing(const std::filesystem::path& data,
                                                const RocksdbOptions& options,
                                                const RocksdbStore::Begin& begin) {
  auto forced = read_membership(data, Belonging::forced);
  if (!forced) return std::unexpected(forced.error());
  if (!*forced) return {};
  if (auto moved = RocksdbStore::replace(data, salvaged_store(data)); !moved) return moved;
  const auto store = RocksdbStore::open(data, options);
  if (!store) return std::unexpected(store.error());
  log::warn("this node was forced: starting a new cluster and history from its data",
            {{"node", (*forced)->node}});
  // An old release may have written the note. Its lost peers never connect, so the version could
  // not rise later. Nodes of the previous release may still join.
  Standing& standing = (*forced)->standing;
  standing.version = std::max(standing.version, link_version_min);
  cluster_version = standing.version;
  // The note goes last, and before anything is said in the new cluster: all else may be done twice.
  return begin(**store)
      .and_then([&] { return be_only_member(**store, **forced); })
      .and_then([&] { return write_past(data, {}); })
      .and_then([&] { return write_membership(data, **forced); })
      .and_then([&] { return remove_file(membership_file(data, Belonging::forced)); });
}

}  // namespace usher

#include "persistence/journal/kept_copies.hpp"

#include "base/bytes.hpp"
#include "persistence/journal/kept_rows.hpp"
#include "persistence/key_layout.hpp"

namespace usher {

std::expected<std::vector<std::string>, StorageError> read_kept_rows(const Store& store,
                                                                     ShardNumber shard) {
  std::vector<std::string> rows;
  const auto cursor = store.scan(Family::views, {keys::row_prefix(kept_views_from, {}), {}});
  for (; cursor->valid(); cursor->next()) {
    const auto key = keys::read_row_key(cursor->key());
    if (!key || key->shard != shard) continue;
    rows.emplace_back(cursor->key());
    rows.emplace_back(cursor->value());
  }
  if (cursor->error()) return std::unexpected(*cursor->error());
  return rows;
}

bool put_kept_rows(ShardNumber shard, const std::vector<std::string>& rows, WriteBatch& changes) {
  if (rows.size() % 2 != 0) return false;
  for (std::size_t i = 0; i < rows.size(); i += 2) {
    const auto key = keys::read_row_key(rows[i]);
    if (!key || key->view < kept_views_from || key->shard != shard) return false;
    changes.put(Family::views, rows[i], rows[i + 1]);
  }
  return true;
}

}  // namespace usher

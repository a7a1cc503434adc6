#include "persistence/rocksdb/rocksdb_cursor.hpp"

#include "persistence/key_layout.hpp"

namespace usher {

RocksdbCursor::RocksdbCursor(std::shared_ptr<RocksdbDatabase> database,
                             std::shared_ptr<const RocksdbSnapshot> moment, Family family,
                             KeyRange range, Reach reach)
    : database_(std::move(database)),
      moment_(std::move(moment)),
      family_(family),
      range_(family == Family::journal ? stored_range_of(std::move(range)) : std::move(range)),
      lower_(slice(range_.lower)),
      upper_(slice(range_.upper)) {
  rocksdb::ReadOptions options;
  if (moment_) options.snapshot = moment_->get();
  options.read_tier = tier(reach);
  options.iterate_lower_bound = &lower_;
  if (!range_.upper.empty()) options.iterate_upper_bound = &upper_;
  at_.reset(database_->db->NewIterator(options, database_->family(family)));
  if (moment_ && family == Family::views && !range_.upper.empty()) gaps_ = moment_->gaps();
}

RocksdbCursor::~RocksdbCursor() {
  database_->read_failures->count_if_failed(at_->status());
  if (database_->sweeper && Sweeper::is_worth_noting(deletions_, steps_))
    database_->sweeper->note(walk());
}

void RocksdbCursor::start() {
  if (gaps_ != nullptr) edge_ = is_ascending() ? range_.lower : range_.upper;
  step(is_ascending() ? &rocksdb::Iterator::SeekToFirst : &rocksdb::Iterator::SeekToLast);
}

void RocksdbCursor::next() {
  if (gaps_ != nullptr) edge_.assign(key()).append(is_ascending() ? 1 : 0, '\0');
  step(is_ascending() ? &rocksdb::Iterator::Next : &rocksdb::Iterator::Prev);
}

std::optional<StorageError> RocksdbCursor::error() const {
  if (at_->status().ok()) return std::nullopt;
  return error_of(at_->status());
}

void RocksdbCursor::step(Move move) {
  const std::uint64_t before = deletions_passed();
  if (!jumps()) (at_.get()->*move)();
  const std::uint64_t passed = deletions_passed() - before;
  deletions_ += passed;
  ++steps_;
  if (gaps_ != nullptr && passed >= gap_deletions_min && !error()) learn_gap();
}

bool RocksdbCursor::jumps() {
  if (gaps_ == nullptr) return false;
  const KeyRanges& known = gaps_->known();
  const auto other_side = is_ascending() ? known.end_behind(edge_) : known.beginning_before(edge_);
  if (!other_side) return false;
  if (is_ascending())
    at_->Seek(slice(*other_side));
  else
    at_->SeekForPrev(slice(*other_side));  // which is no row
  return true;
}

void RocksdbCursor::learn_gap() {
  if (is_ascending())
    database_->gaps.learn(*gaps_, edge_, valid() ? std::string{key()} : range_.upper);
  else
    database_->gaps.learn(*gaps_, valid() ? keys::successor(key()) : range_.lower, edge_);
}

Sweeper::Walk RocksdbCursor::walk() const {
  Sweeper::Walk walked{family_, range_.lower, range_.upper, deletions_};
  if (valid()) (is_ascending() ? walked.last : walked.first) = key();
  return walked;
}

}  // namespace usher

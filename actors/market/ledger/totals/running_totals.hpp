// The ledger's totals for the shards of this node. A read first adds the records that were
// committed since the last one, so a sale does no work for them. They are kept in memory, and the
// first read after a start continues from the checkpoint that save() has written.
//
// Any thread that may block on the disk can call this.
#pragma once

#include <atomic>
#include <filesystem>
#include <memory>
#include <mutex>
#include <set>
#include <span>
#include <type_traits>
#include <vector>

#include "actors/market/core/answers.hpp"
#include "actors/market/ledger/totals/checkpoint_codec.hpp"
#include "actors/market/ledger/totals/checkpoint_file.hpp"
#include "actors/market/ledger/totals/ledger_lines.hpp"

namespace usher {

class RunningTotals {
 public:
  // Of one shard in one read. A read that is further behind fails as `overloaded`, and the next one
  // continues.
  static constexpr std::size_t records_per_read_max = 1'000'000;
  // The same for save(), which must not keep the readers or a stop waiting.
  static constexpr std::size_t records_per_save_max = 16'384;
  // A checkpoint is due after this many records, and a large one only once it comes to so few bytes
  // for each of them. The cost of a record therefore does not grow with the checkpoint.
  static constexpr std::size_t checkpoint_records_min = 256;
  static constexpr std::size_t checkpoint_bytes_per_record_max = 128;

  // Which checkpoints save() writes. Each value includes those before it.
  enum class Saving : std::uint8_t { due, with_erased_names, changed };
  enum class Saved : std::uint8_t { done, still_behind, failed };

  // `counts_tests`: the shop takes no real money, so a show's takings include test money.
  // `folder` has the checkpoints. If the path is empty, there are none.
  RunningTotals(const Journal& journal, bool counts_tests, std::filesystem::path folder);

  [[nodiscard]] Answered<std::vector<MonthTotals>> months_of(ShardNumber shard,
                                                             const UserId* payee);
  [[nodiscard]] Answered<std::vector<MonthTotals>> local_months_of(ShardNumber shard,
                                                                   const UserId* payee,
                                                                   const std::string& zone);
  [[nodiscard]] Answered<std::vector<PayeeBalance>> unpaid_payees(ShardNumber shard,
                                                                  PaymentMode mode,
                                                                  const std::string& after,
                                                                  std::size_t limit);
  // Orders that an earlier release took money for. The totals include their opening balances.
  [[nodiscard]] Answered<std::vector<OrderId>> unopened_orders(ShardNumber shard,
                                                               std::size_t limit);
  [[nodiscard]] Answered<ShowSales> sales_of(const ShowId& show);
  [[nodiscard]] Answered<std::vector<SalesBucket>> recent_sales_of(ShardNumber shard,
                                                                   const UserId& payee,
                                                                   std::span<const TimeMs> starts);
  [[nodiscard]] Answered<std::set<OrderId>> find_contacts(ShardNumber shard,
                                                          const ContactSearch& search);
  // The show's tickets that their holders offer now, by place. It reads at most `examined_max`.
  [[nodiscard]] Answered<std::vector<TicketRow>> resales_of(const ShowId& show,
                                                            std::size_t examined_max);
  [[nodiscard]] std::size_t bytes();  // an estimate; does not wait for a read
  [[nodiscard]] std::uint64_t records_read() const { return records_read_; }
  [[nodiscard]] ShardNumber shard_count() const { return journal_.shard_count(); }

  // Catches up with the shard's log and writes its checkpoints. It deletes those that are of no
  // use, as after the shard has moved away.
  [[nodiscard]] Saved save(ShardNumber shard, Saving saving);
  // Whether the checkpoints lead to other totals or names than the whole log. Nobody may write
  // meanwhile.
  [[nodiscard]] bool has_wrong_checkpoint(ShardNumber shard);

 private:
  template <class T>
  struct Part : Checkpoint<T> {
    bool is_loaded = false;
    Offset stored_next = 0;  // the position of its file; 0 if it has no usable one
    std::size_t stored_bytes = 0;
  };
  // The names are a part of their own, so that a read of the totals does not have to load them.
  struct Followed {
    Part<ShardBooks> books;
    Part<ContactIndex> names;
    Offset last_erasure = 0;
    std::uint64_t holdings = 0;  // the version when the positions were last checked
  };
  struct Shard {
    std::mutex mutex;  // guards `followed` and the shard's files
    Followed followed;
    std::atomic<std::size_t> bytes{0};
  };
  enum class Reading : std::uint8_t { books, names };

  template <class Read>
  Answered<std::invoke_result_t<Read, Followed&>> read(ShardNumber shard, Read reader,
                                                       Reading reading = Reading::books);
  [[nodiscard]] Answered<void> catch_up(ShardNumber shard, Followed& followed, Reading reading,
                                        std::size_t records_max);
  [[nodiscard]] Answered<void> read_log(ShardNumber shard, Followed& followed,
                                        const ReadPosition& position, std::size_t records_max);
  [[nodiscard]] Answered<void> see(const Record& record, ShardBooks& books) const;
  [[nodiscard]] static Answered<void> see_contact(const Record& record, Followed& followed);
  [[nodiscard]] Answered<void> count_unopened(ShardNumber shard, ShardBooks& books) const;

  // These are in stored_totals.cpp.
  [[nodiscard]] Answered<void> resume(ShardNumber shard, Followed& followed, Reading reading) const;
  [[nodiscard]] std::filesystem::path file_of(ShardNumber shard, Reading part) const;

  const Journal& journal_;
  const bool counts_tests_;
  const std::filesystem::path folder_;
  const std::unique_ptr<Shard[]> shards_;
  std::atomic<std::uint64_t> records_read_{0};
};

}  // namespace usher

// The ledger's totals for the shards of this node. A read first adds the records that were
// committed since the last one, so a sale does no work for them. They are kept in memory, and the
// first reads after a start go through the shard's whole log.
//
// Any thread that may block on the disk can call this.
#pragma once

#include <atomic>
#include <map>
#include <memory>
#include <mutex>
#include <set>
#include <type_traits>
#include <vector>

#include "actors/market/core/answers.hpp"
#include "actors/market/ledger/totals/contact_index.hpp"
#include "actors/market/ledger/totals/ledger_lines.hpp"
#include "actors/market/ledger/totals/shard_totals.hpp"

namespace usher {

class RunningTotals {
 public:
  // Of one shard in one read. A read that is further behind fails as `overloaded`, and the next one
  // continues.
  static constexpr std::size_t records_per_read_max = 1'000'000;

  // `counts_tests`: the shop takes no real money, so a show's takings include test money.
  RunningTotals(const Journal& journal, bool counts_tests);

  [[nodiscard]] Answered<std::vector<MonthTotals>> months_of(ShardNumber shard,
                                                             const UserId* payee);
  [[nodiscard]] Answered<std::vector<PayeeBalance>> unpaid_payees(ShardNumber shard,
                                                                  PaymentMode mode,
                                                                  const std::string& after,
                                                                  std::size_t limit);
  // Orders that an earlier release took money for. The totals include their opening balances.
  [[nodiscard]] Answered<std::vector<OrderId>> unopened_orders(ShardNumber shard,
                                                               std::size_t limit);
  [[nodiscard]] Answered<ShowSales> sales_of(const ShowId& show);
  [[nodiscard]] Answered<std::set<OrderId>> find_contacts(ShardNumber shard,
                                                          const ContactSearch& search);
  // The show's tickets that their holders offer now, by place. It reads at most `examined_max`.
  [[nodiscard]] Answered<std::vector<TicketRow>> resales_of(const ShowId& show,
                                                            std::size_t examined_max);
  [[nodiscard]] std::size_t bytes();  // an estimate; does not wait for a read

 private:
  struct Unopened {
    std::vector<Entry> counted;
    bool is_stale = true;
  };
  struct Followed {
    Offset next = 0;
    CommitStamp last_time = 0;   // of the record before it, to notice a log that was replaced
    std::uint64_t holdings = 0;  // the version at that check; only a dropped log is replaced
    ShardTotals totals;
    ContactIndex contacts;
    std::set<TicketId> offered;  // of shows, for resale; some offers may have ended
    std::map<OrderId, Unopened> unopened;
    std::vector<OrderId> stale;
  };
  struct Shard {
    std::mutex mutex;
    Followed followed;
    std::atomic<std::size_t> bytes{0};
  };

  template <class Read>
  Answered<std::invoke_result_t<Read, Followed&>> read(ShardNumber shard, Read reader);
  [[nodiscard]] Answered<void> read_log(ShardNumber shard, Followed& followed) const;
  [[nodiscard]] Answered<void> see(const Record& record, Followed& followed) const;
  [[nodiscard]] Answered<void> count_unopened(ShardNumber shard, Followed& followed) const;

  const Journal& journal_;
  const bool counts_tests_;
  const std::unique_ptr<Shard[]> shards_;
};

}  // namespace usher

// The ledger's entries as they stand in a shard's log. These functions block on the disk.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "actors/market/core/answers.hpp"
#include "actors/market/domain/sales/order.hpp"
#include "persistence/journal.hpp"

namespace usher {

// Travels between nodes: never renumber.
enum class EntryCause : std::uint8_t {
  opening = 1,  // the balances of a payment that an earlier release took
  payment = 2,
  refund = 3,
  dispute = 4,
  reversal = 5,  // of the gateway's own transfer
  resale = 6,
  cancellation = 7,
  clearing = 8,  // a release, a cover or an offset
  payout = 9,    // a transfer or its reversal
  costs = 10,
  // Only in a venue's books.
  invoice = 11,  // or a credit note
  bank = 12,     // the gateway has paid the shop, or was topped up
};
constexpr EntryCause last_of(EntryCause) { return EntryCause::bank; }
[[nodiscard]] std::string_view name_of(EntryCause cause);

struct LedgerLine {
  Entry entry;  // a source always has its payee here
  EntryCause cause = EntryCause::payment;
  std::optional<OrderId> order = {};
  UserId buyer = {};
  // The gateway's id of the charge, refund, dispute or transfer, or the category of its costs.
  std::string reference = {};
};

// A venue's books add the tax of its documents, its open invoices and its bank to the ledger.
enum class LedgerScope : std::uint8_t { ledger, venue };

struct RecordLines {
  std::optional<LedgerLine> line;
  std::optional<LedgerLine> for_venue = {};
};
[[nodiscard]] Answered<RecordLines> lines_in(const Journal& journal, const Record& record,
                                             LedgerScope scope);
// The time of the entry, or Treasury::DayCosts::booked_at() for the gateway's costs and payouts.
[[nodiscard]] TimeMs time_in_books(const LedgerLine& line);
// The lines that the order's payments without books will get when those are opened.
[[nodiscard]] Answered<std::vector<LedgerLine>> opening_lines(const Journal& journal,
                                                              ShardNumber shard, const OrderId& id);
// Whether a payment without books took its money in this record.
[[nodiscard]] bool is_unbooked_charge(const Record& record, const std::optional<LedgerLine>& line);

// A part of one shard's ledger. A payment without books has its opening line where it took its
// money.
struct LedgerPart {
  std::vector<LedgerLine> lines;
  std::optional<Offset> next;  // nullopt: the log ends here
  std::uint64_t records_read = 0;
};
[[nodiscard]] Answered<LedgerPart> read_ledger(const Journal& journal, ShardNumber shard,
                                               Offset from,
                                               LedgerScope scope = LedgerScope::ledger);

}  // namespace usher

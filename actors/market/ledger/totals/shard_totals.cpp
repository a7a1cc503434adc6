#include "actors/market/ledger/totals/shard_totals.hpp"

#include <algorithm>
#include <chrono>

#include "actors/market/domain/shows/show_ids.hpp"

namespace usher {
namespace {

constexpr DurationMs totals_day_ms = 86'400'000;

// Up to a day, each width is a multiple of the one before.
DurationMs bucket_width(DurationMs span) {
  const DurationMs least = span / (ShowSales::buckets_max - 1) + 1;
  for (const DurationMs width : {1'000, 10'000, 60'000, 600'000, 3'600'000, 21'600'000})
    if (width >= least) return width;
  return (least + totals_day_ms - 1) / totals_day_ms * totals_day_ms;
}

// Unlike adding the postings, this allocates nothing.
void add_balances(Balances& sum, const Balances& more) {
  for (int number = 1; number <= static_cast<int>(last_of(LedgerAccount{})); ++number) {
    const auto account = static_cast<LedgerAccount>(number);
    if (const std::int64_t amount = more[account]; amount != 0) sum.add(account, amount);
  }
}

}  // namespace

std::int64_t month_of(TimeMs time) {
  const std::chrono::sys_time<std::chrono::milliseconds> at{std::chrono::milliseconds{time}};
  const std::chrono::year_month_day date{std::chrono::floor<std::chrono::days>(at)};
  return std::int64_t{int{date.year()}} * 100 + unsigned{date.month()};
}

void ShardTotals::Takings::add(TimeMs at, const Bucket& more) {
  Bucket& bucket = buckets[at - at % bucket_ms];
  bucket.tickets += more.tickets;
  add_balances(bucket.money, more.money);
  const DurationMs width =
      std::min(bucket_width(buckets.rbegin()->first - buckets.begin()->first), totals_day_ms);
  if (width <= bucket_ms) return;
  bucket_ms = width;
  for (const auto& [from, narrow] : std::exchange(buckets, {})) {
    Bucket& wide = buckets[from - from % width];
    wide.tickets += narrow.tickets;
    add_balances(wide.money, narrow.money);
  }
}

void ShardTotals::add(const Entry& entry, std::int64_t sign) {
  const auto& source = entry.source;
  const bool is_sale = source && source->is_sale;
  const std::int64_t orders = is_sale && source->is_first ? sign : 0;
  const auto add_to = [&](Months& months) {
    Month& month = months[{month_of(entry.at), entry.mode}];
    month.count += orders;
    (is_sale ? month.sales : month.other).add(entry.postings, sign);
  };
  add_to(shop_);
  if (!entry.payee.text.empty()) {
    Months& months = payees_[entry.payee.text];
    payee_months_ -= months.size();
    add_to(months);
    payee_months_ += months.size();
  }
  if (!is_sale || !source->is_for_show || source->is_resale) return;
  Takings& takings =
      shows_[show_of(source->ticket)].takings[entry.mode == PaymentMode::live ? 0 : 1];
  takings.orders += orders;
  Bucket more{sign * source->tickets, {}};
  more.money.add(entry.postings, sign);
  takings.add(source->paid_at, more);
}

std::vector<MonthTotals> ShardTotals::months_of(const UserId* payee) const {
  const auto own = payee ? payees_.find(payee->text) : payees_.end();
  if (payee && own == payees_.end()) return {};
  std::vector<MonthTotals> found;
  for (const auto& [key, month] : payee ? own->second : shop_)
    found.push_back(
        {key.first, key.second, month.count, month.sales.postings(), month.other.postings()});
  return found;
}

std::vector<PayeeBalance> ShardTotals::unpaid_payees(PaymentMode mode, const std::string& after,
                                                     std::size_t limit) const {
  std::vector<PayeeBalance> found;
  for (auto payee = payees_.upper_bound(after); payee != payees_.end() && found.size() < limit;
       ++payee) {
    Balances sum;
    for (const auto& [key, month] : payee->second)
      for (const auto account : {LedgerAccount::payable, LedgerAccount::receivable})
        if (key.second == mode) sum.add(account, month.sales[account] + month.other[account]);
    if (sum != Balances{})
      found.push_back(
          {{payee->first}, {sum[LedgerAccount::payable]}, {sum[LedgerAccount::receivable]}});
  }
  return found;
}

ShowSales ShardTotals::sales_of(const ShowId& show, bool counts_tests) const {
  ShowSales sales;
  const auto found = shows_.find(show);
  if (found == shows_.end()) return sales;
  sales.checked_in = static_cast<std::uint64_t>(found->second.admitted);
  Takings all = found->second.takings[0];
  if (const Takings& tests = found->second.takings[1]; counts_tests) {
    all.orders += tests.orders;
    for (const auto& [from, bucket] : tests.buckets) all.add(from, bucket);
  }
  if (all.buckets.empty()) return sales;
  sales.orders = static_cast<std::uint64_t>(all.orders);
  const TimeMs first = all.buckets.begin()->first;
  const TimeMs last = all.buckets.rbegin()->first;
  sales.bucket_ms = std::max(bucket_width(last - first), all.bucket_ms);
  const TimeMs start = first - first % sales.bucket_ms;
  std::vector<Bucket> buckets(static_cast<std::size_t>((last - start) / sales.bucket_ms) + 1);
  Balances total;
  for (const auto& [from, narrow] : all.buckets) {
    Bucket& bucket = buckets[static_cast<std::size_t>((from - start) / sales.bucket_ms)];
    bucket.tickets += narrow.tickets;
    add_balances(bucket.money, narrow.money);
    add_balances(total, narrow.money);
  }
  const auto kept = [](const Balances& money) {
    const SaleAmounts amounts = money.sale_amounts();
    return Money{amounts.net.minor + amounts.fee.minor};
  };
  for (const Bucket& bucket : buckets)
    sales.buckets.push_back({start + std::ssize(sales.buckets) * sales.bucket_ms,
                             static_cast<std::uint64_t>(bucket.tickets), kept(bucket.money)});
  sales.takings = kept(total);
  sales.refunded = total.sale_amounts().refunded;
  return sales;
}

std::size_t ShardTotals::bytes() const {
  constexpr std::size_t node_bytes = 64;
  std::size_t sum = payees_.size() * 2 * node_bytes + payee_months_ * (sizeof(Month) + node_bytes);
  for (const auto& [id, show] : shows_)
    sum += sizeof show + (show.takings[0].buckets.size() + show.takings[1].buckets.size()) *
                             (sizeof(Bucket) + node_bytes);
  return sum;
}

}  // namespace usher

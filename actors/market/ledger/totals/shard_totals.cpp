#include "actors/market/ledger/totals/shard_totals.hpp"

#include <algorithm>
#include <chrono>
#include <limits>
#include <span>

#include "actors/market/domain/shows/show_ids.hpp"
#include "actors/market/shows/local_time.hpp"
#include "base/invariant.hpp"

namespace usher {
namespace {

constexpr DurationMs totals_day_ms = 86'400'000;
constexpr DurationMs quarter_hour_ms = 900'000;

// Up to a day, each width is a multiple of the one before.
DurationMs bucket_width(DurationMs span) {
  const DurationMs least = span / (ShowSales::buckets_max - 1) + 1;
  for (const DurationMs width : {1'000, 10'000, 60'000, 600'000, 3'600'000, 21'600'000})
    if (width >= least) return width;
  return (least + totals_day_ms - 1) / totals_day_ms * totals_day_ms;
}

std::int64_t takings_in(const Balances& money) {
  const SaleAmounts amounts = money.amounts_with_counter();
  return amounts.net.minor + amounts.fee.minor;
}

TimeMs period_around(TimeMs time) {
  using namespace std::chrono;
  constexpr DurationMs ahead_ms_max = 14 * 3'600'000, behind_ms_max = 12 * 3'600'000;
  if (month_of(time + ahead_ms_max) != month_of(time - behind_ms_max))
    return time - time % quarter_hour_ms;
  const year_month_day date{floor<days>(sys_time<milliseconds>{milliseconds{time}})};
  return milliseconds{sys_days{date.year() / date.month() / 15}.time_since_epoch()}.count();
}

std::int64_t local_month_of(TimeMs time, const std::string& zone) {
  const std::string date = local_date_text(time, zone);
  return std::stoll(date) * 100 + std::stoll(date.substr(date.size() - 5));
}

}  // namespace

std::int64_t month_of(TimeMs time) {
  const std::chrono::sys_time<std::chrono::milliseconds> at{std::chrono::milliseconds{time}};
  const std::chrono::year_month_day date{std::chrono::floor<std::chrono::days>(at)};
  return std::int64_t{int{date.year()}} * 100 + unsigned{date.month()};
}

// It stops where Balances does.
void ShardTotals::Bucket::add(const Bucket& more) {
  constexpr std::int64_t most = std::numeric_limits<std::int64_t>::max() / 8;
  tickets += more.tickets;
  takings = std::clamp(takings + more.takings, -most, most);
}

void ShardTotals::Takings::add(TimeMs at, const Bucket& more) {
  buckets[at - at % bucket_ms].add(more);
  const DurationMs width =
      std::min(bucket_width(buckets.rbegin()->first - buckets.begin()->first), totals_day_ms);
  if (width <= bucket_ms) return;
  bucket_ms = width;
  for (const auto& [from, narrow] : std::exchange(buckets, {}))
    buckets[from - from % width].add(narrow);
}

void ShardTotals::Month::add(const Entry& entry, std::int64_t sign) {
  const bool is_sale = entry.source && entry.source->is_sale;
  if (is_sale && entry.source->is_first && entry.source->has_tickets()) count += sign;
  (is_sale ? sales : other).add(entry.postings, sign);
}

void ShardTotals::add_for_venue(const Entry& entry, std::int64_t sign, TimeMs at) {
  INVARIANT(sign == 1 || sign == -1);
  const Months::key_type period{period_around(at), entry.mode};
  periods_[{}][period].add(entry, sign);
  if (!entry.payee.text.empty()) periods_[entry.payee.text][period].add(entry, sign);
}

void ShardTotals::add(const Entry& entry, std::int64_t sign, std::optional<TimeMs> local_at) {
  add_for_venue(entry, sign, local_at.value_or(entry.at));
  const auto& source = entry.source;
  const bool is_sale = source && source->is_sale;
  const std::int64_t orders = is_sale && source->is_first ? sign : 0;
  const auto add_to = [&](Months& months) {
    months[{month_of(entry.at), entry.mode}].add(entry, sign);
  };
  add_to(shop_);
  if (!entry.payee.text.empty()) {
    Months& months = payees_[entry.payee.text];
    payee_months_ -= months.size();
    add_to(months);
    payee_months_ += months.size();
  }
  if (!is_sale || source->is_resale) return;
  const std::size_t mode = entry.mode == PaymentMode::live ? 0 : 1;
  const Bucket sold{sign * source->tickets, sign * takings_in(Balances{entry.postings})};
  if (!entry.payee.text.empty()) {
    auto& quarters = recent_[entry.payee.text].at(mode);
    quarters[source->paid_at - source->paid_at % quarter_hour_ms].add(sold);
    const TimeMs oldest = quarters.rbegin()->first - ShowSales::recent_days_kept * totals_day_ms;
    quarters.erase(quarters.begin(), quarters.lower_bound(oldest));
  }
  if (!source->is_for_show) return;
  Takings& takings = shows_[show_of(source->ticket)].takings.at(mode);
  takings.orders += orders;
  takings.money.add(entry.postings, sign);
  takings.add(source->paid_at, sold);
}

std::vector<MonthTotals> ShardTotals::months_of(const UserId* payee) const {
  const auto own = payee ? payees_.find(payee->text) : payees_.end();
  if (payee && own == payees_.end()) return {};
  return rows_of(payee ? own->second : shop_);
}

std::vector<MonthTotals> ShardTotals::rows_of(const Months& months) {
  std::vector<MonthTotals> found;
  for (const auto& [key, month] : months)
    found.push_back(
        {key.first, key.second, month.count, month.sales.postings(), month.other.postings()});
  return found;
}

std::vector<MonthTotals> ShardTotals::local_months_of(const UserId* payee,
                                                      const std::string& zone) const {
  const auto own = periods_.find(payee ? payee->text : "");
  if (own == periods_.end()) return {};
  Months months;
  for (const auto& [key, period] : own->second) {
    Month& month = months[{local_month_of(key.first, zone), key.second}];
    month.count += period.count;
    month.sales.add(period.sales.postings());
    month.other.add(period.other.postings());
  }
  return rows_of(months);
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
  const auto counted = std::span{found->second.takings}.first(counts_tests ? 2 : 1);
  TimeMs first = std::numeric_limits<TimeMs>::max();
  TimeMs last = std::numeric_limits<TimeMs>::min();
  Balances total;
  for (const Takings& each : counted) {
    if (each.buckets.empty()) continue;
    first = std::min(first, each.buckets.begin()->first);
    last = std::max(last, each.buckets.rbegin()->first);
    sales.bucket_ms = std::max({sales.bucket_ms, each.bucket_ms, bucket_width(last - first)});
    sales.orders += static_cast<std::uint64_t>(each.orders);
    total.add(each.money.postings());
  }
  if (first > last) return sales;
  const TimeMs start = first - first % sales.bucket_ms;
  std::vector<Bucket> buckets(static_cast<std::size_t>((last - start) / sales.bucket_ms) + 1);
  for (const Takings& each : counted)
    for (const auto& [from, narrow] : each.buckets)
      buckets[static_cast<std::size_t>((from - start) / sales.bucket_ms)].add(narrow);
  sales.buckets.reserve(buckets.size());
  for (const Bucket& bucket : buckets)
    sales.buckets.push_back({start + std::ssize(sales.buckets) * sales.bucket_ms,
                             static_cast<std::uint64_t>(bucket.tickets), Money{bucket.takings}});
  sales.takings = {takings_in(total)};
  sales.refunded = total.amounts_with_counter().refunded;
  return sales;
}

std::vector<SalesBucket> ShardTotals::recent_sales_of(const UserId& payee,
                                                      std::span<const TimeMs> starts,
                                                      bool counts_tests) const {
  const auto found = recent_.find(payee.text);
  if (found == recent_.end()) return {};
  std::vector<Bucket> sums(starts.size());
  for (const auto& quarters : std::span{found->second}.first(counts_tests ? 2 : 1))
    for (const auto& [from, sold] : quarters)
      if (const auto next = std::ranges::upper_bound(starts, from); next != starts.begin())
        sums[static_cast<std::size_t>(next - starts.begin()) - 1].add(sold);
  std::vector<SalesBucket> buckets;
  buckets.reserve(sums.size());
  for (const Bucket& sum : sums)
    buckets.push_back(
        {starts[buckets.size()], static_cast<std::uint64_t>(sum.tickets), Money{sum.takings}});
  return buckets;
}

std::size_t ShardTotals::bytes() const {
  constexpr std::size_t node_bytes = 64;
  std::size_t sum = payees_.size() * 2 * node_bytes + payee_months_ * (sizeof(Month) + node_bytes);
  for (const auto& [id, show] : shows_)
    sum += sizeof show + (show.takings[0].buckets.size() + show.takings[1].buckets.size()) *
                             (sizeof(Bucket) + node_bytes);
  for (const auto& [payee, periods] : periods_)
    sum += 2 * node_bytes + periods.size() * (sizeof(Month) + node_bytes);
  for (const auto& [payee, modes] : recent_)
    sum += 2 * node_bytes + (modes[0].size() + modes[1].size()) * (sizeof(Bucket) + node_bytes);
  return sum;
}

}  // namespace usher

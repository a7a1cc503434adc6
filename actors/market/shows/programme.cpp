#include "actors/market/shows/programme.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <utility>

#include "actors/market/search/list_readers.hpp"
#include "actors/market/search/show_entry.hpp"
#include "base/hex.hpp"

namespace usher {
namespace programmes {
namespace {

constexpr char cursor_mark = '-';  // between the last row listed and the source's own cursor

auto use_of(const ShowRow& row, TimeMs now) {
  using enum Show::Status;
  constexpr std::array by_use{on_sale, scheduled, draft, stopped, ended, cancelled};
  return std::pair{std::ranges::find(by_use, row.state.status(now)) - by_use.begin(),
                   row.state.details.starts_at};
}

// It grows along the list.
std::string position_of(const ShowRow& row, bool is_newest_first) {
  if (!is_newest_first) return to_hex(search::show_row_key(row.id, row.state.details.starts_at));
  std::string key;
  for (const std::uint8_t byte : row.id.by_time()) key += static_cast<char>(~byte);
  return to_hex(key);
}

class Groups {
 public:
  Groups(std::string listed_until, std::size_t limit, TimeMs now)
      : last_(std::move(listed_until)), limit_(limit), now_(now) {}

  void add(ShowRow row, std::string position) {
    const auto key = row.state.origin ? row.state.origin->production.bytes() : row.id.bytes();
    const auto [known, is_new] = indexes_.try_emplace(key);
    if (!is_new && known->second) {
      ProgrammeRow& group = page_.rows[*known->second];
      group.has_other_dates = true;
      if (use_of(row, now_) < use_of(group.lead, now_)) group.lead = std::move(row);
      return;
    }
    if (!is_new || position <= last_) return;
    if (page_.rows.size() == limit_) {
      has_more_ = true;
      return;
    }
    known->second = page_.rows.size();
    page_.rows.push_back({std::move(row)});
    last_ = std::move(position);
  }

  [[nodiscard]] bool has_more() const { return has_more_; }

  // `resume`: where the source is read from for the next page; nullopt if there is none.
  Page<ProgrammeRow> finish(const std::optional<std::string>& resume) && {
    if (resume) page_.next = last_ + cursor_mark + *resume;
    return std::move(page_);
  }

 private:
  std::map<ShowId::Bytes, std::optional<std::size_t>> indexes_;  // nullopt: on another page
  Page<ProgrammeRow> page_;
  std::string last_;
  std::size_t limit_;
  TimeMs now_;
  bool has_more_ = false;
};

}  // namespace
}  // namespace programmes

Task<Page<ProgrammeRow>> programme_of(DateSource source, PageRequest page, TimeMs now) {
  const std::string cursor = page.after.value_or(std::string(1, programmes::cursor_mark));
  const auto mark = cursor.find(programmes::cursor_mark);
  if (mark == std::string::npos) co_return rejected_as(Rejection::not_found);
  const std::string beginning = cursor.substr(mark + 1);
  programmes::Groups groups{cursor.substr(0, mark), page.limit, now};
  page.after = beginning.empty() ? std::nullopt : std::optional{beginning};
  page.limit = ListReaders::ordinary_rows_max;
  for (std::size_t read = 0; read < grouped_shows_max;) {
    auto dates = co_await source.read(page);
    for (ShowRow& row : dates.rows) {
      std::string position = programmes::position_of(row, source.is_newest_first);
      groups.add(std::move(row), std::move(position));
    }
    if (groups.has_more()) co_return std::move(groups).finish(beginning);
    page.after = dates.next;
    if (!page.after) break;
    read += page.limit;
    if (source.is_sorted_per_read) page.limit = grouped_shows_max - read;
  }
  co_return std::move(groups).finish(page.after);
}

}  // namespace usher

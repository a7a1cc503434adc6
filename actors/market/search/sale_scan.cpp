#include "actors/market/search/sale_scan.hpp"

#include "actors/market/core/codec.hpp"
#include "actors/market/core/rows.hpp"
#include "actors/market/search/query.hpp"
#include "actors/runtime/projections/view_page.hpp"
#include "base/text.hpp"

namespace usher {

namespace {

// To fold so much of a title that is not ASCII may take as long as to read a row: one letter can
// become eighteen.
constexpr std::size_t folded_bytes_of_row = 16;

}  // namespace

Answered<Page<TicketRow>> list_tickets_for_sale(const Journal& journal, const TicketSearch& search,
                                                std::size_t rows_max, const ShardScan& scan) {
  const bool by_price = search.sort == TicketSort::cheapest || search.sort == TicketSort::dearest;
  const bool descending = search.sort == TicketSort::newest || search.sort == TicketSort::dearest;
  RowQuery query;
  query.view =
      static_cast<std::uint8_t>(by_price ? View::for_sale_by_price : View::for_sale_by_time);
  query.direction = descending ? Direction::descending : Direction::ascending;
  const usher::search::Query wanted{search.text};
  std::size_t spent = 0;  // rows, and what their titles cost
  return read_view_page<Ticket, TicketRow>(
      journal, std::move(query), search.page, scan, [&] { return spent >= rows_max; },
      [&](const TicketRow& row) {
        if (wanted.words().empty()) return true;
        const std::string& title = row.state.listing.title;
        spent += 1 + (is_ascii(title) ? 0 : title.size() / folded_bytes_of_row);
        return wanted.matches(title);
      });
}

}  // namespace usher

#include "actors/market/customers/customer.hpp"

#include <algorithm>
#include <utility>

#include "actors/market/admission/admission_service.hpp"
#include "actors/market/ledger/ledger_service.hpp"
#include "actors/market/sales/order_service.hpp"
#include "actors/market/tickets/ticket_service.hpp"

namespace usher {

namespace {

// The cursor of Holdings has each list's cursor in turn, followed by "_". It is empty if the list
// has ended.
class HoldingsPager {
 public:
  explicit HoldingsPager(PageRequest page)
      : page_(std::move(page)), rest_(page_.after.value_or("")), is_first_(!page_.after) {}

  // For the next list. False if it has ended.
  bool advance() {
    const std::size_t end = std::min(rest_.find('_'), rest_.size());
    if (!is_first_) page_.after = rest_.substr(0, end);
    rest_.erase(0, end + 1);
    next_ += '_';
    return is_first_ || end > 0;
  }
  [[nodiscard]] const PageRequest& page() const { return page_; }
  template <class Row>
  std::vector<Row> take(Page<Row>& page) {
    next_.insert(next_.size() - 1, page.next.value_or(""));
    return std::move(page.rows);
  }
  [[nodiscard]] std::optional<std::string> next() const {
    return next_.find_first_not_of('_') == std::string::npos ? std::nullopt : std::optional{next_};
  }

 private:
  PageRequest page_;
  std::string rest_;
  std::string next_;
  bool is_first_;
};

}  // namespace

Task<Holdings> holdings_of(Invocation call, UserId user, PageRequest page) {
  Market& market = call.market;
  HoldingsPager pager{std::move(page)};
  Holdings holdings;
  if (pager.advance()) {
    auto orders = co_await market.orders.orders_of(user, pager.page());
    holdings.orders = pager.take(orders);
  }
  if (pager.advance()) {
    auto listings = co_await market.tickets.tickets_of(user, pager.page());
    holdings.listings = pager.take(listings);
  }
  if (pager.advance()) {
    const TicketSelection gifts{TicketSelection::Kind::received_by, user};
    auto received = co_await market.admission.tickets(gifts, pager.page());
    holdings.received = pager.take(received);
  }
  if (pager.advance()) {
    auto shows = co_await show_summaries_of(call, user, pager.page());
    holdings.shows = pager.take(shows);
  }
  if (pager.advance()) {
    auto cards = co_await market.ledger.orders_in(MoneyList::bought_gift_cards, user, pager.page());
    holdings.gift_cards = pager.take(cards);
  }
  holdings.next = pager.next();
  co_return holdings;
}

}  // namespace usher

#include "actors/market/customers/customer.hpp"

#include <algorithm>
#include <utility>

#include "actors/market/admission/admission_service.hpp"
#include "actors/market/core/codec.hpp"
#include "actors/market/customers/activity.hpp"
#include "actors/market/listings/ticket_service.hpp"
#include "actors/market/sales/order_service.hpp"

namespace usher {

namespace {

constexpr const char* reserved_ticket =
    "A buyer has reserved one of your tickets. Try again when that order has ended";

activity::Step require_ended(Invocation /*call*/, UserId /*buyer*/, OrderRow order) {
  if (order.state.has_ended()) co_return std::monostate{};
  co_return rejected_as(Rejection::account_in_use, "Pay or cancel your open orders first");
}

activity::Step require_unreserved(Invocation /*call*/, UserId /*seller*/, TicketRow ticket) {
  if (!ticket.state.hold || ticket.state.sale()) co_return std::monostate{};
  co_return rejected_as(Rejection::account_in_use, reserved_ticket);
}

activity::Step require_over(Invocation /*call*/, UserId /*seller*/, ShowSummary show) {
  if (!show.is_upcoming) co_return std::monostate{};
  co_return rejected_as(Rejection::account_in_use,
                        "Cancel your upcoming shows first, or wait until they have taken place");
}

activity::Step withdraw_listing(Invocation call, UserId seller, TicketRow ticket) {
  if (!ticket.state.is_unsold()) co_return std::monostate{};
  const Ticket::Command withdraw = Ticket::Withdraw{std::move(seller)};
  co_return co_await activity::change_ticket(call, ticket.id, withdraw);
}

activity::Step end_resale(Invocation call, UserId holder, TicketRow ticket) {
  if (!activity::is_offered_by(ticket.state, holder)) co_return std::monostate{};
  if (ticket.state.hold) co_return rejected_as(Rejection::account_in_use, reserved_ticket);
  const Ticket::Command end = Ticket::EndResale{std::move(holder)};
  co_return co_await activity::change_ticket(call, ticket.id, end);
}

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
    auto orders = co_await task_of(market.orders, &OrderService::orders_of, user, pager.page());
    if (!orders) co_return tl::unexpected{orders.error()};
    holdings.orders = pager.take(*orders);
  }
  if (pager.advance()) {
    auto listings =
        co_await task_of(market.tickets, &TicketService::tickets_of, user, pager.page());
    if (!listings) co_return tl::unexpected{listings.error()};
    holdings.listings = pager.take(*listings);
  }
  if (pager.advance()) {
    const TicketSelection gifts{TicketSelection::Kind::received_by, user};
    auto received =
        co_await task_of(market.admission, &AdmissionService::tickets, gifts, pager.page());
    if (!received) co_return tl::unexpected{received.error()};
    holdings.received = pager.take(*received);
  }
  if (pager.advance()) {
    auto shows = co_await show_summaries_of(call, user, pager.page());
    if (!shows) co_return tl::unexpected{shows.error()};
    holdings.shows = pager.take(*shows);
  }
  holdings.next = pager.next();
  co_return holdings;
}

Task<Seen<Account>> close_account(Invocation call, AccountRow account) {
  if (!may(call.caller, Action::close_account, account.state.user))
    co_return rejected_as(Rejection::not_owner);
  if (!all_nodes_read_customer_records()) co_return failed_with(Failure::unavailable);
  const UserId user = account.state.user;
  auto done = co_await activity::each_order(call, user, require_ended);
  if (done) done = co_await activity::each_listing(call, user, require_unreserved);
  if (done) done = co_await activity::each_show(call, user, require_over);
  if (done) done = co_await activity::each_held_ticket(call, user, end_resale);
  if (done) done = co_await activity::each_listing(call, user, withdraw_listing);
  if (done) done = co_await activity::leave_waiting_lists(call, user);
  if (!done) co_return tl::unexpected{done.error()};

  Account::Update close{user, Account::Change::close, account.state.password_hash};
  if (call.caller.is_operator) close.by_operator = true;
  auto closed = co_await task_of(call.market.accounts, &AccountService::ask, account.id, close,
                                 call.ask_options());
  if (!closed && std::holds_alternative<Rejection>(closed.error().why))
    co_return rejected_as(Rejection::not_owner);
  co_return closed;
}

}  // namespace usher

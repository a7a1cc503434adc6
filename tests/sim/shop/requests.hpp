// The calls that routes make to a service directly, in the form of use cases for Client::call.
#pragma once

#include <string>
#include <vector>

#include "actors/market/accounts/account_service.hpp"
#include "actors/market/core/money_rows.hpp"
#include "actors/market/domain/shows/show.hpp"
#include "actors/market/outbox/mail_outbox.hpp"
#include "actors/market/sales/checkout.hpp"
#include "actors/market/sales/payment_service.hpp"
#include "actors/market/tickets/ticket_service.hpp"

namespace usher::sim::shop::request {

Task<Seen<Account>> change_account(Invocation call, UserId user, Account::Command command);
Task<AccountRow> find_account(Invocation call, UserId user);
Task<PayoutAccount> onboard(Invocation call, std::string account);

Task<Seen<Show>> change_show(Invocation call, ShowId show, Show::Command command);
Task<Seen<Allocator>> allocate(Invocation call, ShowId show, Allocator::Command command);
Task<Offered> list_ticket(Invocation call, Money price, OnceKey key);

Task<Seen<Ticket>> read_ticket(Invocation call, TicketId ticket);
Task<Seen<Ticket>> change_ticket(Invocation call, TicketId ticket, Ticket::Command command);
Task<Seen<Ticket>> offer_resale(Invocation call, TicketId ticket, OrderId order, Money price,
                                bool by_payout);
Task<Seen<Ticket>> take_down(Invocation call, TicketId ticket);

Task<PlacedOrder> order(Invocation call, OrderRequest wanted, DurationMs hold_ms, OnceKey key);
Task<PlacedOrder> sell(Invocation call, OrderRequest wanted, AtCounter counter, OnceKey key);
Task<Seen<Order>> read_order(Invocation call, OrderId order);
Task<Seen<Order>> change_order(Invocation call, OrderId order, Order::Command command);
Task<Seen<Order>> webhook(Invocation call, std::string reference, SyncTopic topic,
                          std::optional<OrderId> order);
Task<Page<OrderRow>> all_orders(Invocation call);
Task<Page<OrderRow>> money_list(Invocation call, MoneyList list);

Task<Page<MailRow>> next_mails(Invocation call);
Task<Seen<Mail>> mark_sent(Invocation call, MailId mail);

}  // namespace usher::sim::shop::request

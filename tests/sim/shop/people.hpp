// What the simulated people do. Each function is a story that runs beside all the others.
#pragma once

#include "actors/market/ledger/reconciliation_report.hpp"
#include "actors/market/shows/seating/seat_plan.hpp"
#include "tests/sim/shop/shop.hpp"

namespace usher::sim::shop {

inline constexpr DurationMs shoppers_hold_ms = 2'500;

inline constexpr std::size_t seller_count = 3;
inline constexpr std::uint32_t seat_count = 24;

// ---- accounts.cpp
Story sign_up(Shop& shop, const Person& person);
Story sign_everybody_up(Shop& shop);
Story block_somebody(Shop& shop);  // until later, or until unblock()
Story unblock(Shop& shop, Person& person);
Story change_an_address(Shop& shop);
Story use_a_code_twice(Shop& shop);
Story open_first_operator_links(Shop& shop);
Story close_an_account(Shop& shop);

// ---- sellers.cpp
Story put_on_show(Shop& shop, bool is_seated);  // publishes and edits it, and may cancel it
Story list_ticket(Shop& shop);
Story take_ticket_down(Shop& shop);

// ---- season.cpp
// Sets `show.id`. The show has its seats when this ends, and is published if its seller is active.
Story open_season(Shop& shop, ShowFacts& show, Show::Create create, Show::StorePlanPiece plan);
Story manage_season(Shop& shop);
Story hold_seat(Shop& shop);
Story compare_season(Shop& shop);

// ---- hall.cpp
[[nodiscard]] SeatPlan hall();  // at first
Story redraw_hall(Shop& shop);
Story compare_hall(Shop& shop);

// ---- codes.cpp
Story make_codes(Shop& shop);
Story compare_code_uses(Shop& shop);

// ---- box_office.cpp
Story sell_at_box_office(Shop& shop);
Story refund_at_box_office(Shop& shop, Sale& sale);
Story move_seat(Shop& shop, Sale& sale);
Story compare_cash_report(Shop& shop);
Story expect_cash_report(Shop& shop, UserId seller, Cents in_till);
// After a restore.
Story look_up_moved_seats(Shop& shop);
Story repeat_cash_refunds(Shop& shop);

// ---- reservations.cpp
Story reserve_for_later(Shop& shop);
Story look_up_receipts(Shop& shop);  // after a restore

// ---- festival.cpp
void make_festival(Shop& shop, ShowFacts& show, Show::Details& details);
void add_festival_categories(const ShowFacts& show, std::vector<Show::Category>& all);
void add_to_festival_order(Dice& dice, OrderRequest& wanted);
Story come_on_two_days(Shop& shop, Sale& sale);
Story give_address(Shop& shop, Sale& sale);
Story compare_festival(Shop& shop);

// ---- invoices.cpp
struct Billed {
  Cents gross = 0;
  Cents tax = 0;
};
[[nodiscard]] Cents tax_in(Cents gross, Cents percent);
// Also checks their numbers.
Story add_documents(Shop& shop, UserId seller, std::map<OrderId, Billed>& billed);
Story enter_invoice_details_of(Shop& shop, UserId seller);
Story enter_invoice_details(Shop& shop);
Story issue_invoices(Shop& shop);
Story compare_invoices(Shop& shop);

// ---- audience.cpp
Story message_holders(Shop& shop);
void compare_messages(Shop& shop);
Story search_for_sales(Shop& shop);

// ---- team.cpp
Story invite_team(Shop& shop);
Story work_in_team(Shop& shop);
Story compare_team(Shop& shop);

// ---- buyers.cpp
Story go_shopping(Shop& shop);
Story use_waiting_list(Shop& shop);
// Enters a placed order into the books, and pays or abandons it.
Story check_out(Shop& shop, OrderId id, std::string code = {});
Sale& enter_order(Shop& shop, const OrderId& id, const Order::State& order, const std::string& code,
                  bool is_at_counter);
void complete(Shop& shop, Sale& sale, std::optional<PaymentId> payment);
[[nodiscard]] ShowFacts& any_show(Shop& shop);
[[nodiscard]] OrderRequest any_order(Dice& dice, const ShowFacts& show);
Story pay(Shop& shop, Sale& sale);  // one attempt, until its outcome is definite
Story cancel(Shop& shop, Sale& sale);

// ---- back_office.cpp
Story send_mail(Shop& shop);
Story deliver_webhook(Shop& shop);
Story pay_payees(Shop& shop);
Story instruct_about_show(Shop& shop);

// ---- recovery.cpp: what the manual tells the operator to do after a restore
Story repeat_cancellations(Shop& shop);
Story lift_restored_blocks(Shop& shop);
Story undo_restored_scans(Shop& shop);
// Lets time pass until the run has ended.
ReconciliationStatus reconcile_restored_shop(Shop& shop);

// ---- episodes.cpp
// Does one thing with a sale, or races two, and then compares its tickets with the books. A first
// sale and its resales have one episode at a time, so that the judge knows the order of events.
Story play_episode(Shop& shop);
using Episode = Story (*)(Shop&, Sale&);
Story play(Shop& shop, Sale& sale, Episode episode);
// Starts it with every first sale that allows a resale. None of them may be busy.
void play_with_all(Shop& shop, Episode episode);

// ---- refunds.cpp
Story refund_tickets(Shop& shop, Sale& sale);
Story refund_ticket_in_part(Shop& shop, Sale& sale);
Story return_ticket(Shop& shop, Sale& sale);
Story refund_amount(Shop& shop, Sale& sale);
Story relist_ticket(Shop& shop, Sale& sale);
Story void_tickets(Shop& shop, Sale& sale);
Story refund_at_the_door(Shop& shop, Sale& sale);
Story press_for_debt(Shop& shop, Sale& sale);
Story resume_refunds(Shop& shop, Sale& sale);  // that the shop cannot send by itself
Story release_early(Shop& shop, Sale& sale);
Story pay_debt_by_hand(Shop& shop, Sale& sale);
[[nodiscard]] RefundRequest refund_request(Shop& shop, const Sale& sale,
                                           std::vector<TicketId> tickets);
// Of a line that the request names.
[[nodiscard]] Cents kept_by(const RefundRequest& request, const Sale& sale, const Line& line);
// Sets `is_granted`, and leaves the books to the caller.
Story ask_for_refund(Shop& shop, Sale& sale, RefundRequest request, bool& is_granted);

// ---- disputes.cpp
Story open_dispute(Shop& shop, Sale& sale);
Story decide_dispute(Shop& shop, Sale& sale);  // or the appeal against a lost one
Story refund_in_dashboard(Shop& shop, Sale& sale);
Story tell_shop(Shop& shop, Sale& sale, SyncTopic topic);
[[nodiscard]] const Dispute* latest_dispute(const Shop& shop, const Sale& sale);

// ---- holders.cpp and resales.cpp
Story come_to_the_door(Shop& shop, Sale& sale);
Story give_by_link(Shop& shop, Sale& sale);
Story give_all_away(Shop& shop, Sale& sale);
Story transfer_ticket(Shop& shop, Sale& sale);
Story scan(Shop& shop, Seat& seat, CodeId code);
Story take_scan_back(Shop& shop, const Seat& seat);  // leaves the books to the caller
Story resell(Shop& shop, Sale& sale);
Story leave_offer(Shop& shop, Sale& sale);
[[nodiscard]] Line& any_line(Shop& shop, Sale& sale);

// ---- guests.cpp
Story shop_as_guest(Shop& shop);
Story add_to_account(Shop& shop, Sale& sale);

}  // namespace usher::sim::shop

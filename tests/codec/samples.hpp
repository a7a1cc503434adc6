// One example of every event and state that is ever written, for the golden files. The examples and
// their golden files are written once and then never changed. No two fields of a state have the
// same value: one that is written in the place of another does not go unnoticed.
#pragma once

#include <string>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

#include "actors/market/audience/contacts.hpp"
#include "actors/market/core/codec.hpp"
#include "actors/market/domain/accounts/account.hpp"
#include "actors/market/domain/ledger/seller.hpp"
#include "actors/market/domain/ledger/treasury.hpp"
#include "actors/market/domain/sales/order.hpp"
#include "actors/market/domain/tickets/ticket.hpp"

namespace usher::test {

template <class A>
using Samples = std::vector<std::pair<std::string, typename A::Event>>;  // by golden file's name

inline const TicketId sample_ticket = *TicketId::parse("65a1b2c3beef000000000001");
inline const OrderId sample_order = *OrderId::parse("65a1b2c4beef0000000000a2");
inline const PaymentId sample_payment = *PaymentId::parse("65a1b2c5beeffffffffffff3");
inline const UserId sample_seller{"65a1b2c30000000000000001"};
inline const UserId sample_buyer{"b"};
inline const Ticket::Listing sample_listing{sample_seller, "Fête №1", Money{1'999}};
inline constexpr TimeMs sample_time = 1'705'096'900'123;
inline constexpr TimeMs sample_deadline = sample_time + 900'000;
inline const PaymentTerms sample_terms{PaymentMode::live, true, 600'000, "acct_1", Money{99}};
inline const Intent sample_intent{Intent::Phase::challenged, "pi_1", "secret",
                                  sample_deadline,           "No.",  "card_declined"};
inline const Refund sample_refund{*RefundId::parse("65a1b2c6beef0000000000b4"),
                                  Refund::Origin::shop_operator,
                                  Refund::Status::failed,
                                  Money{1'500},
                                  {sample_ticket},
                                  true,
                                  false,
                                  "re_1",
                                  "lost card",
                                  sample_time};
inline const Dispute sample_dispute{"dp_1", Dispute::Status::lost, Money{499}, "fraud",
                                    sample_time};
inline const TicketReturn sample_return{sample_ticket, true, sample_deadline};
inline const TicketResale sample_sold_on{sample_ticket, sample_order, Money{8}, true, sample_time};
inline const Books sample_books{sample_seller,
                                PayoutHold{1'000, sample_deadline, true},
                                Money{3},
                                {{sample_ticket, Money{4}}},
                                ResaleStanding{Money{5}, true, false},
                                sample_time,
                                false,
                                true,
                                6,
                                sample_deadline};
inline const Entry sample_entry{
    sample_time,
    PaymentMode::test,
    sample_seller,
    EntrySource{sample_payment, sample_ticket, true, false, true, false, sample_deadline, -2},
    {{LedgerAccount::charges, Money{7}}, {LedgerAccount::held, Money{-7}}}};
inline const PayoutId sample_step = *PayoutId::parse("65a1b2c7beef0000000000c5");
inline const Transfer sample_transfer{"tr_1",   sample_step, PaymentMode::live,
                                      Money{9}, Money{2},    sample_time};
inline const PayeeDebt sample_debt{sample_order, sample_payment, Money{8}, Money{1}, true};
inline const PayoutStep sample_reversal{sample_step,       PayoutStep::Kind::reversal,
                                        PaymentMode::live, Money{6},
                                        {sample_debt},     sample_transfer,
                                        Money{1}};
inline const Treasury::DayCosts sample_costs{PaymentMode::live, sample_time, Money{30}};
inline const OrderedShow sample_seats{*ShowId::parse("65a1b2c3beef000000000000"),
                                      sample_seller,
                                      {{sample_ticket, Money{9}, "Child", "Stalls", "A", "7", 300}},
                                      6,
                                      true};
inline const SeatMove sample_move{
    sample_ticket, {sample_ticket, Money{1'070}, "Stalls", "Left", "A", "1", 9}, sample_buyer};
inline const Contact sample_contact{"Zoë", "Bonn", "DE2", "zoe@example.com"};
inline const Answers sample_answers{
    {{"q1", 1, "Zoë"}}, {{"q1", Question::Kind::name, "Name", true, true}}, sample_time, 7};
inline const Basket sample_basket{sample_seller,
                                  {{BasketPart::Kind::order, sample_order, {1'000}, sample_buyer},
                                   {BasketPart::Kind::tickets,
                                    sample_order,
                                    {300},
                                    {},
                                    SurrenderedTickets{sample_order,
                                                       sample_buyer,
                                                       sample_time,
                                                       {sample_ticket},
                                                       Surrender::season_return,
                                                       true,
                                                       false},
                                    2}},
                                  PaymentMode::test,
                                  true,
                                  {sample_order, Tender::terminal, sample_time, 3, true},
                                  4};
inline const Document sample_document{
    sample_order, 1, {{1, "Fête", {-1'070}, {{1}, {2}, {-70}}}}, 7'000};
inline const PayoutAccount sample_payout{PaymentMode::test, "acct_1", true};

inline Samples<Ticket> samples(const Ticket*) {
  return {
      {"ticket_created", Ticket::Created{sample_listing, sample_time}},
      {"ticket_edited", Ticket::Edited{{sample_seller, "", Money{9'007'199'254'740'992}}}},
      {"ticket_reserved",
       Ticket::Reserved{sample_listing, sample_order, sample_buyer, sample_time, sample_deadline}},
      {"ticket_released", Ticket::Released{sample_listing, sample_order, sample_deadline}},
      {"ticket_sold", Ticket::Sold{sample_listing, sample_order, sample_time}},
      {"ticket_seat_held",
       Ticket::SeatHeld{sample_listing, {1, 2, "S", "A", "3"}, sample_order, sample_buyer, 4, 5}},
      {"ticket_resale_reserved",
       Ticket::ResaleReserved{sample_listing, sample_order, sample_buyer, 1, 2, {"r"}, true}},
      {"ticket_amended", Ticket::Amended{sample_listing, sample_order, Ticket::TakenDown{}}},
  };
}

inline Samples<Order> samples(const Order*) {
  return {
      {"order_placed", Order::Placed{{sample_ticket, "Fête №1", Money{1'999}, 300},
                                     sample_buyer,
                                     sample_time,
                                     sample_deadline}},
      {"order_payment_started",
       Order::PaymentStarted{sample_buyer, sample_payment, "tok_visa", sample_time, sample_terms}},
      {"order_payment_declined",
       Order::PaymentDeclined{sample_buyer, sample_payment, "Your card was declined.",
                              "card_declined"}},
      {"order_paid", Order::Paid{sample_buyer, sample_payment, "ch_1", sample_time}},
      {"order_cancelled",
       Order::Cancelled{sample_buyer, sample_ticket, Order::Reason::expired, sample_deadline}},
      {"order_refund_due", Order::RefundDue{sample_buyer, sample_payment, "ch_1", sample_time}},
      {"order_refunded", Order::Refunded{sample_buyer, sample_payment}},
      {"order_refund_refused",
       Order::RefundRefused{sample_buyer, sample_payment, "The charge is disputed.", sample_time}},
      {"order_operator_settled",
       Order::OperatorSettled{sample_buyer, sample_payment, Order::Verdict::not_charged,
                              "Not in the gateway's books: Zoë", sample_time}},
      {"order_intent_changed", Order::IntentChanged{sample_buyer, sample_payment, sample_intent}},
      {"order_refund_changed", Order::RefundChanged{sample_buyer, sample_payment, sample_refund}},
      {"order_dispute_changed",
       Order::DisputeChanged{sample_buyer, sample_payment, sample_dispute}},
      {"order_transfer_reversed", Order::TransferReversed{sample_buyer, sample_payment, Money{7}}},
      {"order_ticket_returned", Order::TicketReturned{sample_buyer, sample_return}},
      {"order_recheck_scheduled",
       Order::RecheckScheduled{sample_buyer, sample_payment, sample_time}},
      {"order_ticket_resold", Order::TicketResold{sample_buyer, sample_sold_on}},
      {"order_called_off", Order::CalledOff{sample_buyer}},
      {"order_deadline_moved", Order::DeadlineMoved{sample_buyer, sample_deadline}},
      {"order_show_changed", Order::ShowChanged{sample_buyer, sample_time, {"c"}}},
      {"order_books_changed", Order::BooksChanged{sample_buyer, sample_payment, sample_books}},
      {"order_payment_adopted", Order::PaymentAdopted{sample_buyer, sample_payment, sample_terms,
                                                      sample_books, "pi_1", sample_time}},
      {"order_seats_moved", Order::SeatsMoved{sample_buyer, {sample_move}}},
      {"order_message_sent", Order::MessageSent{sample_buyer, {2, {"c"}}}},
      {"order_contact_set", Order::ContactSet{sample_buyer, sample_seller, sample_contact}},
      {"order_contact_erased", Order::ContactErased{sample_buyer}},
      {"order_document_issued", Order::DocumentIssued{sample_buyer, sample_document}},
      {"order_guest_set", Order::GuestSet{sample_buyer, {"de", {"network-1"}, sample_time}}},
      {"order_assigned", Order::Assigned{sample_buyer}},
      {"order_terms_accepted",
       Order::TermsAccepted{sample_buyer, {ShopFileId::mint(1'000, 2, 3), sample_time}}},
      {"order_receipt_unapplied",
       Order::ReceiptUnapplied{sample_buyer,
                               sample_payment,
                               PaymentMode::test,
                               {.payee = sample_seller,
                                .counter = CounterSale{Tender::transfer, sample_seller},
                                .unapplied = Money{500}},
                               sample_time}},
      {"order_buyer_reminded", Order::BuyerReminded{sample_buyer}},
      {"order_answers_set", Order::AnswersSet{sample_buyer, sample_answers}},
      {"order_new_invoice_requested", Order::NewInvoiceRequested{sample_buyer}},
  };
}

inline Samples<Account> samples(const Account*) {
  return {
      {"account_signed_up", Account::SignedUp{sample_seller, "Zoë@example.com",
                                              "scrypt$16384$8$1$c2FsdA$aGFzaA", sample_time}},
      {"account_signed_out", Account::SignedOut{sample_seller, 300, sample_time}},
      {"account_updated", Account::Updated{Account::Change::set_password, "new", sample_time}},
      {"account_details_set", Account::DetailsSet{"zoë@example.com", "Zoë@example.com", "hash"}},
      {"account_details_erased", Account::DetailsErased{sample_time}},
      {"account_closing_finished", Account::ClosingFinished{sample_time}},
      {"account_language_set", Account::LanguageSet{"de"}},
      {"account_alias_added", Account::AliasAdded{sample_buyer}},
      {"account_proved", Account::Proved{sample_time}},
      {"account_second_factor_changed",
       Account::SecondFactorChanged{SecondFactor{"sealed", {"digest"}, 7, 2, sample_time}}}};
}

inline Samples<Seller> samples(const Seller*) {
  return {{"seller_account_recorded", Seller::AccountRecorded{sample_payout}},
          {"seller_step_started", Seller::StepStarted{sample_reversal}},
          {"seller_transfer_changed", Seller::TransferChanged{sample_transfer, sample_entry}},
          {"seller_step_finished", Seller::StepFinished{"balance_insufficient", sample_time}}};
}

inline Samples<Treasury> samples(const Treasury*) {
  return {{"treasury_restore_changed", Treasury::RestoreChanged{sample_time}},
          {"treasury_costs_changed", Treasury::CostsChanged{sample_costs, sample_entry}},
          {"treasury_venue_set", Treasury::VenueSet{true}}};
}

inline Samples<RequestKey> samples(const RequestKey*) {
  return {{"request_key_claimed",
           RequestKey::Claimed{{0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 255},
                               sample_ticket.bytes(),
                               sample_time}}};
}

// What a sample reads as in the golden file of an older schema: without what came later.
inline constexpr auto as_of_schema = []<class T>(T sample, std::uint16_t schema) {
  if constexpr (std::is_same_v<T, Order::Event>)
    if (auto* declined = std::get_if<Order::PaymentDeclined>(&sample); declined && schema < 2)
      declined->code.clear();
  if constexpr (std::is_same_v<T, Order::State>)
    if (schema < 2)
      for (auto& payment : sample.payments) payment.code.clear();
  if constexpr (std::is_same_v<T, Order::Event>)
    if (auto* started = std::get_if<Order::PaymentStarted>(&sample); started && schema < 2)
      started->terms = {};
  if constexpr (std::is_same_v<T, Order::Command>)
    if (auto* start = std::get_if<Order::StartPayment>(&sample); start && schema < 2)
      start->terms = {};
  if constexpr (std::is_same_v<T, Order::State>)
    if (schema < 3) {
      sample.returns.clear();
      for (auto& p : sample.payments) p = {p.id, p.status, p.token, p.detail, p.at, p.code};
    }
  if constexpr (std::is_same_v<T, Account::State>)
    if (schema < 3)
      sample = {sample.user, sample.email, sample.password_hash, sample.created_at,
                schema < 2 ? 0 : sample.session_version};
  return sample;
};

// ---- states

template <class A>
using StateSamples = std::vector<std::pair<std::string, typename A::State>>;

inline StateSamples<Ticket> state_samples(const Ticket*) {
  return {
      {"ticket_for_sale", {sample_listing, sample_time, std::nullopt}},
      {"ticket_held", {sample_listing, sample_time, Ticket::Hold{sample_order, sample_deadline}}},
      {"ticket_sold", {sample_listing, sample_time, Ticket::Hold{sample_order, 3, true}}}};
}

inline StateSamples<Order> state_samples(const Order*) {
  using Status = Order::PaymentStatus;
  const auto payment = [](std::uint64_t number, Status status) {
    return Order::Payment{PaymentId::mint(1'700'000'000'000'000, 0xBEEF, number),
                          status,
                          "tok_" + std::to_string(number),
                          "detail_" + std::to_string(number),
                          sample_time + static_cast<TimeMs>(number),
                          "code_" + std::to_string(number)};
  };
  const Order::Bought bought{sample_ticket, "Fête №1", Money{1'999}, 300};
  Order::State placed{bought, sample_buyer, Order::Status::created, sample_time, sample_deadline, 0,
                      {}};
  Order::State waiting = placed;
  waiting.status = Order::Status::awaiting_payment;
  waiting.payments = {payment(1, Status::declined), payment(2, Status::started)};
  Order::State ended = placed;
  ended.status = Order::Status::complete;
  ended.ended_at = sample_time + 77;
  ended.payments = {payment(1, Status::declined), payment(2, Status::refund_due),
                    payment(3, Status::refunded), payment(4, Status::captured)};
  Order::Payment& kept = ended.payments.back();
  kept.terms = sample_terms;
  kept.intent = sample_intent;
  kept.refunds = {sample_refund};
  kept.disputes = {sample_dispute};
  kept.reversed = Money{7};
  kept.recheck_at = sample_time + 88;
  ended.returns = {sample_return};
  return {{"order_placed", placed}, {"order_awaiting_payment", waiting}, {"order_complete", ended}};
}

inline StateSamples<Account> state_samples(const Account*) {
  return {{"account",
           {sample_seller,
            "Zoë@example.com",
            "scrypt$16384$8$1$c2FsdA$aGFzaA",
            sample_time,
            300,
            true,
            false,
            false,
            true,
            {1, 2},
            {3}}}};
}

inline StateSamples<Seller> state_samples(const Seller*) {
  return {{"seller", Seller::State{{sample_payout}}}};
}

inline StateSamples<Treasury> state_samples(const Treasury*) {
  return {{"treasury", Treasury::State{sample_time, {sample_costs}}}};
}

inline StateSamples<RequestKey> state_samples(const RequestKey*) {
  return {{"request_key",
           {{0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 255}, sample_ticket.bytes()}}};
}

// ---- commands

template <class A>
using CommandSamples = std::vector<std::pair<std::string, typename A::Command>>;

inline CommandSamples<Ticket> command_samples(const Ticket*) {
  return {
      {"ticket_create", Ticket::Create{sample_listing}},
      {"ticket_edit", Ticket::Edit{sample_seller, "Fête №2", Money{2'000}}},
      {"ticket_reserve", Ticket::Reserve{sample_order, sample_buyer, 900'000}},
      {"ticket_release", Ticket::Release{sample_order, sample_time}},
      {"ticket_relist", Ticket::Relist{sample_order, sample_time}},
      {"ticket_void", Ticket::Void{sample_order, sample_time}},
      {"ticket_call_off", Ticket::CallOff{}},
      {"ticket_hold_seat",
       Ticket::HoldSeat{
           {sample_seller, "T", Money{1}, ShowId{}}, {2, 3}, sample_order, sample_buyer, 4}},
      {"ticket_check_in",
       Ticket::CheckIn{{sample_seller, ShowId{}}, CodeId::mint(0, 1, 2), {{}, 3, "Gate"}}},
      {"ticket_undo_check_in", Ticket::UndoCheckIn{{sample_seller}, ScanId{}}},
      {"ticket_reissue", Ticket::Reissue{{sample_buyer, sample_order}, {"c"}, {}}},
      {"ticket_offer_resale", Ticket::OfferResale{{sample_buyer}, Money{1}, true, 110}},
      {"ticket_end_resale", Ticket::EndResale{sample_buyer}},
      {"ticket_cap_resale", Ticket::CapResale{sample_seller, Money{1}}},
      {"ticket_withdraw", Ticket::Withdraw{sample_seller}},
      {"ticket_take_down", Ticket::TakeDown{}},
      {"ticket_remind", Ticket::Remind{}},
      {"ticket_reserve_resale", Ticket::ReserveResale{sample_order, sample_buyer, sample_deadline}},
      {"ticket_withdraw_resale", Ticket::WithdrawResale{sample_buyer}},
      {"ticket_suspend", Ticket::Suspend{}},
      {"ticket_follow_show", Ticket::FollowShow{"Fête", sample_time, 110, true, false}},
      {"ticket_restrict", Ticket::Restrict{Ticket::Restriction::dispute}},
      {"ticket_offer_gift", Ticket::OfferGift{{sample_buyer}, GiftId::mint(1'000, 2, 3)}},
      {"ticket_accept_gift",
       Ticket::AcceptGift{GiftId::mint(1'000, 2, 3), sample_buyer, CodeId::mint(4'000, 5, 6)}},
      {"ticket_assign", Ticket::Assign{sample_buyer}},
      {"ticket_reinstate", Ticket::Reinstate{sample_buyer, sample_time, sample_deadline}},
      {"ticket_undo_resale", Ticket::UndoResale{sample_buyer, true, Ticket::Restriction::refund}},
      {"ticket_sell", Ticket::Sell{sample_order, sample_time}}};
}

inline CommandSamples<Order> command_samples(const Order*) {
  const auto observe = [](GatewayEndpoint endpoint, GatewayReport report) {
    return Order::Observe{sample_payment, endpoint, std::move(report), sample_refund.id};
  };
  return {
      {"order_start_payment",
       Order::StartPayment{sample_payment, sample_buyer, "tok_visa", sample_terms}},
      {"order_settle_payment_captured",
       Order::SettlePayment{sample_payment, Order::Captured{"ch_1"}}},
      {"order_settle_payment_refused",
       Order::SettlePayment{sample_payment,
                            Order::Refused{"Your card was declined.", "card_declined"}}},
      {"order_settle_refund", Order::SettleRefund{sample_payment, "The charge is disputed."}},
      {"order_settle_by_operator",
       Order::SettleByOperator{sample_payment, Order::Verdict::captured, "ch_1", "by hand"}},
      {"order_let_go", Order::LetGo{sample_payment, true}},
      {"order_cancel", Order::Cancel{sample_buyer}},
      {"order_remind", Order::Remind{ReminderName::tell_ticket}},
      {"order_observe_intent",
       observe(GatewayEndpoint::confirm_intent,
               IntentReport{"pi_1", IntentReport::Status::declined, Money{7}, "secret", "ch_1",
                            "No.", "card_declined"})},
      {"order_observe_refunds",
       observe(
           GatewayEndpoint::list_refunds,
           RefundsReport{{{"re_1", sample_refund.id, Refund::Status::failed, Money{7}, "No."}}})},
      {"order_observe_disputes",
       observe(GatewayEndpoint::list_disputes, DisputesReport{{sample_dispute}})},
      {"order_observe_reversal",
       observe(GatewayEndpoint::reverse_transfer, ReversalReport{Money{7}})},
      {"order_observe_refusal",
       observe(GatewayEndpoint::create_refund, RefusalReport{"No.", "code"})},
      {"order_request_refund",
       Order::RequestRefund{sample_refund.id, true, {sample_ticket}, false}},
      {"order_charge_not_found", Order::ChargeNotFound{sample_payment, 3'600'000}},
      {"order_place",
       Order::Place{{sample_ticket, "Fête", Money{9}, 3}, sample_buyer, sample_time, sample_seats}},
      {"order_note_resale", sample_sold_on},
      {"order_call_off", Order::CallOff{}},
      {"order_end_hold", Order::EndHold{true}},
      {"order_limit_deadline", Order::LimitDeadline{sample_deadline}},
      {"order_tell_of_change", Order::TellOfChange{sample_time, {"c"}}},
      {"order_open_books", Order::OpenBooks{sample_seller, true}},
      {"order_note_cover", Order::NoteCover{{sample_ticket, Money{4}}}},
      {"order_note_standing", Order::NoteStanding{{Money{5}, true, false}}},
      {"order_reinstate", Order::Reinstate{sample_ticket}},
      {"order_note_handback", Order::NoteHandback{sample_ticket, sample_buyer}},
      {"order_note_holder", Order::NoteHolder{sample_buyer, true}},
      {"order_undo_resale", Order::UndoResale{sample_ticket}},
      {"order_follow_show_end", Order::FollowShowEnd{sample_time}},
      {"order_finish_clearing", Order::FinishClearing{}},
      {"order_offset", Order::Offset{sample_payment, Money{8}, Money{1}, true}},
      {"order_instruct", Order::Instruct{Order::Instruction::release}},
      {"order_adopt_payment",
       Order::AdoptPayment{sample_payment, sample_terms, sample_books, "pi_1", "ch_1"}},
      {"order_move_seats", Order::MoveSeats{{sample_move}}},
      {"order_send_message", Order::SendMessage{{2, {"c"}}}},
      {"order_set_contact", Order::SetContact{sample_contact}},
      {"order_note_document", Order::NoteDocument{sample_document}},
      {"order_set_guest", Order::SetGuest{{"de", {"network-1"}, sample_time}}},
      {"order_assign", Order::Assign{sample_buyer}},
      {"order_accept_terms", Order::AcceptTerms{sample_buyer, ShopFileId::mint(1'000, 2, 3)}},
      {"order_record_receipt",
       Order::RecordReceipt{
           sample_payment, {Tender::transfer, sample_seller}, {500}, PaymentMode::test}},
      {"order_record_payback", Order::RecordPayback{sample_refund.id, sample_seller}},
      {"order_leave_challenge", Order::LeaveChallenge{{"bob"}, PaymentId::mint(1'000, 2, 3)}},
      {"order_move_deadline", Order::MoveDeadline{sample_deadline}},
      {"order_set_answers", Order::SetAnswers{sample_answers}},
      {"order_open", Order::Open{sample_order,
                                 sample_buyer,
                                 "Season",
                                 {700},
                                 sample_deadline,
                                 sample_basket,
                                 GiftCard{sample_seller, "ABCD-EFGH-JKMN-PQRS", true},
                                 sample_contact}},
      {"order_contribute",
       Order::Contribute{{sample_order, {300}, {sample_ticket}, {20}, sample_time, true, {100}}}},
      {"order_conclude", Order::Conclude{sample_order, true}},
      {"order_note_return", Order::NoteReturn{{sample_order, {300}}}},
      {"order_confirm_return", Order::ConfirmReturn{{sample_order, {200}}}},
      {"order_drop_night", Order::DropNight{}},
  };
}

inline CommandSamples<Account> command_samples(const Account*) {
  return {
      {"account_sign_up",
       Account::SignUp{sample_seller, "Zoë@example.com", "scrypt$16384$8$1$c2FsdA$aGFzaA"}},
      {"account_sign_out", Account::SignOut{sample_seller, 300}},
      {"account_update",
       Account::Update{sample_seller, Account::Change::set_password, "old", "new"}},
      {"account_finish_closing", Account::FinishClosing{true}},
      {"account_set_language", Account::SetLanguage{"de"}},
      {"account_add_alias", Account::AddAlias{sample_buyer}},
      {"account_change_address", Account::ChangeAddress{sample_buyer, "a@b.c", "A@b.c", "hash"}},
      {"account_prove", Account::Prove{3, true}},
      {"account_set_second_factor",
       Account::SetSecondFactor{3, SecondFactor{"sealed", {"digest"}, 7}}},
      {"account_count_attempt", Account::CountAttempt{}},
      {"account_use_code", Account::UseCode{7, "digest"}},
      {"account_remind", Account::Remind{}}};
}

inline CommandSamples<Seller> command_samples(const Seller*) {
  return {
      {"seller_record_account", Seller::RecordAccount{sample_payout}},
      {"seller_start_step",
       Seller::StartStep{sample_step,
                         {PaymentMode::test, Money{9}, Money{2}, {sample_debt}, true, 10, false}}},
      {"seller_record_transfers", Seller::RecordTransfers{sample_seller, {sample_transfer}}},
      {"seller_finish_step", Seller::FinishStep{sample_step, "No."}}};
}

inline CommandSamples<Treasury> command_samples(const Treasury*) {
  return {{"treasury_open", Treasury::Open{2'000, 1'000}},
          {"treasury_finish_restore", Treasury::FinishRestore{}},
          {"treasury_record_costs", Treasury::RecordCosts{sample_costs}},
          {"treasury_set_venue", Treasury::SetVenue{true}}};
}

inline CommandSamples<RequestKey> command_samples(const RequestKey*) {
  return {{"request_key_claim",
           RequestKey::Claim{{0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 255},
                             sample_ticket.bytes()}}};
}

}  // namespace usher::test

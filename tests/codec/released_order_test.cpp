// The order of members, events and commands is part of the stored and wire formats. Golden samples
// are initialized by position and cannot notice two swapped members of one type, so this file
// records the order by name. Like a golden file, it is only ever appended to.
#include <doctest/doctest.h>

#include <initializer_list>

#include "actors/market/core/codec.hpp"
#include "actors/market/domain/accounts/account.hpp"
#include "actors/market/domain/accounts/audit_entry.hpp"
#include "actors/market/domain/admission/door_staff.hpp"
#include "actors/market/domain/admission/ticket_keys.hpp"
#include "actors/market/domain/events/service_token.hpp"
#include "actors/market/domain/ledger/seller.hpp"
#include "actors/market/domain/outbox/mail.hpp"
#include "actors/market/domain/shows/show.hpp"
#include "actors/market/domain/shows/waiting_room.hpp"
#include "actors/market/events/delivery/delivery.hpp"
#include "actors/market/shows/allocation/allocator.hpp"
#include "actors/market/tickets/question_codec.hpp"
#include "actors/runtime/codec/members.hpp"

namespace released_order_test {

using namespace usher;

struct Member {
  template <class T>
  Member(const T& member) : address(&member), is_added(is_added_field<T>) {}
  const void* address;
  bool is_added;
};
using Members = std::initializer_list<Member>;

// Only added fields may follow the released members.
bool keeps_order(Members declared, Members released) {
  const Member* next = released.begin();
  for (const Member& member : declared)
    if (next == released.end() ? !member.is_added : member.address != next++->address) return false;
  return next == released.end();
}

struct CheckOrder {
  std::string_view name;
  Members released;
  void check(Members declared) const { CHECK_MESSAGE(keeps_order(declared, released), name); }
  void operator()(const auto&... members) const { check({members...}); }
};

#define RELEASED_ORDER(Type, ...) \
  [](const Type& x) { visit_members(x, CheckOrder{#Type, {__VA_ARGS__}}); }({})

TEST_CASE("a swapped, removed or new mandatory member breaks the released order") {
  const int a = 0, b = 0;
  const AddedField<int> added;
  CHECK(keeps_order({a, b, added}, {a, b}));
  CHECK_FALSE(keeps_order({b, a}, {a, b}));
  CHECK_FALSE(keeps_order({a}, {a, b}));
  CHECK_FALSE(keeps_order({a, b}, {a}));
  CHECK_FALSE(keeps_order({a, added, b}, {a, b}));
}

TEST_CASE("stored and sent structs keep the released order of their members") {
  RELEASED_ORDER(Account::SignedUp, x.user, x.email, x.password_hash, x.at);
  RELEASED_ORDER(Account::SignedOut, x.user, x.session_version, x.at);
  RELEASED_ORDER(Account::State, x.user, x.email, x.password_hash, x.created_at, x.session_version,
                 x.confirmed, x.blocked, x.closed, x.was_closed, x.confirmations_requested,
                 x.resets_requested);
  RELEASED_ORDER(Account::Updated, x.change, x.new_hash, x.at);
  RELEASED_ORDER(Account::SignUp, x.user, x.email, x.password_hash);
  RELEASED_ORDER(Account::SignOut, x.user, x.session_version);
  RELEASED_ORDER(Account::Update, x.user, x.change, x.checked_hash, x.new_hash);
  RELEASED_ORDER(MailRequest, x.kind, x.to, x.about, x.title, x.amount, x.quantity, x.until);
  RELEASED_ORDER(Mail::Defer, x.error);
  RELEASED_ORDER(Mail::Finish, x.outcome);
  RELEASED_ORDER(Mail::Queued, x.request, x.at);
  RELEASED_ORDER(Mail::Deferred, x.error, x.due);
  RELEASED_ORDER(Mail::Finished, x.outcome);
  RELEASED_ORDER(Mail::State, x.request, x.queued_at, x.due, x.attempts, x.error, x.outcome);
  RELEASED_ORDER(AuditEntry::State, x.action, x.target, x.reason, x.client, x.at);
  RELEASED_ORDER(AuditEntry::Record, x.entry);
  RELEASED_ORDER(AuditEntry::Recorded, x.entry);
  RELEASED_ORDER(WaitingRoom::Rules, x.shoppers_max, x.per_second, x.grace_ms, x.admission_ms,
                 x.created_at, x.opens_at, x.is_selling);
  RELEASED_ORDER(WaitingRoom::Place, x.stage, x.arrival, x.until);
  RELEASED_ORDER(WaitingRoom::Visit, x.action, x.visitor, x.claimed, x.rules);
  RELEASED_ORDER(WaitingRoom::State, x.place, x.position, x.wait_ms, x.poll_ms, x.waiting,
                 x.shopping);
  RELEASED_ORDER(SigningKey, x.seed, x.public_key, x.signs_from, x.revoked);
  RELEASED_ORDER(StaffLink, x.id, x.label, x.staff, x.digest, x.created_at);
  RELEASED_ORDER(TicketKeys::Add, x.key, x.only_as_first, x.only_after_plain);
  RELEASED_ORDER(TicketKeys::Revoke, x.number);
  RELEASED_ORDER(TicketKeys::Added, x.key);
  RELEASED_ORDER(TicketKeys::Revoked, x.number);
  RELEASED_ORDER(TicketKeys::State, x.keys);
  RELEASED_ORDER(DoorStaff::Grant, x.link);
  RELEASED_ORDER(DoorStaff::Revoke, x.link);
  RELEASED_ORDER(DoorStaff::Granted, x.link);
  RELEASED_ORDER(DoorStaff::Revoked, x.link);
  RELEASED_ORDER(DoorStaff::State, x.links);
  RELEASED_ORDER(UserId, x.text);
  RELEASED_ORDER(Money, x.minor);
  RELEASED_ORDER(Ticket::Reserve, x.order, x.buyer, x.hold_ms);
  RELEASED_ORDER(LeaseId, x.generation, x.incarnation, x.shard, x.place, x.delivery, x.serial);
  RELEASED_ORDER(Delivery::Next, x.limit, x.wait_ms, x.members_max, x.given, x.stream_opened_at);
  RELEASED_ORDER(Delivery::Acknowledge, x.leases);
  RELEASED_ORDER(Delivery::Refuse, x.leases, x.pause_ms);
  RELEASED_ORDER(Delivery::Extend, x.leases, x.lease_ms_max);
  RELEASED_ORDER(Delivery::TakeBack, x.leases);
  RELEASED_ORDER(Delivery::SendAgain, x.shard, x.place);
  RELEASED_ORDER(Delivery::Attempts);
  RELEASED_ORDER(Delivery::Look);
  RELEASED_ORDER(Delivery::Stay);
  RELEASED_ORDER(LoggedEvent, x.shard, x.place, x.record);
  RELEASED_ORDER(Lease, x.id, x.event, x.wait_ms);
  RELEASED_ORDER(Delivery::Attempt, x.at, x.took_ms, x.shard, x.place, x.delivery, x.status);
  RELEASED_ORDER(Delivery::State, x.leases, x.ack_wait_ms, x.refused, x.attempts, x.attempt_errors);
  RELEASED_ORDER(ServiceToken::Grant, x.service, x.scopes, x.subjects, x.expires_at);
  RELEASED_ORDER(ServiceToken::Issued, x.grant, x.at);
  RELEASED_ORDER(ServiceToken::Revoked, x.at);
  RELEASED_ORDER(ServiceToken::State, x.grant, x.issued_at, x.is_revoked);
  RELEASED_ORDER(ServiceToken::Issue, x.grant);
  RELEASED_ORDER(ServiceToken::Revoke);
  RELEASED_ORDER(Subscription::Definition, x.subjects, x.ack_wait_ms, x.in_flight_max,
                 x.deliveries_max, x.waits_behind_letters, x.url);
  RELEASED_ORDER(Subscription::Start, x.from, x.places);
  RELEASED_ORDER(Subscription::Letter, x.shard, x.place, x.deliveries, x.at);
  RELEASED_ORDER(Subscription::Former, x.subjects, x.until);
  RELEASED_ORDER(Subscription::Made, x.definition, x.start, x.at);
  RELEASED_ORDER(Subscription::Changed, x.definition, x.end);
  RELEASED_ORDER(Subscription::Deleted, x.at);
  RELEASED_ORDER(Subscription::Replayed, x.start, x.at);
  RELEASED_ORDER(Subscription::Buried, x.letter);
  RELEASED_ORDER(Subscription::Settled, x.shard, x.place);
  RELEASED_ORDER(Subscription::Rotated, x.secret, x.former_until);
  RELEASED_ORDER(Subscription::Stopped, x.why, x.at);
  RELEASED_ORDER(Subscription::State, x.definition, x.start, x.generation, x.is_deleted,
                 x.is_replay, x.former, x.letters, x.made_at, x.secret, x.former_secret,
                 x.former_until, x.stopped);
  RELEASED_ORDER(Subscription::Put, x.definition, x.start, x.end);
  RELEASED_ORDER(Subscription::Delete);
  RELEASED_ORDER(Subscription::Replay, x.start);
  RELEASED_ORDER(Subscription::Bury, x.generation, x.letter);
  RELEASED_ORDER(Subscription::Settle, x.shard, x.place);
  RELEASED_ORDER(Subscription::Rotate, x.secret, x.overlap_ms);
  RELEASED_ORDER(Subscription::Stop, x.generation, x.why);
  RELEASED_ORDER(ReserveFor, x.ticket, x.reservation, x.if_version);
  RELEASED_ORDER(OrderEnded, x.order);
  RELEASED_ORDER(Ticket::Listing, x.owner, x.title, x.price, x.show);
  RELEASED_ORDER(Ticket::Created, x.listing, x.at);
  RELEASED_ORDER(Ticket::Edited, x.listing);
  RELEASED_ORDER(Ticket::Reserved, x.listing, x.order, x.buyer, x.at, x.deadline);
  RELEASED_ORDER(Ticket::Released, x.listing, x.order, x.at);
  RELEASED_ORDER(Ticket::Sold, x.listing, x.order, x.at);
  RELEASED_ORDER(Ticket::Seat, x.index, x.category, x.section, x.row, x.number);
  RELEASED_ORDER(Ticket::Scan, x.id, x.at, x.device);
  RELEASED_ORDER(Ticket::CalledOff);
  RELEASED_ORDER(Ticket::SeatHeld, x.listing, x.seat, x.order, x.buyer, x.at, x.deadline);
  RELEASED_ORDER(Ticket::ResaleReserved, x.listing, x.order, x.buyer, x.at, x.deadline, x.reseller,
                 x.by_payout, x.seat);
  RELEASED_ORDER(Ticket::Voided, x.order, x.at, x.relists);
  RELEASED_ORDER(Ticket::Admitted, x.code, x.scan);
  RELEASED_ORDER(Ticket::AdmissionUndone, x.scan);
  RELEASED_ORDER(Ticket::Reissued, x.from, x.to, x.voided, x.code, x.at);
  RELEASED_ORDER(Ticket::ResaleOffered, x.reseller, x.by_payout, x.until);
  RELEASED_ORDER(Ticket::ResaleEnded);
  RELEASED_ORDER(Ticket::ResaleCapped, x.cap);
  RELEASED_ORDER(Ticket::Withdrawn);
  RELEASED_ORDER(Ticket::TakenDown);
  RELEASED_ORDER(Ticket::Amended, x.listing, x.order, x.change);
  RELEASED_ORDER(Ticket::Hold, x.order, x.deadline, x.sold, x.holder, x.code, x.reissues,
                 x.transferred, x.voided);
  RELEASED_ORDER(Ticket::Resold, x.from, x.to, x.paid, x.price, x.by_payout, x.at);
  RELEASED_ORDER(Ticket::Create, x.listing);
  RELEASED_ORDER(Ticket::Edit, x.editor, x.title, x.price);
  RELEASED_ORDER(Ticket::Release, x.order, x.ended_at);
  RELEASED_ORDER(Ticket::Sell, x.order, x.ended_at);
  RELEASED_ORDER(Ticket::Relist, x.order, x.returned_at);
  RELEASED_ORDER(Ticket::Claimant, x.user, x.buyer_of);
  RELEASED_ORDER(Ticket::Staff, x.seller, x.show);
  RELEASED_ORDER(Ticket::Void, x.order, x.returned_at);
  RELEASED_ORDER(Ticket::CallOff);
  RELEASED_ORDER(Ticket::CheckIn, x.staff, x.code, x.scan);
  RELEASED_ORDER(Ticket::UndoCheckIn, x.staff, x.scan);
  RELEASED_ORDER(Ticket::Reissue, x.by, x.to, x.code);
  RELEASED_ORDER(Ticket::OfferResale, x.by, x.price, x.by_payout, x.cap_percent, x.until);
  RELEASED_ORDER(Ticket::EndResale, x.by);
  RELEASED_ORDER(Ticket::CapResale, x.by, x.cap);
  RELEASED_ORDER(Ticket::Withdraw, x.by);
  RELEASED_ORDER(Ticket::TakeDown);
  RELEASED_ORDER(Order::Bought, x.id, x.title, x.price, x.version);
  RELEASED_ORDER(OrderedSeat, x.ticket, x.price, x.category, x.section, x.row, x.number,
                 x.capacity);
  RELEASED_ORDER(OrderedShow, x.id, x.seller, x.seats, x.limit_per_buyer, x.is_offer);
  RELEASED_ORDER(OrderedResale, x.seller, x.reseller, x.by_payout);
  RELEASED_ORDER(TicketResale, x.ticket, x.to, x.price, x.by_payout, x.at);
  RELEASED_ORDER(Order::TicketResold, x.buyer, x.resale);
  RELEASED_ORDER(Order::CalledOff, x.buyer);
  RELEASED_ORDER(Order::Placed, x.ticket, x.buyer, x.at, x.deadline, x.show, x.resale);
  RELEASED_ORDER(Order::PaymentStarted, x.buyer, x.payment, x.token, x.at, x.terms);
  RELEASED_ORDER(Order::PaymentDeclined, x.buyer, x.payment, x.reason, x.code);
  RELEASED_ORDER(Order::Paid, x.buyer, x.payment, x.charge, x.at);
  RELEASED_ORDER(Order::Cancelled, x.buyer, x.ticket, x.reason, x.at);
  RELEASED_ORDER(Order::RefundDue, x.buyer, x.payment, x.charge, x.at);
  RELEASED_ORDER(Order::Refunded, x.buyer, x.payment);
  RELEASED_ORDER(Order::RefundRefused, x.buyer, x.payment, x.reason, x.at);
  RELEASED_ORDER(Order::OperatorSettled, x.buyer, x.payment, x.verdict, x.note, x.at);
  RELEASED_ORDER(Order::IntentChanged, x.buyer, x.payment, x.intent);
  RELEASED_ORDER(Order::RefundChanged, x.buyer, x.payment, x.refund);
  RELEASED_ORDER(Order::DisputeChanged, x.buyer, x.payment, x.dispute);
  RELEASED_ORDER(Order::TransferReversed, x.buyer, x.payment, x.reversed);
  RELEASED_ORDER(Order::TicketReturned, x.buyer, x.returned);
  RELEASED_ORDER(Order::RecheckScheduled, x.buyer, x.payment, x.due);
  RELEASED_ORDER(Order::Payment, x.id, x.status, x.token, x.detail, x.at, x.code, x.terms, x.intent,
                 x.refunds, x.disputes, x.reversed, x.recheck_at);
  RELEASED_ORDER(Order::State, x.ticket, x.buyer, x.status, x.placed_at, x.deadline, x.ended_at,
                 x.payments, x.returns, x.show, x.resale, x.resold, x.is_called_off);
  RELEASED_ORDER(Order::StartPayment, x.payment, x.payer, x.token, x.terms);
  RELEASED_ORDER(Order::Captured, x.charge);
  RELEASED_ORDER(Order::Refused, x.reason, x.code);
  RELEASED_ORDER(Order::SettlePayment, x.payment, x.outcome);
  RELEASED_ORDER(Order::SettleRefund, x.payment, x.refusal);
  RELEASED_ORDER(Order::SettleByOperator, x.payment, x.verdict, x.charge, x.note);
  RELEASED_ORDER(Order::LetGo, x.payment, x.at_once);
  RELEASED_ORDER(Order::Cancel, x.by);
  RELEASED_ORDER(Order::Remind, x.name);
  RELEASED_ORDER(Order::Observe, x.payment, x.endpoint, x.report, x.refund);
  RELEASED_ORDER(Order::RequestRefund, x.refund, x.by_operator, x.tickets, x.relist);
  RELEASED_ORDER(Order::Place, x.ticket, x.buyer, x.deadline, x.show);
  RELEASED_ORDER(Order::CallOff);
  RELEASED_ORDER(Order::ChargeNotFound, x.payment, x.interval_ms_min);
  RELEASED_ORDER(PaymentTerms, x.mode, x.uses_intent, x.challenge_ms, x.destination, x.fee);
  RELEASED_ORDER(Intent, x.phase, x.id, x.client_secret, x.hold_until, x.reason, x.code);
  RELEASED_ORDER(Refund, x.id, x.origin, x.status, x.amount, x.tickets, x.relist,
                 x.reverses_transfer, x.reference, x.failure, x.at);
  RELEASED_ORDER(Dispute, x.reference, x.status, x.amount, x.reason, x.changed_at);
  RELEASED_ORDER(TicketReturn, x.ticket, x.relisted, x.at);
  RELEASED_ORDER(IntentReport, x.id, x.status, x.amount, x.client_secret, x.charge, x.reason,
                 x.code);
  RELEASED_ORDER(RefundReport, x.reference, x.id, x.status, x.amount, x.failure);
  RELEASED_ORDER(RefundsReport, x.refunds);
  RELEASED_ORDER(DisputesReport, x.disputes);
  RELEASED_ORDER(ReversalReport, x.reversed);
  RELEASED_ORDER(RefusalReport, x.reason, x.code);
  RELEASED_ORDER(PayoutAccount, x.mode, x.id, x.ready);
  RELEASED_ORDER(Seller::RecordAccount, x.account);
  RELEASED_ORDER(Seller::AccountRecorded, x.account);
  RELEASED_ORDER(Seller::State, x.accounts);
  RELEASED_ORDER(WantedItem, x.category, x.quantity, x.together, x.ticket);
  RELEASED_ORDER(Order::TellTicket, x.ticket, x.sold, x.ended_at, x.relist, x.voids);
  RELEASED_ORDER(Order::TellSeats, x.show, x.tickets, x.is_resale);
  RELEASED_ORDER(Allocator::Hold, x.order, x.buyer, x.items, x.hold_ms, x.live_orders_max);
  RELEASED_ORDER(Allocator::Settle, x.order, x.outcome);
  RELEASED_ORDER(Allocator::Refresh);
  RELEASED_ORDER(Allocator::ReadAvailability, x.with_seats);
  RELEASED_ORDER(Allocator::ReadSales);
  RELEASED_ORDER(Allocator::JoinList, x.id, x.buyer, x.category, x.quantity);
  RELEASED_ORDER(Allocator::LeaveList, x.buyer);
  RELEASED_ORDER(Allocator::ReadPlace, x.buyer);
  RELEASED_ORDER(QuotaCounts, x.free, x.held, x.sold);
  RELEASED_ORDER(Availability, x.total, x.categories, x.free_seats, x.waiting);
  RELEASED_ORDER(SalesBucket, x.from, x.tickets, x.takings);
  RELEASED_ORDER(ShowSales, x.orders, x.checked_in, x.takings, x.refunded, x.bucket_ms, x.buckets);
  RELEASED_ORDER(WaitingPlace, x.position, x.category, x.quantity, x.offer, x.offer_until);
  RELEASED_ORDER(Waiter::Wish, x.show, x.buyer, x.category, x.quantity, x.rank);
  RELEASED_ORDER(Waiter::Joined, x.wish);
  RELEASED_ORDER(Waiter::Ended, x.status);
  RELEASED_ORDER(Waiter::State, x.wish, x.status);
  RELEASED_ORDER(Show::Details, x.title, x.description, x.venue, x.organizer, x.time_zone,
                 x.starts_at, x.sale_opens_at, x.sale_closes_at, x.limit_per_buyer, x.waiting_room,
                 x.offer_ms, x.resale_cap_percent);
  RELEASED_ORDER(Show::Category, x.name, x.price, x.capacity, x.shares);
  RELEASED_ORDER(Show::SeatGroup, x.category, x.seats, x.price);
  RELEASED_ORDER(Show::StoredPlan, x.digest, x.pieces, x.groups);
  RELEASED_ORDER(Show::StandingRange, x.category, x.first, x.count);
  RELEASED_ORDER(Show::Create, x.seller, x.details, x.categories);
  RELEASED_ORDER(Show::Edit, x.by, x.details, x.categories);
  RELEASED_ORDER(Show::StorePlanPiece, x.by, x.digest, x.groups, x.index, x.count, x.bytes);
  RELEASED_ORDER(Show::MoveTo, x.by, x.stage);
  RELEASED_ORDER(Show::FinishCancellation);
  RELEASED_ORDER(Show::Created, x.seller, x.details, x.categories, x.at);
  RELEASED_ORDER(Show::Edited, x.details, x.categories, x.at);
  RELEASED_ORDER(Show::PlanPieceStored, x.digest, x.index, x.bytes);
  RELEASED_ORDER(Show::PlanAdopted, x.groups, x.categories);
  RELEASED_ORDER(Show::Moved, x.stage, x.at);
  RELEASED_ORDER(Show::CancellationFinished);
  RELEASED_ORDER(Show::State, x.seller, x.details, x.categories, x.stage, x.plan, x.upload,
                 x.standing, x.was_published, x.cancellation_finished, x.created_at, x.changed_at,
                 x.version);
}

template <class Variant, class T>
constexpr std::size_t number = 0;
template <class T, class First, class... Rest>
constexpr std::size_t number<std::variant<First, Rest...>, T> =
    std::is_same_v<First, T> ? 1 : 1 + number<std::variant<Rest...>, T>;
template <class A, class E>
constexpr auto record_type = ShopStreams::RowOf<A>::record_types[number<typename A::Event, E> - 1];

static_assert(record_type<Account, Account::Updated> == 34);
static_assert(record_type<Account, Account::SignedUp> == 32);
static_assert(record_type<Account, Account::SignedOut> == 33);
static_assert(record_type<Mail, Mail::Queued> == 35);
static_assert(record_type<Mail, Mail::Deferred> == 36);
static_assert(record_type<Mail, Mail::Finished> == 37);
static_assert(record_type<AuditEntry, AuditEntry::Recorded> == 38);
static_assert(record_type<TicketKeys, TicketKeys::Added> == 12);
static_assert(record_type<TicketKeys, TicketKeys::Revoked> == 13);
static_assert(record_type<DoorStaff, DoorStaff::Granted> == 14);
static_assert(record_type<DoorStaff, DoorStaff::Revoked> == 15);
static_assert(record_type<ServiceToken, ServiceToken::Issued> == 80);
static_assert(record_type<ServiceToken, ServiceToken::Revoked> == 81);
static_assert(record_type<Subscription, Subscription::Made> == 64);
static_assert(record_type<Subscription, Subscription::Changed> == 65);
static_assert(record_type<Subscription, Subscription::Deleted> == 66);
static_assert(record_type<Subscription, Subscription::Replayed> == 67);
static_assert(record_type<Subscription, Subscription::Buried> == 68);
static_assert(record_type<Subscription, Subscription::Settled> == 69);
static_assert(record_type<Subscription, Subscription::Rotated> == 70);
static_assert(record_type<Subscription, Subscription::Stopped> == 71);
static_assert(record_type<Ticket, Ticket::Created> == 1);
static_assert(record_type<Ticket, Ticket::Edited> == 2);
static_assert(record_type<Ticket, Ticket::Reserved> == 3);
static_assert(record_type<Ticket, Ticket::Released> == 4);
static_assert(record_type<Ticket, Ticket::Sold> == 5);
static_assert(record_type<Ticket, Ticket::SeatHeld> == 6);
static_assert(record_type<Ticket, Ticket::ResaleReserved> == 7);
static_assert(record_type<Ticket, Ticket::Amended> == 8);
static_assert(record_type<Order, Order::Placed> == 16);
static_assert(record_type<Order, Order::PaymentStarted> == 17);
static_assert(record_type<Order, Order::PaymentDeclined> == 18);
static_assert(record_type<Order, Order::Paid> == 19);
static_assert(record_type<Order, Order::Cancelled> == 20);
static_assert(record_type<Order, Order::RefundDue> == 21);
static_assert(record_type<Order, Order::Refunded> == 22);
static_assert(record_type<Order, Order::RefundRefused> == 23);
static_assert(record_type<Order, Order::OperatorSettled> == 24);
static_assert(record_type<Order, Order::IntentChanged> == 25);
static_assert(record_type<Order, Order::RefundChanged> == 26);
static_assert(record_type<Order, Order::DisputeChanged> == 27);
static_assert(record_type<Order, Order::TransferReversed> == 28);
static_assert(record_type<Order, Order::TicketReturned> == 29);
static_assert(record_type<Order, Order::RecheckScheduled> == 30);
static_assert(record_type<Order, Order::TicketResold> == 200);
static_assert(record_type<Order, Order::CalledOff> == 201);
static_assert(record_type<Seller, Seller::AccountRecorded> == 40);
static_assert(record_type<Waiter, Waiter::Joined> == 205);
static_assert(record_type<Waiter, Waiter::Ended> == 206);
static_assert(record_type<Show, Show::Created> == 100);
static_assert(record_type<Show, Show::Edited> == 101);
static_assert(record_type<Show, Show::PlanPieceStored> == 102);
static_assert(record_type<Show, Show::PlanAdopted> == 103);
static_assert(record_type<Show, Show::Moved> == 104);
static_assert(record_type<Show, Show::CancellationFinished> == 105);
static_assert(number<Account::Command, Account::SignUp> == 1);
static_assert(number<Account::Command, Account::SignOut> == 2);
static_assert(number<Account::Command, Account::Update> == 3);
static_assert(number<Mail::Command, Mail::Defer> == 1);
static_assert(number<Mail::Command, Mail::Finish> == 2);
static_assert(number<AuditEntry::Command, AuditEntry::Record> == 1);
static_assert(number<WaitingRoom::Command, WaitingRoom::Visit> == 1);
static_assert(number<TicketKeys::Command, TicketKeys::Add> == 1);
static_assert(number<TicketKeys::Command, TicketKeys::Revoke> == 2);
static_assert(number<DoorStaff::Command, DoorStaff::Grant> == 1);
static_assert(number<DoorStaff::Command, DoorStaff::Revoke> == 2);
static_assert(number<Delivery::Command, Delivery::Next> == 1);
static_assert(number<Delivery::Command, Delivery::Acknowledge> == 2);
static_assert(number<Delivery::Command, Delivery::Refuse> == 3);
static_assert(number<Delivery::Command, Delivery::Extend> == 4);
static_assert(number<Delivery::Command, Delivery::TakeBack> == 5);
static_assert(number<Delivery::Command, Delivery::SendAgain> == 6);
static_assert(number<Delivery::Command, Delivery::Attempts> == 7);
static_assert(number<Delivery::Command, Delivery::Look> == 8);
static_assert(number<Delivery::Command, Delivery::Stay> == 9);
static_assert(number<ServiceToken::Command, ServiceToken::Issue> == 1);
static_assert(number<ServiceToken::Command, ServiceToken::Revoke> == 2);
static_assert(number<Subscription::Command, Subscription::Put> == 1);
static_assert(number<Subscription::Command, Subscription::Delete> == 2);
static_assert(number<Subscription::Command, Subscription::Replay> == 3);
static_assert(number<Subscription::Command, Subscription::Bury> == 4);
static_assert(number<Subscription::Command, Subscription::Settle> == 5);
static_assert(number<Subscription::Command, Subscription::Rotate> == 6);
static_assert(number<Subscription::Command, Subscription::Stop> == 7);
static_assert(number<BuyerQuestion, ReserveFor> == 1);
static_assert(number<BuyerQuestion, OrderEnded> == 2);
static_assert(number<Ticket::Command, Ticket::Create> == 1);
static_assert(number<Ticket::Command, Ticket::Edit> == 2);
static_assert(number<Ticket::Command, Ticket::Reserve> == 3);
static_assert(number<Ticket::Command, Ticket::Release> == 4);
static_assert(number<Ticket::Command, Ticket::Sell> == 5);
static_assert(number<Ticket::Command, Ticket::Relist> == 6);
static_assert(number<Ticket::Command, Ticket::Void> == 7);
static_assert(number<Ticket::Command, Ticket::CallOff> == 8);
static_assert(number<Ticket::Command, Ticket::HoldSeat> == 9);
static_assert(number<Ticket::Command, Ticket::CheckIn> == 10);
static_assert(number<Ticket::Command, Ticket::UndoCheckIn> == 11);
static_assert(number<Ticket::Command, Ticket::Reissue> == 12);
static_assert(number<Ticket::Command, Ticket::OfferResale> == 13);
static_assert(number<Ticket::Command, Ticket::EndResale> == 14);
static_assert(number<Ticket::Command, Ticket::CapResale> == 15);
static_assert(number<Ticket::Command, Ticket::Withdraw> == 16);
static_assert(number<Ticket::Command, Ticket::TakeDown> == 17);
static_assert(number<Ticket::Command, Ticket::Remind> == 18);
static_assert(number<Order::Command, Order::StartPayment> == 1);
static_assert(number<Order::Command, Order::SettlePayment> == 2);
static_assert(number<Order::Command, Order::SettleRefund> == 3);
static_assert(number<Order::Command, Order::SettleByOperator> == 4);
static_assert(number<Order::Command, Order::Cancel> == 5);
static_assert(number<Order::Command, Order::Remind> == 6);
static_assert(number<Order::Command, Order::LetGo> == 7);
static_assert(number<Order::Command, Order::Observe> == 8);
static_assert(number<Order::Command, Order::RequestRefund> == 9);
static_assert(number<Order::Command, Order::ChargeNotFound> == 10);
static_assert(number<Order::Command, Order::Place> == 11);
static_assert(number<Order::Command, Order::NoteResale> == 12);
static_assert(number<Order::Command, Order::CallOff> == 13);
static_assert(number<Seller::Command, Seller::RecordAccount> == 1);
static_assert(number<Allocator::Command, Allocator::Hold> == 1);
static_assert(number<Allocator::Command, Allocator::Settle> == 2);
static_assert(number<Allocator::Command, Allocator::Refresh> == 3);
static_assert(number<Allocator::Command, Allocator::ReadAvailability> == 4);
static_assert(number<Allocator::Command, Allocator::ReadSales> == 5);
static_assert(number<Allocator::Command, Allocator::JoinList> == 6);
static_assert(number<Allocator::Command, Allocator::LeaveList> == 7);
static_assert(number<Allocator::Command, Allocator::ReadPlace> == 8);
static_assert(number<Show::Command, Show::Create> == 1);
static_assert(number<Show::Command, Show::Edit> == 2);
static_assert(number<Show::Command, Show::StorePlanPiece> == 3);
static_assert(number<Show::Command, Show::MoveTo> == 4);
static_assert(number<Show::Command, Show::FinishCancellation> == 5);
static_assert(number<Show::Command, Show::Remind> == 6);

}  // namespace released_order_test

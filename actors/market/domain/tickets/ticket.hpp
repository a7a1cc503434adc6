// One ticket that its owner offers for sale.
// decide() keeps these invariants, evolve() relies on them:
//   T1  At most one order holds the ticket.
//   T2  A held ticket is neither edited nor held again; only its own order releases or sells it.
//   T3  A sale ends only by a refund of its order or by a completed resale.
//   T4  At most one code is valid, and one event replaces it (ticket_entry.cpp).
//   T5  Only the valid code admits, and only once for each allowed entry unless that is undone.
//   T6  An admitted ticket never changes hands. Nobody is admitted while a resale is being paid.
//   T7  During a refund the ticket neither admits nor changes hands. During a dispute it is not
//   resold.
// The deadline of a hold is the order's business: the ticket stays held until its order says how
// it ended. So a hold may end late by a bounded delay, and never early (a charge may be in flight).
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "actors/market/domain/extras.hpp"
#include "actors/market/domain/ids.hpp"
#include "actors/market/domain/money.hpp"
#include "actors/market/domain/rejection.hpp"
#include "actors/market/domain/reminder_name.hpp"
#include "actors/runtime/model/added_field.hpp"
#include "actors/runtime/model/decision.hpp"
#include "actors/runtime/model/reminder.hpp"

namespace usher {

// What a signed code refers to. It is not secret. A sale's first code has the bytes of its order.
using CodeId = Id<struct CodeTag>;
using ScanId = Id<struct ScanTag>;

// Stands for whoever will accept the gift, in the list of tickets by their recipient.
[[nodiscard]] inline UserId taker_of(const GiftId& gift) { return {"gift:" + gift.hex()}; }

struct Ticket {
  using Key = TicketId;

  static constexpr std::uint64_t reissues_max = 20;  // transfers and replacements, per sale
  static constexpr std::size_t resales_max = 20;
  static constexpr std::size_t void_sales_max = 20;
  static constexpr std::size_t earlier_admissions_max = 31;  // no scan is older than so many days
  static constexpr std::string_view removed_title = "Removed by the operator";

  // What everybody may see of a ticket. Every event carries the listing after it, so that the
  // public event feed is a function of one record (event-carried state transfer).
  struct Listing {
    using HasOwnFormat = void;  // see ticket_codec.cpp
    UserId owner;               // the original seller, also during a resale
    std::string title;
    Money price;
    std::optional<ShowId> show = {};
    bool operator==(const Listing&) const = default;
  };
  // Where a show's ticket admits. The labels are empty for general admission.
  struct Seat {
    std::uint64_t index = 0;     // among the show's tickets
    std::uint64_t category = 0;  // among the show's categories
    std::string section = {};
    std::string row = {};
    std::string number = {};
    bool operator==(const Seat&) const = default;
  };
  // A user who claims to hold the ticket. A standalone sale does not record its buyer here, so
  // the caller names the order, having checked that `user` placed it.
  struct Claimant {
    UserId user;
    std::optional<OrderId> buyer_of = {};
    bool operator==(const Claimant&) const = default;
  };
  // The seller, or staff who act for the seller, possibly at one show only.
  struct Staff {
    UserId seller;
    std::optional<ShowId> show = {};
    bool operator==(const Staff&) const = default;
  };
  struct Scan {
    ScanId id;
    TimeMs at = 0;
    std::string device = {};
    bool operator==(const Scan&) const = default;
  };

  struct Period {
    TimeMs from = 0;
    TimeMs until = 0;  // exclusive
    bool operator==(const Period&) const = default;
    [[nodiscard]] bool contains(TimeMs time) const { return time >= from && time < until; }
  };
  // What a category's rule of entry means for one scan.
  struct EntryTimes {
    std::uint64_t category = 0;
    Period allowed;
    std::optional<Period> day = {};  // that of the scan, if the ticket admits once a day
    bool operator==(const EntryTimes&) const = default;
  };

  enum class Restriction : std::uint8_t { refund = 1, dispute = 2 };  // T7; persisted

  // ---- commands
  struct Create {
    Listing listing;
    bool operator==(const Create&) const = default;
  };
  struct Edit {
    UserId editor;
    std::string title;
    Money price;
    bool operator==(const Edit&) const = default;
  };
  struct Reserve {
    OrderId order;
    UserId buyer;
    DurationMs hold_ms;  // how long the buyer has to pay
    // See OrderCounting::pool.
    AddedField<UserId, 15, UntilUpgrade::omitted> pool = {};
    bool operator==(const Reserve&) const = default;
  };
  // `ended_at`: when the order ended (Order::State::ended_at). It goes into the event as `at`,
  // because that event clears the order's reminder, whose key has that time.
  struct Release {  // its order was cancelled or has expired
    OrderId order;
    TimeMs ended_at;
    bool operator==(const Release&) const = default;
  };
  struct Sell {  // its order is complete
    OrderId order;
    TimeMs ended_at;
    bool operator==(const Sell&) const = default;
  };
  struct Relist {  // its order was refunded; recorded as Released
    OrderId order;
    TimeMs returned_at;
    AddedField<bool> is_move = {};   // true or empty: the order has another seat instead
    AddedField<bool> was_void = {};  // true or empty: see State::void_sales
    bool operator==(const Relist&) const = default;
  };
  struct Void {  // its order was refunded, and it does not go back on sale
    OrderId order;
    TimeMs returned_at;
    bool operator==(const Void&) const = default;
  };
  struct CallOff {  // its show is cancelled
    bool operator==(const CallOff&) const = default;
  };
  // Reserve for a show's ticket, which its first hold creates. The caller appends the order.
  struct HoldSeat {
    Listing listing;
    Seat seat;
    OrderId order;
    UserId buyer;
    TimeMs deadline;
    AddedField<UserId> counted_as = {};  // for the show's limits, instead of `buyer`
    bool operator==(const HoldSeat&) const = default;
  };
  // A second scan is accepted without events. It admitted only if State::was_admitted_by() it.
  struct CheckIn {
    Staff staff;
    CodeId code;
    Scan scan;
    AddedField<std::vector<EntryTimes>> times = {};  // of the categories that have a rule
    AddedField<bool> is_late = {};  // true or empty: staff admit it outside the allowed time
    bool operator==(const CheckIn&) const = default;
  };
  struct UndoCheckIn {
    Staff staff;
    std::optional<ScanId> scan = {};  // only this one
    bool operator==(const UndoCheckIn&) const = default;
  };
  struct Reissue {  // a transfer, or a new code if `to` is the holder
    Claimant by;
    UserId to;
    CodeId code;
    AddedField<bool> is_move = {};  // true or empty: `to` held the seat that this one replaces
    bool operator==(const Reissue&) const = default;
  };
  struct OfferResale {
    Claimant by;
    Money price;
    bool by_payout = false;                         // otherwise the reseller's payment is refunded
    std::optional<std::uint64_t> cap_percent = {};  // the show's, of the original price
    TimeMs until = 0;                               // when the offer ends; 0: never
    AddedField<Money> fee = {};                     // the show's, which the refund leaves out
    bool operator==(const OfferResale&) const = default;
  };
  struct EndResale {
    UserId by;
    bool operator==(const EndResale&) const = default;
  };
  struct CapResale {
    UserId by;
    std::optional<Money> cap;
    bool operator==(const CapResale&) const = default;
  };
  struct Withdraw {
    UserId by;
    bool operator==(const Withdraw&) const = default;
  };
  struct TakeDown {  // by the operator
    bool operator==(const TakeDown&) const = default;
  };
  struct Remind {
    ReminderName name = ReminderName::pay_reseller;  // any name does all that is due
    bool operator==(const Remind&) const = default;
  };
  // Reserve for the resale of a show's ticket. The allocator has checked the show's rules.
  struct ReserveResale {
    OrderId order;
    UserId buyer;
    TimeMs deadline = 0;
    std::string category = {};
    std::optional<std::uint64_t> tax_rate = {};  // of the show
    AddedField<UserId, 15, UntilUpgrade::omitted> pool = {};
    bool operator==(const ReserveResale&) const = default;
  };
  // As EndResale, but a reserved offer ends when its hold does.
  struct WithdrawResale {
    UserId by;
    bool operator==(const WithdrawResale&) const = default;
  };
  struct Suspend {  // while its seller is blocked
    bool is_suspended = true;
    bool operator==(const Suspend&) const = default;
  };
  struct FollowShow {  // updates all that the ticket has copied from its show
    std::string title;
    TimeMs trade_ends_at = 0;
    std::optional<std::uint64_t> cap_percent;
    bool is_stopped = false;
    bool is_taken_down = false;
    bool operator==(const FollowShow&) const = default;
  };
  // These three come only from the allocator, with the ticket's orders locked.
  struct Restrict {
    std::optional<Restriction> restriction;
    bool operator==(const Restrict&) const = default;
  };
  struct UndoResale {  // of the last one, whose order is no longer paid
    UserId reseller;
    bool is_transferred = false;  // the reseller is not the buyer of the earlier sale
    std::optional<Restriction> restriction = {};  // of the earlier sale
    bool operator==(const UndoResale&) const = default;
  };
  struct Reinstate {  // the chargeback that took it back has been reversed
    UserId buyer;
    TimeMs sold_at = 0;
    TimeMs returned_at = 0;
    bool operator==(const Reinstate&) const = default;
  };
  // The holder keeps the ticket until somebody accepts it. An offer replaces the one before.
  struct OfferGift {
    Claimant by;
    std::optional<GiftId> gift;  // nullopt withdraws the offer
    bool operator==(const OfferGift&) const = default;
  };
  struct AcceptGift {  // the sender has checked the gift's link
    GiftId gift;
    UserId to;
    CodeId code;
    bool operator==(const AcceptGift&) const = default;
  };
  struct Assign {  // only from the allocator: its order has another buyer, and its code stays
    UserId holder;
    bool operator==(const Assign&) const = default;
  };
  using Command =
      std::variant<Create, Edit, Reserve, Release, Sell, Relist, Void, CallOff, HoldSeat, CheckIn,
                   UndoCheckIn, Reissue, OfferResale, EndResale, CapResale, Withdraw, TakeDown,
                   Remind, ReserveResale, WithdrawResale, Suspend, FollowShow, Restrict, UndoResale,
                   Reinstate, OfferGift, AcceptGift, Assign>;

  // ---- events
  struct Created {
    Listing listing;
    TimeMs at;
    bool operator==(const Created&) const = default;
  };
  struct Edited {
    Listing listing;
    bool operator==(const Edited&) const = default;
  };
  struct Reserved {
    Listing listing;
    OrderId order;
    UserId buyer;
    TimeMs at;
    TimeMs deadline;
    AddedField<UserId, 15, UntilUpgrade::omitted> pool = {};
    bool operator==(const Reserved&) const = default;
  };
  struct Released {
    Listing listing;
    OrderId order;
    TimeMs at;  // when the order ended
    AddedField<bool> is_move = {};
    AddedField<bool> was_void = {};
    bool operator==(const Released&) const = default;
  };
  struct Sold {
    Listing listing;
    OrderId order;
    TimeMs at;  // when the order ended
    bool operator==(const Sold&) const = default;
  };
  struct SeatHeld {
    Listing listing;
    Seat seat;
    OrderId order;
    UserId buyer;
    TimeMs at;
    TimeMs deadline;
    AddedField<UserId> counted_as = {};
    bool operator==(const SeatHeld&) const = default;
  };
  struct ResaleReserved {  // gives birth to its order, like Reserved
    Listing listing;
    OrderId order;
    UserId buyer;
    TimeMs at;
    TimeMs deadline;
    UserId reseller;
    bool by_payout = false;
    Seat seat = {};
    AddedField<std::string> category = {};    // the name of the seat's
    AddedField<std::uint64_t> tax_rate = {};  // if the seller, not the reseller, is paid
    AddedField<Money> fee = {};
    AddedField<UserId, 15, UntilUpgrade::omitted> pool = {};
    bool operator==(const ResaleReserved&) const = default;
  };

  // The changes that an Amended event can record.
  struct Voided {
    OrderId order;
    TimeMs at;     // of the return
    bool relists;  // once the resale that is being paid has failed
    bool operator==(const Voided&) const = default;
  };
  struct Admitted {
    CodeId code;
    Scan scan;
    AddedField<Period> further_day = {};  // the ticket has admitted on another day too
    bool operator==(const Admitted&) const = default;
  };
  struct AdmissionUndone {
    ScanId scan;
    AddedField<bool> leaves_another = {};  // true or empty
    bool operator==(const AdmissionUndone&) const = default;
  };
  struct Reissued {  // a transfer if `from` and `to` differ
    UserId from;
    UserId to;
    CodeId voided;
    CodeId code;
    TimeMs at;
    AddedField<bool> is_move = {};
    bool operator==(const Reissued&) const = default;
  };
  struct ResaleOffered {
    UserId reseller;
    bool by_payout = false;
    TimeMs until = 0;
    AddedField<Money> fee = {};
    bool operator==(const ResaleOffered&) const = default;
  };
  struct ResaleEnded {
    bool operator==(const ResaleEnded&) const = default;
  };
  struct ResaleCapped {
    std::optional<Money> cap;
    bool operator==(const ResaleCapped&) const = default;
  };
  struct Withdrawn {
    bool operator==(const Withdrawn&) const = default;
  };
  struct TakenDown {
    bool operator==(const TakenDown&) const = default;
  };
  struct CalledOff {
    bool operator==(const CalledOff&) const = default;
  };
  struct Retitled {
    bool operator==(const Retitled&) const = default;
  };
  struct Suspended {
    bool is_suspended = true;
    bool operator==(const Suspended&) const = default;
  };
  struct ResaleDeadlineMoved {
    TimeMs until = 0;
    bool operator==(const ResaleDeadlineMoved&) const = default;
  };
  struct ResaleClosing {    // the offer takes no further reservation
    bool by_holder = true;  // otherwise its price is above the show's cap
    bool operator==(const ResaleClosing&) const = default;
  };
  struct ShowTakenDown {
    bool operator==(const ShowTakenDown&) const = default;
  };
  struct Restricted {
    std::optional<Restriction> restriction;
    bool is_on_resale = false;
    bool operator==(const Restricted&) const = default;
  };
  struct ResaleUndone {  // the earlier sale counts again, with a new code
    OrderId order;       // of that sale
    UserId holder;
    CodeId code;
    bool is_transferred = false;
    std::optional<Restriction> restriction = {};
    bool operator==(const ResaleUndone&) const = default;
  };
  struct Reinstated {
    OrderId order;
    UserId holder;
    TimeMs sold_at = 0;  // when the order ended
    TimeMs returned_at = 0;
    bool operator==(const Reinstated&) const = default;
  };
  struct GiftOffered {
    UserId holder;
    std::optional<GiftId> gift;
    bool operator==(const GiftOffered&) const = default;
  };
  struct Assigned {
    UserId holder;
    bool operator==(const Assigned&) const = default;
  };
  // Persisted by position: append only. Those from Retitled on need cluster version 13.
  using Change = std::variant<Voided, Admitted, AdmissionUndone, Reissued, ResaleOffered,
                              ResaleEnded, ResaleCapped, Withdrawn, TakenDown, CalledOff, Retitled,
                              Suspended, ResaleDeadlineMoved, ResaleClosing, ShowTakenDown,
                              Restricted, ResaleUndone, Reinstated, GiftOffered, Assigned>;
  // The public sees only `listing` and `order`, which are those after the change.
  struct Amended {
    Listing listing;
    std::optional<OrderId> order;
    Change change;
    bool operator==(const Amended&) const = default;
  };
  using Event =
      std::variant<Created, Edited, Reserved, Released, Sold, SeatHeld, ResaleReserved, Amended>;

  // ---- state
  struct Hold {
    using HasOwnFormat = void;  // see ticket_codec.cpp
    OrderId order;
    TimeMs deadline;
    bool sold = false;
    std::optional<UserId> holder = {};  // nullopt: the order's buyer
    std::optional<CodeId> code = {};    // nullopt: the order's first code
    std::uint64_t reissues = 0;
    bool transferred = false;
    bool voided = false;
    bool operator==(const Hold&) const = default;
    [[nodiscard]] CodeId code_id() const { return code.value_or(CodeId{order.bytes()}); }
  };
  // While the ticket is offered again, its sale moves here and `hold` is free for the next buyer.
  struct Resale {
    Hold sale;  // its holder is the reseller
    Money paid;
    bool by_payout = false;
    bool relists = false;  // see Voided
    TimeMs until = 0;
    AddedField<bool> is_closing = {};  // this and the other added flags are true or empty
    AddedField<Money> fee = {};
    bool operator==(const Resale&) const = default;
  };
  struct Resold {
    OrderId from;  // the reseller's order
    OrderId to;
    Money paid;  // in `from`
    Money price;
    bool by_payout = false;
    TimeMs at = 0;  // unique within the ticket; the time of its reminder `pay_reseller`
    AddedField<Money> fee = {};
    bool operator==(const Resold&) const = default;
  };
  struct State {
    Listing listing;
    TimeMs created_at = 0;
    std::optional<Hold> hold;
    Seat seat = {};
    std::optional<Scan> admission = {};
    std::optional<Resale> resale = {};
    std::vector<Resold> resales = {};
    std::optional<Money> resale_cap = {};
    std::optional<Money> face_value = {};  // the seller's price, if the listing shows a reseller's
    bool withdrawn = false;
    bool taken_down = false;  // then it is also withdrawn
    bool called_off = false;  // likewise
    UserId buyer = {};        // whom the last SeatHeld counts for, whoever holds the ticket now
    // Off sale for now: its seller is blocked, or it is on resale and its show's sale is stopped.
    AddedField<bool> is_suspended = {};
    AddedField<bool> is_show_taken_down = {};  // then it is also taken_down
    AddedField<Restriction> restriction = {};  // of the present sale
    AddedField<TimeMs> undone_return_at = {};  // a late Void for that return is ignored
    AddedField<GiftId> gift = {};              // ends with the code, and with an offer for resale
    // Orders whose void ticket the seller put back on sale. They may still be paid, so a cancelled
    // show has to find them. Never an empty list.
    AddedField<std::vector<OrderId>> void_sales = {};
    // Of a ticket that admits once a day, oldest first. Never an empty list.
    AddedField<std::vector<Scan>> earlier_admissions = {};
    bool operator==(const State&) const = default;
    // It is one unit of an extra, which has no code and so is neither admitted nor passed on.
    [[nodiscard]] bool is_extra() const { return seat.index >= first_extra_place; }
    // The admission on that day, or the latest one if there is no day. It may be null.
    [[nodiscard]] const Scan* admission_on(const std::optional<Period>& day) const;
    [[nodiscard]] bool was_admitted_by(const ScanId& scan) const;
    [[nodiscard]] const EntryTimes* find_own(const std::vector<EntryTimes>& times) const;
    // In the public list, and open to Reserve.
    [[nodiscard]] bool is_for_sale() const {
      return !hold && !withdrawn && !is_suspended && !restriction && (resale || !listing.show);
    }
    // Still the seller's to sell. A show's ticket is then open to HoldSeat.
    [[nodiscard]] bool is_unsold() const { return !hold && !resale && !withdrawn; }
    [[nodiscard]] bool is_being_resold() const { return resale && hold; }
    // The completed sale, even if it is void or offered again. Null if there is none.
    [[nodiscard]] const Hold* sale() const;
    [[nodiscard]] std::optional<CodeId> valid_code() const;
    [[nodiscard]] bool is_offered_as_gift() const { return gift && valid_code() && !admission; }
    [[nodiscard]] bool belongs_to(const Claimant& claimant) const;
    [[nodiscard]] bool is_checked_by(const Staff& staff) const;
    // The highest price of a resale, if there is a limit. The arguments are OfferResale's.
    [[nodiscard]] std::optional<Money> resale_limit(bool by_payout,
                                                    std::optional<std::uint64_t> cap_percent) const;
  };

  using Effect = Resold;  // told to the reseller's order, whose event clears the reminder
  using Decision = Decided<Event, Effect>;

  // `state` is null before the first event. Creating what exists: already_exists, except when the
  // listing is the same one (the retry of a request whose answer was lost): accepted, no events.
  static Decision decide(const State* state, const Command& command, TimeMs now);
  // `state` is null for the first event, Created or SeatHeld. Cannot fail: events are facts.
  static State evolve(const State* state, const Event& event);
  static std::vector<Reminder> reminders(const State& state);

  // The change of that kind in the event, or null.
  template <class Kind>
  static const Kind* change_in(const Event& event) {
    const auto* amended = std::get_if<Amended>(&event);
    return amended ? std::get_if<Kind>(&amended->change) : nullptr;
  }
  static const Listing& listing_in(const Event& event);
  static Listing& listing_in(Event& event);
  // Whether this change takes a valid ticket from a holder who got it by transfer.
  static bool voids_transfer(const State& before, const State& after);
  // Whether the event sets a cap that ends the offer, at once or when its reservation ends.
  static bool caps_offer(const State& before, const Event& event);
  // How a recorded event breaks T4 to T6; empty if it does not. Independent of decide().
  static std::string_view violation(const State& before, const Event& event);
};
constexpr Ticket::Restriction last_of(Ticket::Restriction) { return Ticket::Restriction::dispute; }

}  // namespace usher

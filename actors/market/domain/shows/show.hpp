// A show: a dated performance with categories of tickets. Purchases never write to it.
//
// A place is what one ticket admits to. At publication the seats have the first places, and general
// admission follows. What is added later gets new places. Those of extras start at
// first_extra_place.
// decide() keeps these invariants:
//   S1  Once published, places and categories keep their numbers. No category is removed, and the
//       place of a removed seat is never used again.
//   S2  A plan takes effect with its last piece, so an interrupted import changes nothing.
//   S3  A quota is a category with either seats or a capacity. Other categories may share it.
//   S4  A change that concerns tickets or orders sets the reminder `follow_up`. The allocator
//   clears it once all of them have followed, without writing to the show (sale_progress.hpp).
//   S5  A date of a production follows each revision of it once, and keeps what was changed here.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "actors/market/domain/extras.hpp"
#include "actors/market/domain/ids.hpp"
#include "actors/market/domain/money.hpp"
#include "actors/market/domain/occasion.hpp"
#include "actors/market/domain/pricing.hpp"
#include "actors/market/domain/questions.hpp"
#include "actors/market/domain/rejection.hpp"
#include "actors/market/domain/reminder_name.hpp"
#include "actors/market/domain/shows/entry_rule.hpp"
#include "actors/market/domain/shows/picture.hpp"
#include "actors/market/domain/shows/seat_marks.hpp"
#include "actors/market/domain/shows/show_ids.hpp"
#include "actors/market/domain/shows/show_message.hpp"
#include "actors/runtime/model/added_field.hpp"
#include "actors/runtime/model/decision.hpp"
#include "base/phrase.hpp"

namespace usher {

struct Show {
  using Key = ShowId;

  static constexpr std::uint64_t places_max = 250'000;
  static constexpr std::size_t categories_max = 100;
  static constexpr std::size_t extras_max = 20;  // among the categories
  static constexpr std::uint64_t extra_quota_max = 30'000;
  static constexpr std::size_t standing_ranges_max = 1'000;
  static constexpr std::size_t plan_piece_bytes_max = 64 * 1024;
  static constexpr std::uint64_t plan_pieces_max = 512;
  static constexpr std::string_view removed_title = "Removed by the operator";

  // On which buyers may return or exchange unused tickets that they still hold.
  struct ReturnTerms {
    DurationMs closes_before_ms = 0;  // the start
    Money fee = {};                   // for each ticket
    bool operator==(const ReturnTerms&) const = default;
  };
  // On which buyers with a confirmed address may reserve online and pay later.
  struct PayLaterTerms {
    DurationMs within_ms = 0;
    std::uint64_t places_max = 0;  // in all such orders that are still unpaid
    bool operator==(const PayLaterTerms&) const = default;
  };
  struct SaleWindow {
    std::optional<TimeMs> opens_at;
    std::optional<TimeMs> closes_at;
    bool operator==(const SaleWindow&) const = default;
  };
  struct Details {
    std::string title;
    std::string description;
    std::string venue;
    std::string organizer;  // the seller's public name, or empty
    std::string time_zone;  // IANA name
    TimeMs starts_at = 0;
    std::optional<TimeMs> sale_opens_at;              // default: on publication
    std::optional<TimeMs> sale_closes_at;             // default: starts_at
    std::uint64_t limit_per_buyer = 0;                // held and bought tickets; 0: no limit
    std::uint64_t waiting_room = 0;                   // visitors who may shop at once; 0: no room
    DurationMs offer_ms = 24 * 3'600'000;             // how long a waiting-list offer lasts
    std::optional<std::uint64_t> resale_cap_percent;  // of the original price
    AddedField<std::string> address = {};
    AddedField<TimeMs> doors_at = {};
    AddedField<TimeMs> ends_at = {};  // default: see Occasion
    AddedField<SalesTax> tax = {};    // then its sales get invoices
    AddedField<BookingFee> fee = {};
    AddedField<PriceGrid> grid = {};  // set with either
    AddedField<StoredPicture> picture = {};
    AddedField<bool> needs_account = {};  // true or empty: with a confirmed address
    AddedField<ReturnTerms> returns = {};
    AddedField<std::vector<Question>> questions = {};  // never an empty list
    AddedField<PayLaterTerms> pay_later = {};
    AddedField<Money> resale_fee = {};     // never zero; only in a shop without payouts
    AddedField<Money> address_above = {};  // a larger order is asked for an invoice address
    AddedField<ReturnTerms> exchanges = {};
    bool operator==(const Details&) const = default;
    [[nodiscard]] Pricing pricing() const;  // of a ticket
    [[nodiscard]] Pricing pricing(const std::optional<ExtraTerms>& extra) const;
    [[nodiscard]] Occasion occasion() const;
    [[nodiscard]] std::string searchable_text() const;
    [[nodiscard]] bool lasts_days() const;  // longer than one evening or night
    // The doors, the end and the end of the sale move with the start.
    [[nodiscard]] Details moved_to(TimeMs start) const;
  };
  struct Category {
    std::string name;
    Money price;                            // may be zero
    std::optional<std::uint64_t> capacity;  // general admission
    std::string shares;                     // name of the category whose places it sells, or empty
    AddedField<bool> is_hidden = {};        // true or empty: it needs a code, or the box office
    AddedField<ExtraTerms> extra = {};      // then `capacity` is its quota
    AddedField<SaleWindow> window = {};     // within the show's sale; the box office ignores it
    AddedField<EntryRule> entry = {};
    bool operator==(const Category&) const = default;
    [[nodiscard]] bool is_in_window(TimeMs now) const {
      return !window ||
             (now >= window->opens_at.value_or(now) && now < window->closes_at.value_or(now + 1));
    }
  };
  // A category as the plan names it.
  struct SeatGroup {
    std::string category;
    std::uint64_t seats = 0;
    std::optional<Money> price;  // from the file: sets the price, or adds the category
    AddedField<std::string> name_in_plan = {};  // if the category has been renamed
    bool operator==(const SeatGroup&) const = default;
  };
  struct Rename {  // of a category
    std::string from;
    std::string to;
    bool operator==(const Rename&) const = default;
  };
  // Of a plan that was changed after a publication. Plans with one root agree on their places.
  struct Lineage {
    std::string root;          // a digest
    std::uint64_t places = 0;  // all that seats have or had are below this
    bool operator==(const Lineage&) const = default;
  };
  // The plan's bytes are in events only, because every commit stores the whole state.
  struct StoredPlan {
    std::string digest;
    std::vector<Version> pieces;  // versions of its PlanPieceStored events
    std::vector<SeatGroup> groups;
    AddedField<Lineage> lineage = {};
    bool operator==(const StoredPlan&) const = default;
    [[nodiscard]] std::uint64_t seats() const;
    [[nodiscard]] std::uint64_t places() const { return lineage ? lineage->places : seats(); }
    [[nodiscard]] const std::string& root() const { return lineage ? lineage->root : digest; }
    // The present name of a category that the plan's bytes name.
    [[nodiscard]] std::string category_for(const std::string& name_in_plan) const;
  };
  // Consecutive general admission places. Raising a capacity adds a range.
  struct StandingRange {
    std::uint64_t category = 0;
    std::uint64_t first = 0;
    std::uint64_t count = 0;
    bool operator==(const StandingRange&) const = default;
  };
  struct Quota {
    std::size_t owner = 0;       // the category that has the places
    std::uint64_t capacity = 0;  // how many of its tickets may be held or sold
  };
  // Finds categories by name, ignoring letter case and accents. Folding a name is slow, so this
  // folds each at most once, and none while the names are spelled exactly.
  class CategoryIndex {
   public:
    // The categories must outlive the index and keep their names.
    explicit CategoryIndex(const std::vector<Category>& categories) : categories_(&categories) {}
    [[nodiscard]] std::optional<std::size_t> find(std::string_view name) const;

   private:
    const std::vector<Category>* categories_;
    mutable std::vector<std::string> folded_;  // of the first categories
  };
  // The names of a show's categories and extras differ in more than letter case and accents.
  class CategoryNames {
   public:
    // The error if the name is taken, or else empty.
    Phrase add(const std::string& name);

   private:
    std::vector<std::string> folded_;
  };
  enum class Stage : std::uint8_t { draft = 1, published, stopped, cancelled };
  // The stage together with the sale window.
  enum class Status { draft, scheduled, on_sale, stopped, ended, cancelled };

  // What all dates of a production have in common. Its times count only relative to its start.
  struct Model {
    Details details;
    std::vector<Category> categories;
    std::vector<std::uint64_t> numbers;  // of the categories; a renamed one keeps its number
    StoredPlan plan = {};                // its pieces are in the production's stream
    SeatMarks marks = {};
    bool operator==(const Model&) const = default;
  };
  // What a date of a production has followed last. Whatever differs from it is the date's own.
  struct Origin {
    ProductionId production;
    std::uint64_t revision = 0;
    Model model;
    std::string problem = {};  // why the date could not follow that revision
    bool operator==(const Origin&) const = default;
  };
  // The latest request to publish, stop or cancel all dates.
  struct CommonMove {
    Stage stage = Stage::published;
    std::uint64_t revision = 0;
    bool operator==(const CommonMove&) const = default;
  };
  // The last change of the occasion below cluster version 13.
  struct MissedEdit {
    TimeMs at = 0;
    Occasion before;  // as in Notice
    bool operator==(const MissedEdit&) const = default;
  };

  struct Create {
    UserId seller;
    Details details;
    std::vector<Category> categories;
    AddedField<Origin> origin = {};
    bool operator==(const Create&) const = default;
  };
  struct Edit {  // categories are matched by name
    UserId by;
    Details details;
    std::vector<Category> categories;
    AddedField<bool> follows_up = {};              // S4; ShowService sets it once all nodes can
    AddedField<std::vector<Rename>> renames = {};  // all at once; unknown names are skipped
    AddedField<bool> notes_move = {};              // set like `follows_up`
    bool operator==(const Edit&) const = default;
  };
  struct StorePlanPiece {  // in order; another plan's first piece abandons this import
    UserId by;
    std::string digest;
    std::vector<SeatGroup> groups;
    std::uint64_t index = 0;
    std::uint64_t count = 0;
    std::string bytes;
    AddedField<SeatMarks> marks = {};  // they replace those of the former plan
    AddedField<Lineage> lineage = {};
    AddedField<bool> is_change = {};  // true or empty: ChangePlan adopts it, at any stage
    bool operator==(const StorePlanPiece&) const = default;
  };
  struct MoveTo {              // publish or resume, stop, cancel
    std::optional<UserId> by;  // nullopt: the operator
    Stage stage = Stage::published;
    AddedField<bool> follows_up = {};  // as in Edit
    bool operator==(const MoveTo&) const = default;
  };
  struct FinishCancellation {  // every order has been cancelled or has its refund recorded
    bool operator==(const FinishCancellation&) const = default;
  };
  struct Remind {
    ReminderName name = ReminderName::show_work;
    bool operator==(const Remind&) const = default;
  };
  struct TakeDown {  // by the operator: cancels the show and removes its text
    bool operator==(const TakeDown&) const = default;
  };
  // A seat that an order has stays with it, and the mark applies if it comes back.
  struct MarkSeats {
    UserId by;
    std::vector<std::uint64_t> seats;
    std::optional<bool> is_held;   // nullopt: unchanged
    std::optional<SeatKind> kind;  // likewise
    bool operator==(const MarkSeats&) const = default;
  };
  // S5. Rejected as stale_version if the date takes the model's plan and has not all its pieces.
  struct Follow {
    std::uint64_t revision = 0;
    Model model;
    std::optional<CommonMove> move;
    bool operator==(const Follow&) const = default;
  };
  struct Announce {  // its follow-up mails each holder once
    UserId by;
    ShowMessage message;
    bool operator==(const Announce&) const = default;
  };
  struct SetPicture {
    UserId by;
    std::optional<StoredPicture> picture;  // without its version; nullopt removes the picture
    PictureFiles files;
    bool operator==(const SetPicture&) const = default;
  };
  // Starts the follow-up of changes that were made below cluster version 13. It is recorded as an
  // edit that changes no details. Send it for the version at which they were found.
  struct CatchUp {
    std::optional<MissedEdit> notice;
    bool operator==(const CatchUp&) const = default;
  };
  // Adopts the stored pieces. For a published show, only its allocator may send it.
  struct ChangePlan {
    Version version = 0;  // any other is rejected as stale_version
    std::string digest;
    std::vector<SeatGroup> groups;
    std::optional<Lineage> lineage;
    std::optional<std::uint64_t> first_added;  // the lowest place that the former plan lacks
    SeatMarks marks;
    bool operator==(const ChangePlan&) const = default;
  };
  using Command =
      std::variant<Create, Edit, StorePlanPiece, MoveTo, FinishCancellation, Remind, TakeDown,
                   MarkSeats, Follow, Announce, SetPicture, CatchUp, ChangePlan>;

  struct Created {
    UserId seller;
    Details details;
    std::vector<Category> categories;
    TimeMs at = 0;
    AddedField<Origin> origin = {};
    bool operator==(const Created&) const = default;
  };
  struct Edited {
    Details details;
    std::vector<Category> categories;
    TimeMs at = 0;
    AddedField<bool> follows_up = {};
    AddedField<std::vector<Rename>> renames = {};
    AddedField<MissedEdit> missed = {};  // of CatchUp
    AddedField<TimeMs> former_start = {};
    bool operator==(const Edited&) const = default;
  };
  struct PlanPieceStored {
    std::string digest;
    std::uint64_t index = 0;
    std::string bytes;
    bool operator==(const PlanPieceStored&) const = default;
  };
  struct PlanAdopted {
    std::vector<SeatGroup> groups;
    std::vector<Category> categories;
    AddedField<Lineage> lineage = {};
    bool operator==(const PlanAdopted&) const = default;
  };
  struct Moved {
    Stage stage = Stage::published;
    TimeMs at = 0;
    AddedField<bool> follows_up = {};
    bool operator==(const Moved&) const = default;
  };
  struct CancellationFinished {
    bool operator==(const CancellationFinished&) const = default;
  };
  struct TakenDown {
    TimeMs at = 0;
    bool operator==(const TakenDown&) const = default;
  };
  struct SeatsMarked {
    SeatMarks marks;  // all that the show has now
    bool operator==(const SeatsMarked&) const = default;
  };
  struct Followed {
    Origin origin;
    bool operator==(const Followed&) const = default;
  };
  struct Announced {
    ShowMessage message;
    bool operator==(const Announced&) const = default;
  };
  struct PictureSet {
    std::optional<StoredPicture> picture;
    PictureFiles files;
    bool operator==(const PictureSet&) const = default;
  };
  using Event =
      std::variant<Created, Edited, PlanPieceStored, PlanAdopted, Moved, CancellationFinished,
                   TakenDown, SeatsMarked, Followed, Announced, PictureSet>;

  // A change of which the holders are told.
  struct Notice {
    TimeMs at = 0;    // of its follow-up
    Occasion before;  // equal to the present one if the holders knew different ones
    AddedField<TimeMs> edited_at = {};  // if the follow-up started later; see CatchUp
    bool operator==(const Notice&) const = default;
  };

  struct State {
    UserId seller;
    Details details;
    std::vector<Category> categories;
    Stage stage = Stage::draft;
    StoredPlan plan;
    StoredPlan upload;  // an unfinished import
    std::vector<StandingRange> standing;
    bool was_published = false;
    bool cancellation_finished = false;
    TimeMs created_at = 0;
    TimeMs changed_at = 0;  // last edit or change of stage
    Version version = 0;
    AddedField<TimeMs> follow_up_at = {};  // of the latest one; always grows
    AddedField<Notice> notice = {};        // the latest one
    AddedField<bool> is_taken_down = {};   // true or empty
    AddedField<SeatMarks> marks = {};      // never an empty list
    AddedField<Origin> origin = {};
    // Each former name of a category with its present one, for codes. At most categories_max.
    AddedField<std::vector<Rename>> former_names = {};
    AddedField<std::vector<ShowMessage>> messages = {};  // oldest first
    AddedField<TimeMs> former_start = {};                // before its latest move since publication
    bool operator==(const State&) const = default;

    // By its present name, or else by a former one.
    [[nodiscard]] std::optional<std::size_t> category_once_named(const std::string& name) const;
    [[nodiscard]] bool has_hidden_categories() const;
    [[nodiscard]] std::size_t messages_left(TimeMs now) const;  // that may be sent at once
    [[nodiscard]] const SeatMarks& seat_marks() const;
    // It is a draft, has no plan of its own, and lacks that of the model.
    [[nodiscard]] bool takes_plan_of(const Model& model) const;
    // It is published and not over, and has an earlier state of the production's plan.
    [[nodiscard]] bool lags_behind(const StoredPlan& common, TimeMs now) const;
    [[nodiscard]] bool is_listed() const { return was_published && stage != Stage::cancelled; }
    // Of a published show. Lowering a capacity removes no place, so check quotas() too.
    [[nodiscard]] std::uint64_t places() const;
    [[nodiscard]] std::uint64_t end_of_places() const;  // with those of extras
    // One for each category.
    [[nodiscard]] std::vector<Quota> quotas() const;
    [[nodiscard]] TimeMs sale_closes_at() const;
    // The start or the end of the sale, whichever is later. Resales end then.
    [[nodiscard]] TimeMs trade_ends_at() const;
    [[nodiscard]] std::optional<TimeMs> returns_close_at() const;  // nullopt: it takes none
    [[nodiscard]] Status status(TimeMs now) const;
  };

  // Tells the allocator to read the show again, and to resume cancelling or following up.
  // Follows every change of a published show, and the reminder repeats it while work remains.
  struct Changed {
    bool operator==(const Changed&) const = default;
  };
  using Effect = std::variant<Changed>;
  using Decision = Decided<Event, Effect>;

  static Decision decide(const State* state, const Command& command, TimeMs now);
  static State evolve(const State* state, const Event& event);
  static std::vector<Reminder> reminders(const State& state);
  // Why decide() has answered invalid_show, for the seller.
  static Phrase objection(const State* state, const Command& command);
};

constexpr Show::Stage last_of(Show::Stage) { return Show::Stage::cancelled; }
[[nodiscard]] std::string_view name_of(Show::Status status);
// Whether this edit of a published show needs a follow-up (S4).
[[nodiscard]] bool concerns_tickets(const Show::Details& before, const Show::Details& after);

}  // namespace usher

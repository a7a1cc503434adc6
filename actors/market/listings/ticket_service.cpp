#include "actors/market/listings/ticket_service.hpp"

#include "actors/market/core/hosting.hpp"
#include "actors/market/core/list_query.hpp"
#include "actors/market/core/making.hpp"
#include "actors/market/core/upgrade.hpp"
#include "actors/market/listings/limited_reservations.hpp"
#include "actors/market/listings/listings.hpp"
#include "actors/market/search/list_readers.hpp"
#include "actors/runtime/queries/remote_queries.hpp"
#include "base/text.hpp"

namespace usher {

static void put(ByteWriter& out, TicketSort sort) { out.u8(static_cast<std::uint8_t>(sort)); }
static void get(ByteReader& in, TicketSort& sort) {
  sort = static_cast<TicketSort>(in.u8());
  if (sort > TicketSort::dearest) in.fail();
}

static auto fields(As<TicketSearch> auto& x) { return std::tie(x.sort, x.text, x.page); }
static auto unlisted(As<TicketSearch> auto& x) { return std::tie(x.may_be_stale); }

namespace ticket_detail {
namespace {

struct ForSale {
  static constexpr QueryId id = QueryNumber::for_sale;
  using Item = TicketRow;
  TicketSearch search;

  ListPlan plan(const ListReaders& node) const {
    ListPlan result = paged(node.queue_for(search), search.page);
    if (search.sort == TicketSort::newest || search.sort == TicketSort::dearest)
      result.order = keys_descending;
    result.may_be_stale = search.may_be_stale;
    return result;
  }
  Answered<Page<Item>> read(const ListReaders& node, const ShardScan& scan) const {
    return node.read_for_sale(search, scan);
  }
  std::string share_key() const {
    return query_bytes(search.sort, search.text, search.page.limit, search.page.after);
  }
};

struct TicketsOf {
  static constexpr QueryId id = QueryNumber::tickets_of;
  using Item = TicketRow;
  UserId owner;
  PageRequest page;

  ListPlan plan(const ListReaders& node) const { return paged(node.queue_for(page), page); }
  Answered<Page<Item>> read(const ListReaders& node, const ShardScan& scan) const {
    return list_tickets_of(node.journal(), owner, page, scan);
  }
};

struct TicketHistory {
  static constexpr QueryId id = QueryNumber::ticket_history;
  using Item = HistoryEntry<Ticket>;
  TicketId ticket;
  Piece piece;

  ListPlan plan(const ListReaders& node) const {
    return history_plan(node.runtime(), ticket.slot(), piece);
  }
  Answered<Page<Item>> read(const ListReaders& node, const ShardScan& scan) const {
    return history_page<Ticket>(node.runtime(), ticket, piece, scan);
  }
};

class Service final : public TicketService {
 public:
  Service(RemoteQueries& queries, const ListReaders& readers, LimitedReservations& reservations)
      : queries_(queries), readers_(readers), reservations_(reservations) {
    define_lists<ForSale, TicketsOf, TicketHistory>(queries, readers);
  }

  void ask(TicketId id, Ticket::Command command, AskOptions options,
           Callback<Seen<Ticket>> done) override {
    if (!all_nodes_read(command)) return done(awaits_upgrade());
    if (auto* reserve = std::get_if<Ticket::Reserve>(&command); reserve && reservations_.is_on())
      return reservations_.reserve(id, std::move(*reserve), options, std::move(done));
    queries_.door().ask<Ticket>(id, std::move(command), options, std::move(done));
  }
  void get(TicketId id, TimeMs deadline, Callback<Seen<Ticket>> done) override {
    queries_.door().get<Ticket>(id, deadline, std::move(done));
  }
  std::optional<Seen<Ticket>> peek(const TicketId& id) const override {
    return queries_.door().peek<Ticket>(id);
  }
  void get_stale(TicketId id, TimeMs deadline, Callback<Seen<Ticket>> done) override {
    queries_.door().get_stale<Ticket>(id, deadline, std::move(done));
  }
  std::optional<DurationMs> lag_ms() const override { return queries_.door().lag_ms(); }

  void tickets_for_sale(TicketSearch search, Callback<Page<TicketRow>> done) override {
    run_list(queries_, readers_, ForSale{std::move(search)}, std::move(done));
  }

  void tickets_of(UserId owner, PageRequest page, Callback<Page<TicketRow>> done) override {
    run_list(queries_, readers_, TicketsOf{std::move(owner), std::move(page)}, std::move(done));
  }

  void history(TicketId id, Piece piece,
               Callback<std::vector<HistoryEntry<Ticket>>> done) override {
    run_list(queries_, readers_, TicketHistory{id, std::move(piece)}, rows_only(std::move(done)));
  }

 private:
  RemoteQueries& queries_;
  const ListReaders& readers_;
  LimitedReservations& reservations_;
};

class Offering final : public Making<Ticket, Offered> {
 public:
  Offering(Market& market, Ticket::Listing listing, MadeOnce once, Callback<Offered> done)
      : Making(market, listing.owner, std::move(once), std::move(done)),
        listing_(std::move(listing)) {}

 private:
  TicketId draw() override { return market_.ids.new_ticket_id(); }
  void ask(const TicketId& id, Callback<std::optional<Offered>> done) override {
    auto on_answer = [id, done = std::move(done)](Answered<Seen<Ticket>> ticket) {
      if (!ticket) return done(tl::unexpected(std::move(ticket.error())));
      if (ticket->version != 1) return done(std::optional<Offered>{});
      done(std::optional{Offered{id, *ticket->state}});
    };
    market_.tickets.ask(id, Ticket::Create{listing_}, ask_options(), std::move(on_answer));
  }
  std::optional<Offered> recognised(const TicketId& id, const Ticket::State& first) const override {
    // Release 0.1.0 and tickets.titles = "any" store the title without normalizing it.
    if (first.listing.owner != listing_.owner || first.listing.price != listing_.price ||
        normal_form(first.listing.title) != normal_form(listing_.title))
      return std::nullopt;
    return Offered{id, first};
  }

  void history(const TicketId& id, Piece piece,
               Callback<std::vector<HistoryEntry<Ticket>>> done) override {
    market_.tickets.history(id, std::move(piece), std::move(done));
  }

  const Ticket::Listing listing_;
};

}  // namespace
}  // namespace ticket_detail

std::unique_ptr<TicketService> make_ticket_service(RemoteQueries& queries,
                                                   const ListReaders& readers,
                                                   LimitedReservations& reservations) {
  return std::make_unique<ticket_detail::Service>(queries, readers, reservations);
}

void offer_ticket(Market& market, Ticket::Listing listing, MadeOnce once, Callback<Offered> done) {
  std::make_shared<ticket_detail::Offering>(market, std::move(listing), once, std::move(done))
      ->start();
}

}  // namespace usher

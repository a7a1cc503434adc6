#include "actors/market/tickets/ticket_service.hpp"

#include "actors/market/core/answers.hpp"
#include "actors/market/core/hosting.hpp"
#include "actors/market/core/list_query.hpp"
#include "actors/market/core/making.hpp"
#include "actors/market/search/list_readers.hpp"
#include "actors/market/tickets/buyer_limit.hpp"
#include "actors/market/tickets/listings.hpp"
#include "actors/runtime/door.hpp"
#include "actors/runtime/queries/remote_queries.hpp"
#include "actors/runtime/tasks/door_tasks.hpp"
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
  Service(RemoteQueries& queries, const ListReaders& readers, BuyerLimit& reservations)
      : queries_(queries), readers_(readers), reservations_(reservations) {
    define_lists<ForSale, TicketsOf, TicketHistory>(queries, readers);
  }

  Task<Seen<Ticket>> ask(TicketId id, Ticket::Command command, AskOptions options) override {
    auto* reserve = std::get_if<Ticket::Reserve>(&command);
    if (!reserve || !reservations_.limits_reservations())
      return usher::ask<Ticket>(queries_.door(), id, std::move(command), options);
    return from_callback<Seen<Ticket>>([this, id, reservation = std::move(*reserve),
                                        options](Callback<Seen<Ticket>> done) mutable {
      reservations_.reserve(id, std::move(reservation), options, std::move(done));
    });
  }
  Task<Seen<Ticket>> get(TicketId id, TimeMs deadline) override {
    return usher::get<Ticket>(queries_.door(), id, deadline);
  }
  std::optional<Seen<Ticket>> peek(const TicketId& id) const override {
    return queries_.door().peek<Ticket>(id);
  }
  Task<Seen<Ticket>> get_stale(TicketId id, TimeMs deadline) override {
    return from_callback<Seen<Ticket>>([this, id, deadline](Callback<Seen<Ticket>> done) {
      queries_.door().get_stale<Ticket>(id, deadline, std::move(done));
    });
  }
  std::optional<DurationMs> lag_ms() const override { return queries_.door().lag_ms(); }

  Task<Page<TicketRow>> tickets_for_sale(TicketSearch search) override {
    return read_list(queries_, readers_, ForSale{std::move(search)});
  }

  Task<Page<TicketRow>> tickets_of(UserId owner, PageRequest page) override {
    return read_list(queries_, readers_, TicketsOf{std::move(owner), std::move(page)});
  }

  Task<std::vector<HistoryEntry<Ticket>>> history(TicketId id, Piece piece) override {
    return rows_only(read_list(queries_, readers_, TicketHistory{id, std::move(piece)}));
  }

 private:
  RemoteQueries& queries_;
  const ListReaders& readers_;
  BuyerLimit& reservations_;
};

struct Offering {
  using Made = Offered;
  Market& market;
  Ticket::Listing listing;

  const UserId& user() const { return listing.owner; }
  TicketId draw() const { return market.ids.new_ticket_id(); }
  Task<Seen<Ticket>> ask(const TicketId& id, AskOptions options) const {
    return market.tickets.ask(id, Ticket::Create{listing}, options);
  }
  std::optional<Offered> made(const TicketId& id, const Seen<Ticket>& ticket) const {
    if (ticket.version != 1) return std::nullopt;
    return Offered{id, *ticket.state};
  }
  Task<std::vector<HistoryEntry<Ticket>>> history(const TicketId& id, Piece piece) const {
    return market.tickets.history(id, std::move(piece));
  }
  std::optional<Offered> recognised(const TicketId& id, const Ticket::State& first) const {
    // Release 0.1.0 and the course's profile store the title without normalizing it.
    if (first.listing.owner != listing.owner || first.listing.price != listing.price ||
        normal_form(first.listing.title) != normal_form(listing.title))
      return std::nullopt;
    return Offered{id, first};
  }
};

}  // namespace
}  // namespace ticket_detail

std::unique_ptr<TicketService> make_ticket_service(RemoteQueries& queries,
                                                   const ListReaders& readers,
                                                   BuyerLimit& reservations) {
  return std::make_unique<ticket_detail::Service>(queries, readers, reservations);
}

Task<Offered> offer_ticket(Market& market, Ticket::Listing listing, MadeOnce once) {
  return make_once(market, std::move(once), ticket_detail::Offering{market, std::move(listing)});
}

}  // namespace usher

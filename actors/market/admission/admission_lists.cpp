// The registered queries behind AdmissionService.
#include "actors/market/admission/admission_service.hpp"
#include "actors/market/core/list_query.hpp"
#include "actors/market/core/rows.hpp"
#include "actors/market/search/list_readers.hpp"
#include "actors/market/tickets/hidden_listings.hpp"
#include "actors/runtime/projections/view_page.hpp"
#include "actors/runtime/queries/list_query.hpp"

namespace usher {
namespace admission_query {
namespace {

RowQuery newest_first(View view, std::string prefix) {
  RowQuery query;
  query.view = static_cast<std::uint8_t>(view);
  query.prefix = std::move(prefix);
  query.direction = Direction::descending;
  return query;
}

struct SoldTickets {
  static constexpr QueryId id = QueryNumber::sold_tickets;
  using Item = TicketRow;
  using Kind = TicketSelection::Kind;
  TicketSelection wanted;
  PageRequest page;

  [[nodiscard]] ListPlan plan(const ListReaders& node) const {
    ListPlan result = paged(node.runtime().lists, page, keys_descending);
    if (wanted.show) result.shard = node.runtime().shards.shard_of(wanted.show->slot());
    return result;
  }
  [[nodiscard]] Answered<Page<Item>> read(const ListReaders& node, const ShardScan& scan) const {
    if (wanted.kind == Kind::bought_by) return read_bought(node, scan);
    const bool is_seller = wanted.kind == Kind::sold_by;
    RowQuery query = newest_first(is_seller ? View::tickets_by_owner : View::tickets_by_recipient,
                                  owner_prefix(wanted.user));
    if (wanted.show) query = newest_first(View::tickets_by_show, show_prefix(*wanted.show));
    std::size_t examined = 0;
    return read_view_page<Ticket, TicketRow>(
        node.journal(), std::move(query), page, scan, [&] { return examined >= page.limit; },
        [&](const TicketRow& row) {
          ++examined;
          return !is_seller || (row.state.listing.owner == wanted.user && row.state.sale() &&
                                !row.state.is_extra());
        });
  }
  [[nodiscard]] Answered<Page<Item>> read_bought(const ListReaders& node,
                                                 const ShardScan& scan) const {
    const auto orders = read_view_page<Order, OrderRow>(
        node.journal(), newest_first(View::orders_by_buyer, owner_prefix(wanted.user)), page, scan);
    if (!orders) return std::unexpected(orders.error());
    Page<Item> found{{}, orders->next};
    for (std::size_t i = 0; i < orders->rows.size(); ++i) {
      const OrderRow& order = orders->rows[i];
      const std::size_t before = found.rows.size();
      for (const LineItem& item : order.state.items()) {
        if (order.state.status != Order::Status::complete || order.state.find_return(item.ticket) ||
            order.state.is_extra(item.ticket))
          continue;
        const ShardNumber shard = node.runtime().shards.shard_of(item.ticket.slot());
        const auto ticket = stored_aggregate<Ticket>(node.journal(), shard, item.ticket);
        if (!ticket || !ticket->state) return failed_with(Failure::unavailable);
        const Ticket::Hold* sale = ticket->state->sale();
        if (sale && sale->order == order.id && !sale->transferred)
          found.rows.push_back({item.ticket, ticket->version, *ticket->state});
      }
      scan.set_rows(i, found.rows.size() - before);
    }
    return found;
  }
};

struct Takedowns {
  static constexpr QueryId id = QueryNumber::takedowns;
  using Item = TicketId;
  PageRequest page;

  [[nodiscard]] ListPlan plan(const ListReaders& node) const {
    return {node.runtime().lists, page.client, page.limit, keys_descending};
  }
  [[nodiscard]] Answered<Page<Item>> read(const ListReaders& node, const ShardScan& scan) const {
    const auto rows = read_view_page<Ticket, TicketRow>(
        node.journal(), newest_first(View::tickets_taken_down, {}), page, scan);
    if (!rows) return std::unexpected(rows.error());
    Page<Item> ids{{}, rows->next};
    for (const TicketRow& row : rows->rows) ids.rows.push_back(row.id);
    return ids;
  }
};

struct ShowTakedowns {
  static constexpr QueryId id = QueryNumber::show_takedowns;
  using Item = TicketId;
  PageRequest page;

  [[nodiscard]] ListPlan plan(const ListReaders& node) const {
    return paged(node.runtime().lists, page);
  }
  [[nodiscard]] Answered<Page<Item>> read(const ListReaders& node, const ShardScan& scan) const {
    const RowQuery query{static_cast<std::uint8_t>(View::shows_taken_down),
                         {},
                         page.after ? from_hex(*page.after) : std::nullopt};
    const auto rows = node.journal().read_rows(query, page.limit);
    if (!rows) return failed_with(Failure::unavailable);
    Page<Item> ids;
    for (const Row& row : *rows) {
      const auto show = show_in(row);
      if (!show || !scan.covers(row.shard)) continue;
      ids.rows.emplace_back(show->bytes());
      scan.add_entry(row.key);
    }
    if (rows->size() == page.limit) ids.next = to_hex(rows->back().key);
    return ids;
  }
};

}  // namespace
}  // namespace admission_query

void AdmissionService::define_queries() {
  define_list<admission_query::SoldTickets>(queries_, readers_);
  define_list<admission_query::Takedowns>(queries_, readers_);
  define_list<admission_query::ShowTakedowns>(queries_, readers_);
}

Task<Page<TicketRow>> AdmissionService::tickets(TicketSelection selection, PageRequest page) {
  return read_list(queries_, readers_,
                   admission_query::SoldTickets{std::move(selection), std::move(page)});
}

Task<Page<TicketId>> AdmissionService::takedowns(Takedown kind, PageRequest page) {
  if (kind == Takedown::show)
    return read_list(queries_, readers_, admission_query::ShowTakedowns{std::move(page)});
  return read_list(queries_, readers_, admission_query::Takedowns{std::move(page)});
}

}  // namespace usher

// The shop's own allocator, in a whole node without HTTP. It does its real work for each party
// instead of Sale::work(), and commits to its own journal.
#include <algorithm>
#include <future>
#include <memory>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

#include "actors/market/domain/shows/show_ids.hpp"
#include "actors/market/shows/allocation/allocation_service.hpp"
#include "actors/market/shows/seating/seat_plan.hpp"
#include "actors/market/shows/show_service.hpp"
#include "bench/lab/on_sale/caf_client.hpp"
#include "bench/lab/on_sale/strategies.hpp"
#include "bench/lab/scratch_folder.hpp"
#include "bench/local_node.hpp"

namespace usher::lab::on_sale {
namespace {

constexpr DurationMs day_ms = 86'400'000;  // no hold or request expires during a run
constexpr const char* stalls = "Stalls";

template <class T>
T result_of(Task<T> task) {
  const auto promise = std::make_shared<std::promise<Answered<T>>>();
  std::move(task).start([promise](Answered<T> answer) { promise->set_value(std::move(answer)); });
  Answered<T> answer = promise->get_future().get();
  if (!answer)
    throw std::runtime_error("the shop refused a request: " + message_of(answer.error()).english());
  return *std::move(answer);
}

std::string encoded_hall(std::uint32_t rows) {
  SeatPlan hall{{stalls}, {stalls}, {}, {}};
  for (std::uint32_t row = 0; row < rows; ++row) {
    hall.rows.push_back({0, std::to_string(row + 1), row * seats_per_row, seats_per_row});
    for (std::uint32_t seat = 0; seat < seats_per_row; ++seat)
      hall.seats.push_back({std::to_string(seat + 1), row, 0, 0, 0, seat > 0});
  }
  return encode_plan(hall);
}

std::vector<Show::Command> publication(std::uint32_t rows, TimeMs now) {
  constexpr std::size_t piece_bytes = Show::plan_piece_bytes_max;
  const UserId seller{"seller"};
  Show::Details details;
  details.title = details.venue = "Concert";
  details.time_zone = "UTC";
  details.starts_at = now + 30 * day_ms;
  std::vector<Show::Command> commands{
      Show::Create{seller, details, {{stalls, Money{2'000}, {}, ""}}}};
  const std::string hall = encoded_hall(rows);
  const std::vector<Show::SeatGroup> groups{{stalls, std::uint64_t{rows} * seats_per_row, {}}};
  const std::size_t pieces = (hall.size() + piece_bytes - 1) / piece_bytes;
  for (std::size_t piece = 0; piece < pieces; ++piece)
    commands.emplace_back(Show::StorePlanPiece{seller, "plan", groups, piece, pieces,
                                               hall.substr(piece * piece_bytes, piece_bytes)});
  commands.emplace_back(Show::MoveTo{seller, Show::Stage::published});
  return commands;
}

std::string free_seats_of(Market& market, const ShowId& show) {
  const Allocator::ReadAvailability read{.with_seats = true};
  return result_of(market.allocation.allocate(show, read, market.now() + day_ms))
      .state->availability.free_seats;
}

std::vector<ShowId> publish_shows(Market& market, const Plan& plan) {
  constexpr std::uint32_t slot_step = 1'025;  // spreads the shows evenly over the shards
  const std::vector<Show::Command> commands = publication(plan.rows, market.now());
  std::vector<ShowId> shows;
  for (std::uint32_t number = 0; number < plan.settings.shows; ++number) {
    const auto slot = static_cast<Slot>(number * slot_step);
    const ShowId show = aligned_show_id(ShowId::mint(market.now(), slot, 0).bytes());
    for (const Show::Command& command : commands)
      result_of(market.shows.ask(show, command, {market.now() + day_ms, std::nullopt}));
    free_seats_of(market, show);  // starts the allocator before the sale opens
    shows.push_back(show);
  }
  return shows;
}

std::vector<TicketId> tickets_of(const Party& party, const ShowId& show) {
  std::vector<TicketId> tickets;
  for (std::uint32_t seat = 0; seat < seats_per_row; ++seat)
    if ((party.seats >> seat & 1) != 0)
      tickets.push_back(ticket_at(show, party.row * seats_per_row + seat));
  return tickets;
}

Verdict verdict_of(const Answered<Seen<Allocator>>& answer, const std::vector<TicketId>& wanted) {
  if (!answer)
    return is(answer.error(), Rejection::ticket_reserved) ? Verdict::refused : Verdict::failed;
  const auto& seats = answer->state->order->show->seats;
  return std::ranges::equal(seats, wanted, {}, &OrderedSeat::ticket) ? Verdict::held
                                                                     : Verdict::failed;
}

void ask_for_hold(Market& market, const ShowId& show, PartyIndex index, const Party& party,
                  Sale& sale) {
  const TimeMs now = market.now();
  std::vector<TicketId> wanted = tickets_of(party, show);
  Allocator::Hold hold{
      OrderId::mint(now, show.slot(), index), UserId{std::to_string(index)}, {}, day_ms};
  for (const TicketId& ticket : wanted) hold.items.push_back({{}, 1, false, ticket});
  market.allocation.allocate(show, std::move(hold), now + day_ms)
      .start([&sale, index, wanted = std::move(wanted)](const Answered<Seen<Allocator>>& answer) {
        sale.answer(index, verdict_of(answer, wanted));
      });
}

std::vector<Seats> taken_in(Market& market, const std::vector<ShowId>& shows, std::uint32_t rows) {
  std::vector<Seats> taken;
  for (const ShowId& show : shows) {
    const std::string free = free_seats_of(market, show);
    for (std::uint32_t place = 0; place < rows * seats_per_row; ++place) {
      if (place % seats_per_row == 0) taken.push_back(0);
      const bool is_free = (free.at(place / 8) >> place % 8 & 1) != 0;
      if (!is_free) taken.back() |= Seats{1} << place % seats_per_row;
    }
  }
  return taken;
}

}  // namespace

std::uint32_t shop_rows_max() { return Show::places_max / seats_per_row; }

History sell_with_shop(const Plan& plan) {
  const ScratchFolder folder;
  Sale sale{plan, /*has_own_log=*/true};
  RocksdbOptions disk;
  disk.syncs = plan.settings.is_durable;
  MarketOptions options;
  options.scheduler_threads = plan.settings.threads;
  bench::LocalNode node{folder.path(), disk, options};
  Market& market = node.market();
  const std::vector<ShowId> shows = publish_shows(market, plan);
  const std::uint64_t commits_before = node.gauges().commits;
  run_client(node.system(), sale, [&](PartyIndex index) {
    const Party& party = plan.parties[index];
    ask_for_hold(market, shows[party.show], index, party, sale);
  });
  History history = sale.finish();
  if (disk.syncs) history.syncs = node.gauges().commits - commits_before;
  history.taken = taken_in(market, shows, plan.rows);
  INVARIANT(node.stop());
  return history;
}

}  // namespace usher::lab::on_sale

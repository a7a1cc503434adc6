#include "tests/sim/placement/move_clients.hpp"

#include <algorithm>
#include <string>
#include <variant>

#include "actors/market/tickets/ticket_service.hpp"

namespace usher::sim {
namespace {

constexpr DurationMs move_client_patience_ms = 5'000;

UserId seller_id(std::size_t seller) { return UserId{"seller-" + std::to_string(seller)}; }

}  // namespace

template <class T, class Check>
Callback<T> MoveClients::expect(const char* request, Check check) {
  ++waiting;
  return [this, request, check, may_fail = tolerates_failures](const Answered<T>& answer) {
    --waiting;
    if (answer) return check(*answer);
    const auto* failure = std::get_if<Failure>(&answer.error().why);
    if (!failure)
      findings_.report("reads", std::string{request} + " was rejected");
    else if (!may_fail && !tolerates_failures)
      findings_.report("availability", std::string{request} + " failed without a fault: " +
                                           std::string{usher::name_of(*failure)});
  };
}

void MoveClients::act(Market& market) {
  const std::size_t seller = dice_.below(sellers);
  if (acknowledged_[seller].empty() || dice_.one_in(3)) return create(market, seller);
  dice_.one_in(2) ? read(market, dice_.any_of(acknowledged_[seller])) : list(market, seller);
}

void MoveClients::list_everything(Market& market) {
  for (std::size_t seller = 0; seller < sellers; ++seller) list(market, seller);
}

void MoveClients::create(Market& market, std::size_t seller) {
  const auto note = [this, seller](const Offered& made) {
    acknowledged_[seller].push_back(made.id);
  };
  offer_ticket(market, {seller_id(seller), "Concert", Money{2'000}},
               {{}, market.now() + move_client_patience_ms})
      .start(expect<Offered>("a creation", note));
}

void MoveClients::read(Market& market, TicketId id) {
  using History = std::vector<HistoryEntry<Ticket>>;
  market.tickets.get(id, market.now() + move_client_patience_ms)
      .start(expect<Seen<Ticket>>("a read", [](const Seen<Ticket>&) {}));
  market.tickets.history(id, {0, 10})
      .start(expect<History>("a history", [this](const History& history) {
        if (history.size() != 1)
          findings_.report("reads", "a history is not the ticket's one event");
      }));
}

void MoveClients::list(Market& market, std::size_t seller) {
  const auto check = [this, expected = acknowledged_[seller]](const Page<TicketRow>& page) {
    for (const TicketId& id : expected)
      if (std::ranges::count(page.rows, id, &TicketRow::id) != 1)
        findings_.report("reads", "an acknowledged ticket is not listed exactly once");
  };
  market.tickets.tickets_of(seller_id(seller), {1'000, {}})
      .start(expect<Page<TicketRow>>("a list", check));
}

}  // namespace usher::sim

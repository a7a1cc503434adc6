// Clients that create, read and list tickets through any node while replicas move.
#pragma once

#include <vector>

#include "actors/market/market.hpp"
#include "tests/sim/findings.hpp"
#include "tests/support/dice.hpp"

namespace usher::sim {

class MoveClients {
 public:
  MoveClients(Findings& findings, test::Dice& dice) : findings_(findings), dice_(dice) {}

  void act(Market& market);
  void list_everything(Market& market);

  bool tolerates_failures = false;  // of the requests that begin from now on
  std::size_t waiting = 0;

 private:
  static constexpr std::size_t sellers = 16;  // keeps each list on one page

  void create(Market& market, std::size_t seller);
  void read(Market& market, TicketId id);
  void list(Market& market, std::size_t seller);
  template <class T, class Check>
  Callback<T> expect(const char* request, Check check);

  Findings& findings_;
  test::Dice& dice_;
  std::vector<std::vector<TicketId>> acknowledged_{sellers};
};

}  // namespace usher::sim

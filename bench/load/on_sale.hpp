// The on-sale of one show. Each buyer asks for one to six seats together, then pays or cancels.
#pragma once

#include <limits>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "bench/load/world.hpp"

namespace usher::bench {

struct OnSale {
  std::string show;
  std::string category;
  std::size_t first_buyer = 0;
  std::size_t buyers = 200'000;
  std::size_t abandon_percent = 10;
  std::size_t seats_max = std::numeric_limits<std::size_t>::max();  // no buyer starts after these
  bool holds_only = false;                                          // nobody pays or cancels
  bool retries = false;  // send idempotency keys, and repeat after a 503 or a lost connection
};

struct OnSaleResult {
  Tally tally;
  // Counts and times. Unless `holds_only`, also what reading every order back has shown.
  nlohmann::json figures;
  std::vector<std::string> problems;
};

// `world` needs `first_buyer + buyers` buyers.
[[nodiscard]] OnSaleResult run_on_sale(const World& world, const OnSale& sale, Plan plan,
                                       std::size_t connections);

}  // namespace usher::bench

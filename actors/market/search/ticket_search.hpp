// What a visitor can ask of the list of tickets for sale.
#pragma once

#include <cstdint>
#include <string>

#include "actors/market/core/answers.hpp"

namespace usher {

enum class TicketSort : std::uint8_t { oldest, newest, cheapest, dearest };

struct TicketSearch {
  TicketSort sort = TicketSort::oldest;
  std::string text;  // only titles that contain all its words; empty: all
  PageRequest page;
  bool may_be_stale = false;  // TicketService::lag_ms
};

}  // namespace usher

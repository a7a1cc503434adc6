// The client of the strategies that use CAF. It runs on the scheduler's own threads, so these
// strategies get no more threads than the others.
#pragma once

#include <functional>

#include "bench/lab/on_sale/sale.hpp"

namespace caf {
class actor_system;
}

namespace usher::lab::on_sale {

// Opens the sale, and calls `send` for each party when it is due. Returns when the sale is closed.
void run_client(caf::actor_system& system, Sale& sale, std::function<void(PartyIndex)> send);

}  // namespace usher::lab::on_sale

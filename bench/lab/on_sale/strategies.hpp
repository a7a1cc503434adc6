// The strategies of the on-sale. Each prepares its halls, sells to the plan's parties on
// `settings.threads` worker threads, and returns what happened.
#pragma once

#include <cstdint>

#include "bench/lab/on_sale/history.hpp"
#include "bench/lab/on_sale/plan.hpp"

namespace usher::lab::on_sale {

// Does the work of each decision and the commits, but has no seats. Its answers mean nothing.
[[nodiscard]] History sell_as_control(const Plan& plan);
[[nodiscard]] History sell_with_show_locks(const Plan& plan);
[[nodiscard]] History sell_with_row_locks(const Plan& plan);
[[nodiscard]] History sell_optimistically(const Plan& plan);
// Wrong on purpose, to test the check: it is optimistic, but does not validate.
[[nodiscard]] History sell_without_validation(const Plan& plan);
[[nodiscard]] History sell_with_actors(const Plan& plan);
[[nodiscard]] History sell_with_erlang(const Plan& plan);
[[nodiscard]] History sell_with_shop(const Plan& plan);

// The largest hall that the shop accepts.
[[nodiscard]] std::uint32_t shop_rows_max();

}  // namespace usher::lab::on_sale

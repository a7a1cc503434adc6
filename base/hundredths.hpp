// Release 0.1.0 stored every price in hundredths, whatever the currency. Stored events never
// change, so its data directories keep that unit.
#pragma once

#include "base/currency.hpp"

namespace usher {

// The same currency with two decimals, in static storage. find_currency must know the code.
[[nodiscard]] const Currency& in_hundredths(const Currency& currency);

// False if in_hundredths changed the number of decimals.
[[nodiscard]] bool has_iso_decimals(const Currency& currency);

}  // namespace usher

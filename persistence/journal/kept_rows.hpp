// Rows that follow from no record: whoever writes them overwrites them, and nobody can make them
// anew. What is derived again from the records leaves them as they are.
#pragma once

#include <cstdint>

namespace usher {

// The numbers of their views begin here.
inline constexpr std::uint8_t kept_views_from = 0xf0;

}  // namespace usher

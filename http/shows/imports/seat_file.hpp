// The limit on the body of an upload.
#pragma once

#include <cstddef>

namespace usher::http {

// Room for Show::places_max seats in an indented pretix plan.
inline constexpr std::size_t seat_file_bytes_max = 96 * 1024 * 1024;

}  // namespace usher::http

// The one kind of request that may have a large body.
#pragma once

#include <cstddef>
#include <string_view>

namespace usher::http {

// Room for Show::places_max seats in an indented pretix plan.
inline constexpr std::size_t seat_file_bytes_max = 96 * 1024 * 1024;
// Whether this request may have such a body: it uploads seats or a picture.
[[nodiscard]] bool is_show_upload(std::string_view method, std::string_view target);

}  // namespace usher::http

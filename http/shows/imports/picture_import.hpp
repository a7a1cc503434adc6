// Turns an uploaded photo or poster into the files that the shop serves, with libvips' programs.
#pragma once

#include <cstddef>
#include <cstdint>
#include <expected>
#include <string>
#include <string_view>

#include "actors/market/domain/shows/picture.hpp"

namespace usher::http {

inline constexpr std::size_t picture_upload_mib_max = 20;
inline constexpr std::uint64_t picture_megapixels_max = 70;

enum class PictureFault : std::uint8_t {
  too_many_bytes,
  unknown_format,
  too_many_pixels,
  unreadable,
  too_slow,
  no_converter
};

// What can be told from the size and the first bytes alone.
[[nodiscard]] std::expected<void, PictureFault> check_picture(std::string_view upload);
// Blocks, usually for less than a second.
[[nodiscard]] std::expected<PictureFiles, PictureFault> import_picture(std::string_view upload);

// Likewise. The result is a small PNG file that keeps the transparency.
[[nodiscard]] std::expected<std::string, PictureFault> import_logo(std::string_view upload);

}  // namespace usher::http

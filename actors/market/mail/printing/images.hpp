// A ticket's QR code and the shop's logo, as page operators.
#pragma once

#include <string>
#include <string_view>

#include "actors/market/mail/printing/drawing.hpp"

namespace usher::pdf {

// A square with sides of `size` points, without its quiet zone.
[[nodiscard]] Drawing qr_code(std::string_view text, double size);

// Its longer side has `size` points. It is empty unless `png` is a PNG file. The reference is valid
// until this thread's next call.
[[nodiscard]] const Drawing& png_image(const std::string& png, double size);

}  // namespace usher::pdf

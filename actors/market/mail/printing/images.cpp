#include "actors/market/mail/printing/images.hpp"

#include <cairo.h>
#include <zint.h>

#include <algorithm>
#include <cstdint>
#include <format>
#include <map>
#include <ranges>
#include <span>
#include <stdexcept>
#include <tuple>

#include "base/recent_map.hpp"

namespace usher::pdf {
namespace {

using Surface = Owned<cairo_surface_t, cairo_surface_destroy>;

// Its bitmap has one character for each module, and '1' is dark.
Owned<zint_symbol, ZBarcode_Delete> encoded(std::string_view text) {
  constexpr int medium_error_correction = 2;
  // A ticket code is mostly a signature. Its modules are random under every mask, and comparing
  // the masks is two thirds of the work. Shorter codes are padded with a pattern.
  constexpr std::size_t random_bytes_min = 100;
  constexpr int mask_2 = (2 + 1) << 8;
  Owned<zint_symbol, ZBarcode_Delete> symbol{ZBarcode_Create()};
  if (!symbol) throw std::bad_alloc{};
  symbol->symbology = BARCODE_QRCODE;
  symbol->option_1 = medium_error_correction;
  symbol->option_3 = text.size() >= random_bytes_min ? mask_2 : 0;
  symbol->scale = 0.5;
  symbol->output_options = OUT_BUFFER_INTERMEDIATE;
  if (ZBarcode_Encode_and_Buffer(symbol.get(), reinterpret_cast<const unsigned char*>(text.data()),
                                 static_cast<int>(text.size()), 0) >= ZINT_ERROR)
    throw std::runtime_error{std::format("cannot make a QR code: {}", +symbol->errtxt)};
  return symbol;
}

// Null unless it is a PNG file. Each pixel is alpha, red, green and blue, from the highest byte.
Surface decoded(std::string_view png) {
  const auto read = [](void* from, unsigned char* bytes, unsigned size) noexcept {
    auto& rest = *static_cast<std::string_view*>(from);
    if (rest.size() < size) return CAIRO_STATUS_READ_ERROR;
    std::copy_n(rest.begin(), size, bytes);
    rest.remove_prefix(size);
    return CAIRO_STATUS_SUCCESS;
  };
  const Surface file{cairo_image_surface_create_from_png_stream(read, &png)};
  if (cairo_surface_status(file.get()) != CAIRO_STATUS_SUCCESS) return {};
  Surface image{cairo_image_surface_create(CAIRO_FORMAT_ARGB32,
                                           cairo_image_surface_get_width(file.get()),
                                           cairo_image_surface_get_height(file.get()))};
  const Owned<cairo_t, cairo_destroy> pen{cairo_create(image.get())};
  cairo_set_source_surface(pen.get(), file.get(), 0, 0);
  cairo_paint(pen.get());
  cairo_surface_flush(image.get());
  if (cairo_status(pen.get()) != CAIRO_STATUS_SUCCESS) return {};
  return image;
}

Drawing draw_png(std::string_view png, double size) {
  const Surface image = decoded(png);
  if (!image) return {};
  const int width = cairo_image_surface_get_width(image.get());
  const int height = cairo_image_surface_get_height(image.get());
  std::string colours, opacities;
  for (const std::uint32_t pixel :
       std::span{reinterpret_cast<const std::uint32_t*>(cairo_image_surface_get_data(image.get())),
                 static_cast<std::size_t>(width) * static_cast<std::size_t>(height)}) {
    const std::uint32_t alpha = pixel >> 24;
    opacities += static_cast<char>(alpha);
    for (const unsigned shift : {16U, 8U, 0U})  // cairo has multiplied them by alpha
      colours +=
          static_cast<char>(alpha == 0 ? 0 : ((pixel >> shift & 255) * 255 + alpha / 2) / alpha);
  }
  const std::string entries = std::format(
      "/Type/XObject/Subtype/Image/Width {}/Height {}/BitsPerComponent 8"
      "/Interpolate true/ColorSpace",
      width, height);
  Object object{entries + "/DeviceRGB", colours};
  object.refer_to("/SMask", {entries + "/DeviceGray", opacities});
  Drawing drawing{{}, {std::make_shared<const Resource>(Resource::Kind::x_object, png, object)}};
  const double scale = size / std::max(width, height);
  append(drawing.operators, width * scale, " 0 0 ", -height * scale, " 0 ", height * scale, " cm ",
         drawing.resources.front()->name, " Do ");
  return drawing;
}

}  // namespace

// An inline image with one bit for each pixel. Some viewers smooth every image, so a module has
// four pixels each way, and its edges stay sharp there.
Drawing qr_code(std::string_view text, double size) {
  constexpr int module_pixels = 4;
  const auto symbol = encoded(text);
  const int modules = symbol->bitmap_width;
  Drawing drawing;
  std::string& out = drawing.operators;
  append(out, size, " 0 0 ", -size, " 0 ", size, " cm BI/IM true/D[1 0]/W ",
         modules * module_pixels, "/H ", modules * module_pixels, " ID ");
  std::string line(static_cast<std::size_t>(modules + 1) / 2, '\0');
  for (const auto row : std::span{symbol->bitmap, static_cast<std::size_t>(modules * modules)} |
                            std::views::chunk(modules)) {
    for (std::size_t x = 0; x < row.size(); x += 2)
      line[x / 2] = static_cast<char>((row[x] == '1' ? 0xf0 : 0) |
                                      (x + 1 < row.size() && row[x + 1] == '1' ? 0x0f : 0));
    for (int copy = 0; copy < module_pixels; ++copy) out += line;
  }
  out += "\nEI ";
  return drawing;
}

const Drawing& png_image(const std::string& png, double size) {
  thread_local RecentMap<std::map<std::tuple<double, std::string>, Drawing, std::less<>>> drawn{2};
  const Drawing* known = drawn.find(std::tie(size, png));
  return known ? *known : drawn.add({size, png}, draw_png(png, size));
}

}  // namespace usher::pdf

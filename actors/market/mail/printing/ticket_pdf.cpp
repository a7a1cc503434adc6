#include "actors/market/mail/printing/ticket_pdf.hpp"

#include <qrencode.h>

#include <algorithm>
#include <bit>

#include "actors/market/domain/colour.hpp"
#include "actors/market/mail/printing/pdf_page.hpp"

namespace usher {
namespace pdf {
namespace {

constexpr double code_size = 230, label_width = 100, logo_size = 96, band_height = 14;
constexpr double title_height_max = 100, fact_height_max = 40;

// Some viewers smooth every image. With several pixels to a module, its edges stay sharp there.
constexpr int module_pixels = 4;

using Image = Owned<cairo_surface_t, cairo_surface_destroy>;

// One bit for each pixel, which a PDF stores much faster than a rectangle for each module.
Image mask_of(const QRcode& qr) {
  static_assert(std::endian::native == std::endian::little, "the first pixel is the lowest bit");
  constexpr int modules_per_byte = 8 / module_pixels, dark = (1 << module_pixels) - 1;
  const int size = qr.width * module_pixels;
  Image mask{cairo_image_surface_create(CAIRO_FORMAT_A1, size, size)};
  unsigned char* line = cairo_image_surface_get_data(mask.get());
  if (!line) return {};
  const std::ptrdiff_t stride = cairo_image_surface_get_stride(mask.get());
  for (int y = 0; y < qr.width; ++y, line += module_pixels * stride) {
    for (int x = 0; x < qr.width; ++x)
      line[x / modules_per_byte] |= static_cast<unsigned char>(
          (qr.data[y * qr.width + x] & 1) * dark << x % modules_per_byte * module_pixels);
    for (int copy = 1; copy < module_pixels; ++copy)
      std::copy_n(line, stride, line + copy * stride);
  }
  cairo_surface_mark_dirty(mask.get());
  return mask;
}

bool draw_code(cairo_t* page, const std::string& code) {
  const Owned<QRcode, QRcode_free> qr{
      QRcode_encodeString(code.c_str(), 0, QR_ECLEVEL_M, QR_MODE_8, /*casesensitive=*/1)};
  const Image mask = qr ? mask_of(*qr) : nullptr;
  if (!mask) return false;
  const Owned<cairo_pattern_t, cairo_pattern_destroy> pattern{
      cairo_pattern_create_for_surface(mask.get())};
  cairo_pattern_set_filter(pattern.get(), CAIRO_FILTER_NEAREST);
  const double scale = code_size / (qr->width * module_pixels);
  cairo_save(page);
  cairo_translate(page, (page_width - code_size) / 2, margin);
  cairo_scale(page, scale, scale);
  cairo_mask(page, pattern.get());
  cairo_restore(page);
  return true;
}

// Null unless it is a PNG file.
Image decoded(std::string_view png) {
  const auto read = [](void* from, unsigned char* bytes, unsigned size) noexcept {
    auto& rest = *static_cast<std::string_view*>(from);
    if (rest.size() < size) return CAIRO_STATUS_READ_ERROR;
    std::copy_n(rest.begin(), size, bytes);
    rest.remove_prefix(size);
    return CAIRO_STATUS_SUCCESS;
  };
  if (png.empty()) return {};
  Image image{cairo_image_surface_create_from_png_stream(read, &png)};
  if (cairo_surface_status(image.get()) != CAIRO_STATUS_SUCCESS) image.reset();
  return image;
}

// All of it stays clear of the code's quiet zone.
void draw_brand(cairo_t* page, const Brand& brand, const Image& logo) {
  cairo_save(page);
  if (const auto colour = Colour::parse(brand.identity.details.colour)) {
    cairo_set_source_rgb(page, colour->rgb[0], colour->rgb[1], colour->rgb[2]);
    cairo_rectangle(page, 0, 0, page_width, band_height);
    cairo_fill(page);
  }
  if (logo) {
    const double scale = logo_size / std::max(cairo_image_surface_get_width(logo.get()),
                                              cairo_image_surface_get_height(logo.get()));
    cairo_translate(page, margin, margin);
    cairo_scale(page, scale, scale);
    cairo_set_source_surface(page, logo.get(), 0, 0);
    cairo_paint(page);
  }
  cairo_restore(page);
  if (const std::string contact = brand.contact_line(); !contact.empty())
    draw_text(page, contact, {margin, page_height - margin - 2.5 * gap, text_width, 2.5 * gap},
              {bold, 10});
}

// The code comes first and has a fixed place, so no text can cover it.
bool draw_ticket(cairo_t* page, const PrintedTicket& ticket, const Image& logo) {
  constexpr Style title{bold, 26}, value{regular, 12};
  constexpr Style label{value.font, value.size, 0.4}, note{value.font, 9, 0.4};
  if (!draw_code(page, ticket.code)) return false;
  double y = margin + code_size + 4 * gap;
  y += draw_text(page, ticket.title, {margin, y, text_width, title_height_max}, title) + 2 * gap;
  for (const auto& [name, text] : ticket.facts) {
    draw_text(page, name, {margin, y, label_width, fact_height_max}, label);
    const Box box{margin + label_width, y, text_width - label_width, fact_height_max};
    y += draw_text(page, text, box, value) + gap;
  }
  if (ticket.brand) draw_brand(page, *ticket.brand, logo);
  draw_text(page, ticket.note, {margin, page_height - margin, text_width, fact_height_max}, note);
  cairo_show_page(page);
  return true;
}

}  // namespace
}  // namespace pdf

std::string ticket_pdf(const std::vector<PrintedTicket>& tickets) {
  const bool has_brand = !tickets.empty() && tickets.front().brand;
  const pdf::Image logo = has_brand ? pdf::decoded(tickets.front().brand->logo) : nullptr;
  return pdf::render([&](cairo_t* page) {
    return std::ranges::all_of(
        tickets, [&](const PrintedTicket& ticket) { return pdf::draw_ticket(page, ticket, logo); });
  });
}

}  // namespace usher

#include "actors/market/mail/printing/ticket_pdf.hpp"

#include <cairo-pdf.h>
#include <pango/pangocairo.h>
#include <qrencode.h>

#include <algorithm>
#include <memory>
#include <new>

namespace usher {
namespace {

// In points.
constexpr double page_width = 595, page_height = 842, margin = 56;
constexpr double text_width = page_width - 2 * margin;
constexpr double code_size = 230, label_width = 80, gap = 8;
constexpr double title_height_max = 100, fact_height_max = 40, font_size_min = 7;

template <auto Free>
struct Deleter {
  void operator()(auto* object) const { Free(object); }
};
template <class T, auto Free>
using Owned = std::unique_ptr<T, Deleter<Free>>;

struct Box {
  double x, y, width, height;
};
struct Style {
  const char* font;
  double size;
  double grey = 0;
};

// Shrinks the text until it fits, and never draws outside the box. Returns the height used.
double draw_text(cairo_t* page, const std::string& text, Box box, Style style) {
  const Owned<PangoLayout, g_object_unref> layout{pango_cairo_create_layout(page)};
  const Owned<PangoFontDescription, pango_font_description_free> font{
      pango_font_description_from_string(style.font)};
  pango_context_set_round_glyph_positions(pango_layout_get_context(layout.get()), FALSE);
  pango_layout_set_width(layout.get(), pango_units_from_double(box.width));
  pango_layout_set_wrap(layout.get(), PANGO_WRAP_WORD_CHAR);
  const Owned<PangoAttrList, pango_attr_list_unref> attributes{pango_attr_list_new()};
  pango_attr_list_insert(attributes.get(), pango_attr_insert_hyphens_new(FALSE));
  pango_layout_set_attributes(layout.get(), attributes.get());
  pango_layout_set_text(layout.get(), text.c_str(), -1);  // never as markup
  int height = 0;
  do {
    pango_font_description_set_absolute_size(font.get(), style.size * PANGO_SCALE);
    pango_layout_set_font_description(layout.get(), font.get());
    pango_layout_get_pixel_size(layout.get(), nullptr, &height);
    style.size *= 0.85;
  } while (height > box.height && style.size >= font_size_min);

  cairo_save(page);
  cairo_rectangle(page, 0, box.y, page_width, box.height);
  cairo_clip(page);
  cairo_set_source_rgb(page, style.grey, style.grey, style.grey);
  cairo_move_to(page, box.x, box.y);
  pango_cairo_show_layout(page, layout.get());
  cairo_restore(page);
  return std::min<double>(height, box.height);
}

bool draw_code(cairo_t* page, const std::string& code) {
  const Owned<QRcode, QRcode_free> qr{
      QRcode_encodeString(code.c_str(), 0, QR_ECLEVEL_M, QR_MODE_8, /*casesensitive=*/1)};
  if (!qr) return false;
  cairo_save(page);
  cairo_translate(page, (page_width - code_size) / 2, margin);
  cairo_scale(page, code_size / qr->width, code_size / qr->width);
  for (int y = 0; y < qr->width; ++y)
    for (int x = 0; x < qr->width; ++x)
      if (qr->data[y * qr->width + x] & 1) cairo_rectangle(page, x, y, 1, 1);
  cairo_fill(page);  // as one path, which leaves no seams between modules
  cairo_restore(page);
  return true;
}

// The code comes first and has a fixed place, so no text can cover it.
bool draw_ticket(cairo_t* page, const PrintedTicket& ticket) {
  constexpr Style title{"Noto Sans,sans-serif Bold", 26}, value{"Noto Sans,sans-serif", 12};
  constexpr Style label{value.font, value.size, 0.4}, note{value.font, 9, 0.4};
  if (!draw_code(page, ticket.code)) return false;
  double y = margin + code_size + 4 * gap;
  y += draw_text(page, ticket.title, {margin, y, text_width, title_height_max}, title) + 2 * gap;
  for (const auto& [name, text] : ticket.facts) {
    draw_text(page, name, {margin, y, label_width, fact_height_max}, label);
    const Box box{margin + label_width, y, text_width - label_width, fact_height_max};
    y += draw_text(page, text, box, value) + gap;
  }
  draw_text(page,
            "This code admits one person, once. Keep it private. It stops working if the ticket is "
            "transferred, resold or refunded.",
            {margin, page_height - margin, text_width, fact_height_max}, note);
  cairo_show_page(page);
  return true;
}

cairo_status_t append_bytes(void* pdf, const unsigned char* bytes, unsigned size) noexcept {
  try {
    static_cast<std::string*>(pdf)->append(reinterpret_cast<const char*>(bytes), size);
  } catch (const std::bad_alloc&) {
    return CAIRO_STATUS_WRITE_ERROR;
  }
  return CAIRO_STATUS_SUCCESS;
}

}  // namespace

std::string ticket_pdf(const std::vector<PrintedTicket>& tickets) {
  std::string pdf;
  const Owned<cairo_surface_t, cairo_surface_destroy> surface{
      cairo_pdf_surface_create_for_stream(append_bytes, &pdf, page_width, page_height)};
  const Owned<cairo_t, cairo_destroy> page{cairo_create(surface.get())};
  for (const PrintedTicket& ticket : tickets)
    if (!draw_ticket(page.get(), ticket)) return {};
  cairo_surface_finish(surface.get());
  if (cairo_status(page.get()) != CAIRO_STATUS_SUCCESS ||
      cairo_surface_status(surface.get()) != CAIRO_STATUS_SUCCESS)
    return {};
  return pdf;
}

}  // namespace usher

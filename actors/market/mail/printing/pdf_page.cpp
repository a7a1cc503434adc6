#include "actors/market/mail/printing/pdf_page.hpp"

#include <cairo-pdf.h>
#include <pango/pangocairo.h>

#include <algorithm>
#include <map>
#include <new>
#include <string_view>
#include <tuple>

namespace usher::pdf {
namespace {

constexpr double font_size_min = 7;

cairo_status_t append_bytes(void* pdf, const unsigned char* bytes, unsigned size) noexcept {
  try {
    static_cast<std::string*>(pdf)->append(reinterpret_cast<const char*>(bytes), size);
  } catch (const std::bad_alloc&) {
    return CAIRO_STATUS_WRITE_ERROR;
  }
  return CAIRO_STATUS_SUCCESS;
}

struct ShapedText {
  Owned<PangoLayout, g_object_unref> layout;
  int height = 0;
  bool overflows = false;  // its box, as stacked accents can
};

ShapedText shape(cairo_t* page, const std::string& text, Box box, Style style) {
  Owned<PangoLayout, g_object_unref> layout{pango_cairo_create_layout(page)};
  const Owned<PangoFontDescription, pango_font_description_free> font{
      pango_font_description_from_string(style.font)};
  pango_context_set_round_glyph_positions(pango_layout_get_context(layout.get()), FALSE);
  pango_layout_set_width(layout.get(), pango_units_from_double(box.width));
  if (style.aligns_right) pango_layout_set_alignment(layout.get(), PANGO_ALIGN_RIGHT);
  pango_layout_set_wrap(layout.get(), PANGO_WRAP_WORD_CHAR);
  const Owned<PangoAttrList, pango_attr_list_unref> attributes{pango_attr_list_new()};
  pango_attr_list_insert(attributes.get(), pango_attr_insert_hyphens_new(FALSE));
  // A ligature, such as the "ff" in a ticket's id, makes cairo embed the font a second time.
  if (text.find_first_not_of("0123456789abcdef") == std::string::npos)
    pango_attr_list_insert(attributes.get(), pango_attr_font_features_new("liga=0"));
  pango_layout_set_attributes(layout.get(), attributes.get());
  pango_layout_set_text(layout.get(), text.c_str(), -1);  // never as markup
  int height = 0;
  do {
    pango_font_description_set_absolute_size(font.get(), style.size * PANGO_SCALE);
    pango_layout_set_font_description(layout.get(), font.get());
    pango_layout_get_pixel_size(layout.get(), nullptr, &height);
    style.size *= 0.85;
  } while (height > box.height && style.size >= font_size_min);
  PangoRectangle ink{};
  pango_layout_get_pixel_extents(layout.get(), &ink, nullptr);
  return {std::move(layout), height, ink.y < 0 || ink.y + ink.height > box.height};
}

// The tickets of a show share most of their texts. Pango's objects must stay on their thread.
const ShapedText& shaped(cairo_t* page, const std::string& text, Box box, Style style) {
  constexpr std::size_t kept_texts_max = 256;
  std::tuple key{text,      std::string_view{style.font}, style.size, style.aligns_right, box.width,
                 box.height};
  thread_local std::map<decltype(key), ShapedText> kept;
  if (const auto found = kept.find(key); found != kept.end()) return found->second;
  if (kept.size() == kept_texts_max) kept.clear();
  return kept.emplace(std::move(key), shape(page, text, box, style)).first->second;
}

}  // namespace

double draw_text(cairo_t* page, const std::string& text, Box box, Style style) {
  const auto& [layout, height, overflows] = shaped(page, text, box, style);
  cairo_save(page);
  if (overflows) {
    cairo_rectangle(page, 0, box.y, page_width, box.height);
    cairo_clip(page);
  }
  cairo_set_source_rgb(page, style.grey, style.grey, style.grey);
  cairo_move_to(page, box.x, box.y);
  pango_cairo_show_layout(page, layout.get());
  cairo_restore(page);
  return std::min<double>(height, box.height);
}

std::string render(const std::function<bool(cairo_t*)>& draw) {
  std::string bytes;
  const Owned<cairo_surface_t, cairo_surface_destroy> surface{
      cairo_pdf_surface_create_for_stream(append_bytes, &bytes, page_width, page_height)};
  const Owned<cairo_t, cairo_destroy> page{cairo_create(surface.get())};
  if (!draw(page.get())) return {};
  cairo_surface_finish(surface.get());
  if (cairo_status(page.get()) != CAIRO_STATUS_SUCCESS ||
      cairo_surface_status(surface.get()) != CAIRO_STATUS_SUCCESS)
    return {};
  return bytes;
}

}  // namespace usher::pdf

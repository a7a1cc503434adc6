#include "actors/market/mail/printing/text_layout.hpp"

#include <pango/pangocairo.h>
#include <pango/pangofc-font.h>
#include <pango/pangofc-fontmap.h>

#include <algorithm>
#include <ranges>

#include "actors/market/mail/printing/font_subset.hpp"

namespace usher::pdf {
namespace {

constexpr double font_size_min = 7, shrink_factor = 0.85;

// The glyphs of a colour font are pictures, which have no outlines to print.
void prefer_outlines(FcPattern* pattern, gpointer) {
  FcPatternDel(pattern, FC_COLOR);
  FcPatternAddBool(pattern, FC_COLOR, FcFalse);
}

Owned<PangoContext, g_object_unref> new_context() {
  const Owned<PangoFontMap, g_object_unref> fonts{pango_cairo_font_map_new()};
  pango_fc_font_map_set_default_substitute(PANGO_FC_FONT_MAP(fonts.get()), prefer_outlines, nullptr,
                                           nullptr);
  Owned<PangoContext, g_object_unref> context{pango_font_map_create_context(fonts.get())};
  const Owned<cairo_font_options_t, cairo_font_options_destroy> options{
      cairo_font_options_create()};
  cairo_font_options_set_hint_style(options.get(), CAIRO_HINT_STYLE_NONE);
  cairo_font_options_set_hint_metrics(options.get(), CAIRO_HINT_METRICS_OFF);
  pango_cairo_context_set_font_options(context.get(), options.get());
  pango_context_set_round_glyph_positions(context.get(), FALSE);
  return context;
}

Owned<PangoLayout, g_object_unref> new_layout(const std::string& text, double width, Style style) {
  thread_local const auto context = new_context();  // Pango's objects must stay on their thread
  Owned<PangoLayout, g_object_unref> layout{pango_layout_new(context.get())};
  pango_layout_set_width(layout.get(), pango_units_from_double(width));
  if (style.aligns_right) pango_layout_set_alignment(layout.get(), PANGO_ALIGN_RIGHT);
  pango_layout_set_wrap(layout.get(), PANGO_WRAP_WORD_CHAR);
  const Owned<PangoAttrList, pango_attr_list_unref> attributes{pango_attr_list_new()};
  pango_attr_list_insert(attributes.get(), pango_attr_insert_hyphens_new(FALSE));
  // An ID is read digit by digit.
  if (text.find_first_not_of("0123456789abcdef") == std::string::npos)
    pango_attr_list_insert(attributes.get(), pango_attr_font_features_new("liga=0"));
  pango_layout_set_attributes(layout.get(), attributes.get());
  pango_layout_set_text(layout.get(), text.c_str(), -1);  // never as markup
  return layout;
}

std::span<const PangoGlyphInfo> glyphs_of(const PangoGlyphItem& item) {
  return {item.glyphs->glyphs, static_cast<std::size_t>(item.glyphs->num_glyphs)};
}

// Null if the font is thickened to look bold, or Pango draws a box for a missing character.
hb_face_t* face_to_embed(const PangoGlyphItem& item) {
  const auto is_missing = [](const PangoGlyphInfo& each) {
    return (each.glyph & PANGO_GLYPH_UNKNOWN_FLAG) != 0;
  };
  PangoFont* font = item.item->analysis.font;
  if (!font || std::ranges::any_of(glyphs_of(item), is_missing)) return nullptr;
  FcBool is_thickened = FcFalse;
  FcPatternGetBool(pango_fc_font_get_pattern(PANGO_FC_FONT(font)), FC_EMBOLDEN, 0, &is_thickened);
  hb_face_t* face = hb_font_get_face(pango_font_get_hb_font(font));
  return is_thickened == FcFalse && can_subset(face) ? face : nullptr;
}

std::vector<TextLayout::Run> runs_of(PangoLayout* layout) {
  const std::string_view text = pango_layout_get_text(layout);
  const Owned<PangoLayoutIter, pango_layout_iter_free> at{pango_layout_get_iter(layout)};
  std::vector<TextLayout::Run> runs;
  do {
    PangoGlyphItem* run = pango_layout_iter_get_run_readonly(at.get());
    if (!run) continue;  // the end of a line
    PangoRectangle box{};
    pango_layout_iter_get_run_extents(at.get(), nullptr, &box);
    runs.push_back({run,
                    text.substr(static_cast<std::size_t>(run->item->offset),
                                static_cast<std::size_t>(run->item->length)),
                    pango_units_to_double(box.x),
                    pango_units_to_double(pango_layout_iter_get_run_baseline(at.get())),
                    pango_units_to_double(box.width), face_to_embed(*run)});
  } while (pango_layout_iter_next_run(at.get()) != FALSE);
  return runs;
}

}  // namespace

std::vector<TextLayout::Cluster> TextLayout::Run::clusters() const {
  const auto glyphs = glyphs_of(*item);
  const std::span starts{item->glyphs->log_clusters, glyphs.size()};  // within the run's text
  const bool is_right_to_left = item->item->analysis.level % 2 == 1;
  const auto start_at = [&](std::size_t i) {
    return i < starts.size() ? static_cast<std::size_t>(starts[i]) : text.size();
  };
  std::vector<Cluster> all;
  for (std::size_t first = 0, end = 0; first < glyphs.size(); first = end) {
    while (end < glyphs.size() && starts[end] == starts[first]) ++end;
    // Before the first glyph, the index wraps around to the end of the text.
    const std::size_t text_end = start_at(is_right_to_left ? first - 1 : end);
    all.push_back({text.substr(start_at(first), text_end - start_at(first)),
                   glyphs.subspan(first, end - first)});
  }
  return all;
}

TextLayout lay_out(const std::string& text, double width, double height, Style style) {
  TextLayout made{new_layout(text, width, style)};
  const Owned<PangoFontDescription, pango_font_description_free> font{pango_font_description_new()};
  pango_font_description_set_family_static(font.get(), "Noto Sans,sans-serif");
  pango_font_description_set_weight(
      font.get(), style.weight == Weight::bold ? PANGO_WEIGHT_BOLD : PANGO_WEIGHT_NORMAL);
  PangoRectangle ink{}, lines{};
  do {
    made.font_size = style.size;
    pango_font_description_set_absolute_size(font.get(), style.size * PANGO_SCALE);
    pango_layout_set_font_description(made.layout.get(), font.get());
    pango_layout_get_pixel_extents(made.layout.get(), &ink, &lines);
    style.size *= shrink_factor;
  } while (lines.height > height && style.size >= font_size_min);
  made.height = lines.height;
  made.overflows = ink.y < 0 || ink.y + ink.height > height;
  made.runs = runs_of(made.layout.get());
  return made;
}

}  // namespace usher::pdf

#include "actors/market/mail/printing/text_drawing.hpp"

#include <pango/pangocairo.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <format>
#include <map>
#include <memory>
#include <span>
#include <tuple>
#include <utility>

#include "actors/market/mail/printing/font_subset.hpp"
#include "base/recent_map.hpp"

namespace usher::pdf {
namespace {

using Subset = std::shared_ptr<const FontSubset>;
using GlyphsByFace = std::map<hb_face_t*, GlyphTexts>;

constexpr double per_thousand = 0.001;
constexpr double far = 2'000;  // points beyond any edge of a page

GlyphsByFace glyphs_in(const TextLayout& layout) {
  GlyphsByFace all;
  for (const TextLayout::Run& run : layout.runs) {
    if (!run.face) continue;
    GlyphTexts& texts = all[run.face];
    for (const auto& [text, glyphs] : run.clusters())
      for (const PangoGlyphInfo& each : glyphs)
        if (each.glyph != PANGO_GLYPH_EMPTY)
          texts.try_emplace(each.glyph, glyphs.size() == 1 ? text : "");
  }
  return all;
}

// The glyphs that most seats, names and numbers need. They are the same in every file.
struct Alphabet {
  Alphabet() {
    std::string letters = "ff fi fl ffi ffl Ä Ö Ü ä ö ü ß é € £ · × – ’ „ “ ” \u00a0 \u202f";
    for (char c = '!'; c <= '~'; ++c) letters.append({' ', c});
    const TextLayout layout = lay_out(letters, far, far, {Weight::regular, 12});
    if (layout.runs.empty() || !layout.runs.front().face) return;
    face.reset(hb_face_reference(layout.runs.front().face));
    subset = subset_of(face.get(), glyphs_in(layout).at(face.get()));
  }

  [[nodiscard]] bool has(const hb_face_t* of_face, unsigned glyph) const {
    return of_face == face.get() && subset->glyphs.contains(glyph);
  }

  Owned<hb_face_t, hb_face_destroy> face;
  Subset subset;
};

const Alphabet& alphabet() {
  thread_local const Alphabet made;
  return made;
}

// Tells a reader which characters the glyphs up to "EMC" stand for.
std::string begin_span(std::string_view text) {
  return std::format("/Span<</ActualText<feff{}>>>BDC ", utf16_digits(text));
}

// Writes glyphs between "BT" and "ET".
class GlyphWriter {
 public:
  GlyphWriter(const TextLayout& layout, Drawing& out)
      : size_(rounded(layout.font_size)), out_(out) {
    for (auto& [face, glyphs] : glyphs_in(layout)) {
      std::erase_if(glyphs, [face](const auto& each) { return alphabet().has(face, each.first); });
      if (!glyphs.empty()) own_[face] = subset_of(face, glyphs);
    }
  }

  void write(const TextLayout::Run& run) {
    double x = run.x;
    for (const auto& [text, glyphs] : run.clusters()) {
      const unsigned first = glyphs.front().glyph;
      const bool has_span =
          glyphs.size() > 1 || (first != PANGO_GLYPH_EMPTY &&
                                subset_with(run.face, first).glyphs.at(first).text != text);
      if (has_span) write_operators(begin_span(text));
      for (const auto& [glyph, geometry, attributes] : glyphs) {
        if (glyph != PANGO_GLYPH_EMPTY)
          write_glyph(subset_with(run.face, glyph), glyph,
                      x + pango_units_to_double(geometry.x_offset),
                      run.baseline + pango_units_to_double(geometry.y_offset));
        x += pango_units_to_double(geometry.width);
      }
      if (has_span) write_operators("EMC ");
    }
    write_operators();
  }

 private:
  [[nodiscard]] const FontSubset& subset_with(hb_face_t* face, unsigned glyph) const {
    return alphabet().has(face, glyph) ? *alphabet().subset : *own_.at(face);
  }

  void write_operators(const auto&... parts) {
    if (std::exchange(is_in_string_, false)) out_.operators += ">]TJ ";
    append(out_.operators, parts...);
  }

  void write_glyph(const FontSubset& subset, unsigned number, double x, double y) {
    if (std::exchange(subset_, &subset) != &subset) {
      write_operators(subset.font->name, " ", size_, " Tf ");
      if (!std::ranges::contains(out_.resources, subset.font))
        out_.resources.push_back(subset.font);
    }
    if (y != y_) {
      write_operators("1 0 0 -1 ", x, " ", y, " Tm ");
      std::tie(x_, y_) = std::tie(x, y);
    }
    if (!std::exchange(is_in_string_, true)) out_.operators += "[<";
    const double kerning = std::round((x_ - x) / size_ / per_thousand);
    if (kerning != 0) append(out_.operators, ">", kerning, "<");
    const FontSubset::Glyph& glyph = subset.glyphs.at(number);
    out_.operators += glyph.code;
    x_ += (glyph.width - kerning) * size_ * per_thousand;
  }

  double size_;
  Drawing& out_;
  std::map<hb_face_t*, Subset> own_;  // what the alphabet lacks
  const FontSubset* subset_ = nullptr;
  double x_ = 0, y_ = NAN;  // where the next glyph would stand
  bool is_in_string_ = false;
};

std::string outlines_of(const TextLayout::Run& run) {
  constexpr double precision = 16;  // cairo rounds to a 64th of a pixel
  // It has no edges, beyond which cairo would drop glyphs.
  const Owned<cairo_surface_t, cairo_surface_destroy> nowhere{
      cairo_recording_surface_create(CAIRO_CONTENT_ALPHA, nullptr)};
  const Owned<cairo_t, cairo_destroy> pen{cairo_create(nowhere.get())};
  cairo_scale(pen.get(), precision, precision);
  cairo_move_to(pen.get(), run.x, run.baseline);
  pango_cairo_glyph_string_path(pen.get(), run.item->item->analysis.font, run.item->glyphs);
  const Owned<cairo_path_t, cairo_path_destroy> path{cairo_copy_path(pen.get())};
  std::string operators;
  for (std::span rest{path->data, static_cast<std::size_t>(path->num_data)}; !rest.empty();) {
    constexpr std::array names{"m ", "l ", "c ", "h "};  // by cairo_path_data_type_t
    const auto [type, length] = rest.front().header;
    for (const cairo_path_data_t& each : rest.first(static_cast<std::size_t>(length)).subspan(1))
      append(operators, each.point.x, " ", each.point.y, " ");
    operators += names.at(type);
    rest = rest.subspan(static_cast<std::size_t>(length));
  }
  return operators + 'f';
}

// As shapes, under one invisible blank that carries the text for copying and searching.
void draw_outlines(const TextLayout::Run& run, double size, Drawing& out) {
  constexpr double blank_width = 0.278;
  thread_local const auto helvetica = std::make_shared<const Resource>(
      Resource::Kind::font, "Helvetica", Object{"/Type/Font/Subtype/Type1/BaseFont/Helvetica"});
  const std::string outlines = outlines_of(run);
  const auto shapes = std::make_shared<const Resource>(
      Resource::Kind::x_object, outlines,
      Object{std::format("/Type/XObject/Subtype/Form/Resources<<>>/BBox[-{0} -{0} {0} {0}]", far),
             outlines});
  append(out.operators, shapes->name, " Do q BT 3 Tr ", helvetica->name, " ", size, " Tf ",
         100 * run.width / (blank_width * size), " Tz 1 0 0 -1 ", run.x, " ", run.baseline, " Tm ",
         begin_span(run.text), "( )Tj EMC ET Q ");
  out.resources.append_range(std::array{shapes, helvetica});
}

TextDrawing draw(const std::string& text, double width, double height, Style style) {
  const TextLayout layout = lay_out(text, width, height, style);
  TextDrawing out{{}, std::min(layout.height, height)};
  append(out.operators, style.grey, " g ");
  if (layout.overflows) append(out.operators, -far, " 0 ", 2 * far, " ", height, " re W n ");
  out.operators += "BT ";
  GlyphWriter glyphs{layout, out};
  for (const TextLayout::Run& run : layout.runs)
    if (run.face) glyphs.write(run);
  out.operators += "ET ";
  for (const TextLayout::Run& run : layout.runs)
    if (!run.face) draw_outlines(run, layout.font_size, out);
  return out;
}

}  // namespace

const TextDrawing& text_drawing(const std::string& text, double width, double height, Style style) {
  constexpr std::size_t texts_kept = 512;
  thread_local RecentMap<std::map<std::tuple<double, double, Style, std::string>, TextDrawing>>
      kept{texts_kept};
  return kept.find_or_add({width, height, style, text},
                          [&] { return draw(text, width, height, style); });
}

}  // namespace usher::pdf

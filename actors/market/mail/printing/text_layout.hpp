// Lays out a text in a box. Pango shapes it, and picks a font for each script.
#pragma once

#include <hb.h>
#include <pango/pango.h>

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "actors/market/mail/printing/drawing.hpp"

namespace usher::pdf {

// In points.
struct Box {
  double x, y, width, height;
};

enum class Weight { regular, bold };

struct Style {
  Weight weight;
  double size;
  double grey = 0;
  bool aligns_right = false;
  auto operator<=>(const Style&) const = default;
};

struct TextLayout {
  // Glyphs that stand for some characters together.
  struct Cluster {
    std::string_view text;
    std::span<const PangoGlyphInfo> glyphs;
  };
  // Glyphs of one font in one line, from left to right.
  struct Run {
    PangoGlyphItem* item;
    std::string_view text;
    double x, baseline, width;
    hb_face_t* face;  // null if its glyphs cannot be embedded as a font

    [[nodiscard]] std::vector<Cluster> clusters() const;
  };

  Owned<PangoLayout, g_object_unref> layout;  // owns what the runs refer to
  double font_size = 0;
  double height = 0;
  bool overflows = false;  // its box, as stacked accents can
  std::vector<Run> runs = {};
};

// Shrinks the text until it fits, or is too small to read.
[[nodiscard]] TextLayout lay_out(const std::string& text, double width, double height, Style style);

}  // namespace usher::pdf

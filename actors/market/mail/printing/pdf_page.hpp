// What the PDFs share: A4 pages, and text that Pango shapes in a font for its script.
#pragma once

#include <cairo.h>

#include <functional>
#include <memory>
#include <string>

namespace usher::pdf {

// In points.
inline constexpr double page_width = 595, page_height = 842, margin = 56;
inline constexpr double text_width = page_width - 2 * margin, gap = 8;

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
  bool aligns_right = false;
};
inline constexpr const char* regular = "Noto Sans,sans-serif";
inline constexpr const char* bold = "Noto Sans,sans-serif Bold";

// Shrinks the text until it fits, and never draws outside the box. Returns the height used.
double draw_text(cairo_t* page, const std::string& text, Box box, Style style);

// Empty if `draw` returns false, or cairo fails.
[[nodiscard]] std::string render(const std::function<bool(cairo_t*)>& draw);

}  // namespace usher::pdf

// The A4 pages of one PDF. Positions are in points, from the top left corner of a page. Every
// function throws if a library fails.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "actors/market/domain/colour.hpp"
#include "actors/market/mail/printing/drawing.hpp"
#include "actors/market/mail/printing/text_layout.hpp"

namespace usher::pdf {

inline constexpr double page_width = 595, page_height = 842, margin = 56;
inline constexpr double text_width = page_width - 2 * margin, gap = 8;

class Pages {
 public:
  void draw(const Drawing& drawing, double x, double y);
  // Shrinks the text until it fits, and never draws outside the box. Returns the height used.
  double draw_text(const std::string& text, Box box, Style style);
  void fill(Box box, const Colour& colour);
  void end_page();

  // The same pages give the same bytes. `created_at` is a time in UTC, in ISO 8601.
  [[nodiscard]] std::string file(const std::string& title = {},
                                 std::string_view created_at = {}) const;

 private:
  std::string operators_;  // of the current page
  std::vector<Object> contents_;
  std::map<std::string_view, std::shared_ptr<const Resource>> resources_;  // by name
};

}  // namespace usher::pdf

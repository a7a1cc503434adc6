#include "actors/market/mail/printing/document_pdf.hpp"

#include <algorithm>

#include "actors/market/mail/printing/pages.hpp"

namespace usher {
namespace pdf {
namespace {

class DocumentPages {
 public:
  DocumentPages(Pages& pages, const PrintedDocument& document)
      : pages_(pages), document_(document) {}

  void draw() {
    draw_head();
    draw_row(document_.header, strong);
    for (const PrintedDocument::TableRow& row : document_.rows) {
      if (make_room(row_height_max)) draw_row(document_.header, strong);
      draw_row(row, plain);
    }
    make_room(row_height_max);
    draw_row(document_.total, strong);
    if (!document_.note.empty()) {
      make_room(block_height_max);
      pages_.draw_text(document_.note, {margin, y_ + gap, text_width, block_height_max}, plain);
    }
    finish_page();
  }

 private:
  static constexpr Style plain{Weight::regular, 10}, strong{Weight::bold, 10},
      faint{Weight::regular, 10, 0.4};
  static constexpr double block_height_max = 140, row_height_max = 80;
  static constexpr double amount_width = 85, fact_label_width = 80;

  void draw_head() {
    constexpr double half = text_width / 2;
    y_ += pages_.draw_text(document_.title, {margin, y_, text_width, row_height_max},
                           {Weight::bold, 20});
    y_ += 2 * gap;
    const auto party = [&](const std::string& label, const std::string& text, double x) {
      if (text.empty()) return 0.0;
      const double top = pages_.draw_text(label, {x, y_, half - gap, row_height_max}, faint);
      return top + pages_.draw_text(text, {x, y_ + top, half - gap, block_height_max}, plain);
    };
    y_ += std::max(party(document_.language.say("From"), document_.seller, margin),
                   party(document_.language.say("To"), document_.buyer, margin + half)) +
          2 * gap;
    for (const auto& [label, text] : document_.facts) {
      pages_.draw_text(label, {margin, y_, fact_label_width, row_height_max}, faint);
      const Box box{margin + fact_label_width, y_, text_width - fact_label_width, row_height_max};
      y_ += pages_.draw_text(text, box, plain) + gap / 2;
    }
    y_ += 2 * gap;
  }

  void draw_row(const PrintedDocument::TableRow& row, Style style) {
    double x = margin + text_width - 3 * amount_width;
    double height = pages_.draw_text(row[0], {margin, y_, x - margin - gap, row_height_max}, style);
    style.aligns_right = true;
    for (std::size_t i = 1; i < row.size(); ++i, x += amount_width)
      height =
          std::max(height, pages_.draw_text(row[i], {x, y_, amount_width, row_height_max}, style));
    y_ += height + gap;
    pages_.fill({margin, y_ - gap / 2, text_width, 0.5}, {{0.8, 0.8, 0.8}});
  }

  // Returns whether it has begun a page.
  bool make_room(double height) {
    if (y_ + height <= page_height - margin) return false;
    finish_page();
    y_ = margin;
    return true;
  }

  void finish_page() {
    pages_.draw_text(document_.language.say("{title}, page {count}",
                                            {{"title", document_.title}, {"count", ++count_}}),
                     {margin, page_height - margin + 2 * gap, text_width, margin / 2},
                     {Weight::regular, 8, 0.4});
    pages_.end_page();
  }

  Pages& pages_;
  const PrintedDocument& document_;
  double y_ = margin;
  std::uint64_t count_ = 0;
};

}  // namespace
}  // namespace pdf

std::string document_pdf(const PrintedDocument& document) {
  pdf::Pages pages;
  pdf::DocumentPages{pages, document}.draw();
  return pages.file(document.title, document.created_at);
}

}  // namespace usher

#include "actors/market/mail/printing/ticket_pdf.hpp"

#include <qrencode.h>

#include <algorithm>

#include "actors/market/mail/printing/pdf_page.hpp"

namespace usher {
namespace pdf {
namespace {

constexpr double code_size = 230, label_width = 80;
constexpr double title_height_max = 100, fact_height_max = 40;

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
  draw_text(page,
            "This code admits one person, once. Keep it private. It stops working if the ticket is "
            "transferred, resold or refunded.",
            {margin, page_height - margin, text_width, fact_height_max}, note);
  cairo_show_page(page);
  return true;
}

}  // namespace
}  // namespace pdf

std::string ticket_pdf(const std::vector<PrintedTicket>& tickets) {
  return pdf::render([&](cairo_t* page) {
    return std::ranges::all_of(
        tickets, [page](const PrintedTicket& ticket) { return pdf::draw_ticket(page, ticket); });
  });
}

}  // namespace usher

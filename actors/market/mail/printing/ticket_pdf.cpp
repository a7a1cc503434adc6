#include "actors/market/mail/printing/ticket_pdf.hpp"

#include "actors/market/domain/colour.hpp"
#include "actors/market/mail/printing/images.hpp"
#include "actors/market/mail/printing/pages.hpp"

namespace usher {
namespace pdf {
namespace {

constexpr double code_size = 230, label_width = 100, logo_size = 96, band_height = 14;
constexpr double title_height_max = 100, fact_height_max = 40;

// All of it stays clear of the code's quiet zone.
void draw_brand(Pages& pages, const Brand& brand) {
  if (const auto colour = Colour::parse(brand.identity.details.colour))
    pages.fill({0, 0, page_width, band_height}, *colour);
  if (!brand.logo.empty()) pages.draw(png_image(brand.logo, logo_size), margin, margin);
  if (const std::string contact = brand.contact_line(); !contact.empty())
    pages.draw_text(contact, {margin, page_height - margin - 2.5 * gap, text_width, 2.5 * gap},
                    {Weight::bold, 10});
}

// The code comes first and has a fixed place, so no text can cover it.
void draw_ticket(Pages& pages, const PrintedTicket& ticket) {
  constexpr Style title{Weight::bold, 26}, value{Weight::regular, 12};
  constexpr Style label{value.weight, value.size, 0.4}, note{value.weight, 9, 0.4};
  pages.draw(qr_code(ticket.code, code_size), (page_width - code_size) / 2, margin);
  double y = margin + code_size + 4 * gap;
  y += pages.draw_text(ticket.title, {margin, y, text_width, title_height_max}, title) + 2 * gap;
  for (const auto& [name, text] : ticket.facts) {
    pages.draw_text(name, {margin, y, label_width, fact_height_max}, label);
    const Box box{margin + label_width, y, text_width - label_width, fact_height_max};
    y += pages.draw_text(text, box, value) + gap;
  }
  if (ticket.brand) draw_brand(pages, *ticket.brand);
  pages.draw_text(ticket.note, {margin, page_height - margin, text_width, fact_height_max}, note);
  pages.end_page();
}

}  // namespace
}  // namespace pdf

std::string ticket_pdf(const std::vector<PrintedTicket>& tickets) {
  pdf::Pages pages;
  for (const PrintedTicket& ticket : tickets) pdf::draw_ticket(pages, ticket);
  return pages.file();
}

}  // namespace usher

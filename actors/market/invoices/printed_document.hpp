// What the PDF of an invoice or a credit note says. Pure.
#pragma once

#include "actors/market/domain/sales/document.hpp"
#include "actors/market/mail/printing/document_pdf.hpp"

namespace usher {

[[nodiscard]] PrintedDocument printed(const Document& document, const Currency& currency,
                                      const Language& language);

}  // namespace usher

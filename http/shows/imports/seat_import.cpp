#include "http/shows/imports/seat_import.hpp"

#include "base/byte_order_mark.hpp"
#include "base/charset.hpp"
#include "http/front/text.hpp"
#include "http/shows/imports/cells.hpp"

namespace usher::http {

std::expected<EncodedText, Phrase> decode_seat_file(std::string bytes, std::string charset) {
  using Error = std::unexpected<Phrase>;
  if (bytes.starts_with("PK\x03\x04") || bytes.starts_with("\xd0\xcf\x11\xe0"))
    return Error{phrase("This is a workbook or an archive: save the sheet as CSV")};
  auto converter = Utf8Converter::open(bytes, charset);
  if (!converter) return Error{phrase("The charset {0} is not known", quoted_cell(charset))};
  bool is_blank = true;
  for (auto piece = converter->next(); !piece.empty(); piece = converter->next())
    is_blank = is_blank && without_blanks(piece).empty();
  // UTF-16 without a mark can be valid UTF-8, with a NUL in every second byte.
  if (converter->has_failed() || (converter->encoding() == "UTF-8" && looks_like_utf16(bytes)))
    return Error{
        phrase("The file is not {0} text: save it as UTF-8 (in a spreadsheet, as CSV UTF-8)",
               converter->encoding())};
  if (is_blank) return Error{phrase("The file is empty")};
  return EncodedText{std::move(bytes), std::move(charset)};
}

}  // namespace usher::http

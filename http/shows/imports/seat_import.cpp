#include "http/shows/imports/seat_import.hpp"

#include "base/byte_order_mark.hpp"
#include "base/charset.hpp"
#include "http/front/ascii.hpp"
#include "http/front/text.hpp"
#include "http/shows/imports/cells.hpp"

namespace usher::http {

std::expected<EncodedText, Phrase> decode_seat_file(std::string bytes, std::string charset) {
  using Error = std::unexpected<Phrase>;
  if (bytes.starts_with("PK\x03\x04") || bytes.starts_with("\xd0\xcf\x11\xe0"))
    return Error{phrase("This is a workbook or an archive: save the sheet as CSV")};
  if (bytes.starts_with(utf8_bom))
    charset = "utf-8";
  else if (looks_like_utf16(bytes))
    charset = bytes[0] == '\xfe' || bytes[0] == '\0' ? "utf-16be" : "utf-16le";
  else if (charset.empty() || equal_without_case(charset, "utf-8"))
    charset = is_utf8(bytes) ? "" : "windows-1252";
  if (!charset.empty() && !Utf8Converter::open(bytes, charset))
    return Error{phrase("The charset {0} is not known", quoted_cell(charset))};
  EncodedText text{std::move(bytes), std::move(charset)};
  for (TextCursor cursor{text}; !cursor.piece().empty(); cursor.skip(cursor.piece().size()))
    if (!without_blanks(cursor.piece()).empty()) return text;
  return Error{phrase("The file is empty")};
}

}  // namespace usher::http

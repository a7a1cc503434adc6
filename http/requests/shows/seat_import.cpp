#include "http/requests/shows/seat_import.hpp"

#include "base/byte_order_mark.hpp"
#include "base/charset.hpp"
#include "http/front/ascii.hpp"
#include "http/front/text.hpp"
#include "http/requests/shows/cells.hpp"

namespace usher::http {

bool is_show_upload(std::string_view method, std::string_view target) {
  constexpr std::size_t id_size = 2 * ShowId::size;
  if (method != "PUT") return false;
  std::string_view path = target.substr(0, target.find('?'));
  if (path.ends_with('/')) path.remove_suffix(1);
  if (equal_without_case(path, "/api/admin/shop/logo")) return true;
  const std::string_view last = path.substr(path.rfind('/') + 1);
  const std::string_view suffix = equal_without_case(last, "picture") ? "/picture" : "/seats";
  const auto is_under = [&](std::string_view prefix) {
    return path.size() == prefix.size() + id_size + suffix.size() &&
           equal_without_case(path.substr(0, prefix.size()), prefix) &&
           ShowId::parse(path.substr(prefix.size(), id_size)) &&
           equal_without_case(path.substr(prefix.size() + id_size), suffix);
  };
  return is_under("/api/shows/") || is_under("/api/productions/");
}

tl::expected<EncodedText, std::string> decode_seat_file(std::string bytes, std::string charset) {
  using Error = tl::unexpected<std::string>;
  if (bytes.starts_with("PK\x03\x04") || bytes.starts_with("\xd0\xcf\x11\xe0"))
    return Error{"This is a workbook or an archive: save the sheet as CSV"};
  if (bytes.starts_with(utf8_bom))
    charset = "utf-8";
  else if (looks_like_utf16(bytes))
    charset = bytes[0] == '\xfe' || bytes[0] == '\0' ? "utf-16be" : "utf-16le";
  else if (charset.empty() || equal_without_case(charset, "utf-8"))
    charset = is_utf8(bytes) ? "" : "windows-1252";
  if (!charset.empty() && !Utf8Converter::open(bytes, charset))
    return Error{"The charset " + quoted_cell(charset) + " is not known"};
  EncodedText text{std::move(bytes), std::move(charset)};
  for (TextCursor cursor{text}; !cursor.piece().empty(); cursor.skip(cursor.piece().size()))
    if (!without_blanks(cursor.piece()).empty()) return text;
  return Error{"The file is empty"};
}

}  // namespace usher::http

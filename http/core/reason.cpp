// The reason that somebody gives for an action. It is kept permanently.
#include <algorithm>

#include "actors/market/mail/mime.hpp"
#include "base/text.hpp"
#include "http/core/error_codes.hpp"
#include "http/core/validation.hpp"
#include "http/front/errors.hpp"
#include "http/front/text.hpp"

namespace usher::http {
namespace {

std::string without_addresses(std::string text) {
  for (auto at = text.find('@'); at != std::string::npos; at = text.find('@')) {
    const auto begin = text.rfind(' ', at) + 1;  // 0 if there is no space
    text.replace(begin, std::min(text.find(' ', at), text.size()) - begin, "[address]");
  }
  return text;
}

}  // namespace

std::expected<std::string, Complaint> read_reason(const std::string& given) {
  if (given.size() > reason_bytes_max || !is_utf8(given) || without_blanks(given).empty())
    return std::unexpected{
        complaint_of(code::reason_required,
                     phrase("Give a reason of at most {0} bytes", reason_bytes_max), "reason")};
  return without_addresses(single_line(without_blanks(given), reason_bytes_max));
}

}  // namespace usher::http

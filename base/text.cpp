#include "base/text.hpp"

#include <unicode/bytestream.h>
#include <unicode/idna.h>
#include <unicode/locid.h>
#include <unicode/normalizer2.h>
#include <unicode/uchar.h>
#include <unicode/unistr.h>
#include <unicode/utf8.h>

#include <algorithm>
#include <format>
#include <vector>

namespace usher {
namespace {

std::string in_lower_ascii(std::string_view text) {
  std::string lower{text};
  for (char& c : lower) c = lower_ascii(c);
  return lower;
}

icu::UnicodeString utf16(std::string_view utf8) {
  return icu::UnicodeString::fromUTF8(
      icu::StringPiece{utf8.data(), static_cast<std::int32_t>(utf8.size())});
}

std::string utf8(const icu::UnicodeString& text) {
  std::string out;
  return text.toUTF8String(out);
}

// ICU's tables are part of its library: without them nothing here can work.
const icu::Normalizer2& form_c() {
  UErrorCode status = U_ZERO_ERROR;
  static const auto* const instance = icu::Normalizer2::getNFCInstance(status);
  return *instance;
}
const icu::Normalizer2& form_kd() {
  UErrorCode status = U_ZERO_ERROR;
  static const auto* const instance = icu::Normalizer2::getNFKDInstance(status);
  return *instance;
}
const icu::IDNA& idna() {
  UErrorCode status = U_ZERO_ERROR;
  static const auto* const instance =
      icu::IDNA::createUTS46Instance(UIDNA_NONTRANSITIONAL_TO_UNICODE, status);
  return *instance;
}

// ICU orders combining marks by insertion, which is quadratic in the length of a run. Long text is
// therefore decomposed and sorted first. Its normal form stays the same.
icu::UnicodeString presorted(const icu::UnicodeString& text, const icu::Normalizer2& form) {
  constexpr std::int32_t unsorted_length_max = 256;
  if (text.length() <= unsorted_length_max) return text;
  std::vector<UChar32> points;
  icu::UnicodeString parts;
  for (std::int32_t at = 0; at < text.length(); at = text.moveIndex32(at, 1)) {
    if (!form.getDecomposition(text.char32At(at), parts)) parts.setTo(text.char32At(at));
    for (std::int32_t part = 0; part < parts.length(); part = parts.moveIndex32(part, 1))
      points.push_back(parts.char32At(part));
  }
  const auto is_mark = [&](UChar32 c) { return form.getCombiningClass(c) != 0; };
  for (auto end = points.begin(); end != points.end();) {
    const auto begin = std::find_if(end, points.end(), is_mark);
    end = std::find_if_not(begin, points.end(), is_mark);
    std::stable_sort(begin, end, [&](UChar32 a, UChar32 b) {
      return form.getCombiningClass(a) < form.getCombiningClass(b);
    });
  }
  return icu::UnicodeString::fromUTF32(points.data(), static_cast<std::int32_t>(points.size()));
}

icu::UnicodeString normal_form(const icu::UnicodeString& text) {
  UErrorCode status = U_ZERO_ERROR;
  auto normal = form_c().normalize(presorted(text, form_c()), status);
  return U_SUCCESS(status) ? normal : text;
}

std::string domain_name(std::string_view domain) {
  UErrorCode status = U_ZERO_ERROR;
  icu::IDNAInfo info;
  icu::UnicodeString name;
  idna().nameToUnicode(utf16(domain), name, info, status);
  if (U_SUCCESS(status) && !info.hasErrors()) return utf8(name);
  return utf8(normal_form(utf16(domain)).toLower(icu::Locale::getRoot()));
}

// f(code point) until it says false. What is not UTF-8 counts as U+FFFD.
template <class F>
void each_code_point(std::string_view text, F f) {
  const auto* bytes = reinterpret_cast<const std::uint8_t*>(text.data());
  const auto size = static_cast<std::int32_t>(text.size());
  for (std::int32_t at = 0; at < size;) {
    UChar32 c = 0;
    U8_NEXT_OR_FFFD(bytes, at, size, c);
    if (!f(c)) return;
  }
}

bool changes_direction(UChar32 c) {
  return (c >= 0x202A && c <= 0x202E) || (c >= 0x2066 && c <= 0x2069);
}

bool is_control(UChar32 c) {
  switch (u_charType(c)) {
    case U_CONTROL_CHAR:
    case U_LINE_SEPARATOR:
    case U_PARAGRAPH_SEPARATOR:
    case U_SURROGATE:
      return true;
    default:
      // Annotations and deprecated formatting are instructions too, and not text.
      return U_IS_UNICODE_NONCHAR(c) || (c >= 0xFFF9 && c <= 0xFFFB) ||
             (c >= 0x206A && c <= 0x206F);
  }
}

// Never seen, or seen only on what stands before it.
bool is_invisible(UChar32 c) {
  constexpr UChar32 braille_blank = 0x2800;
  constexpr UChar32 object_replacement = 0xFFFC;  // what is left of a picture that was pasted
  if (c == braille_blank || c == object_replacement || u_isUWhiteSpace(c) ||
      u_hasBinaryProperty(c, UCHAR_DEFAULT_IGNORABLE_CODE_POINT))
    return true;
  switch (u_charType(c)) {
    case U_CONTROL_CHAR:
    case U_FORMAT_CHAR:
    case U_NON_SPACING_MARK:
    case U_ENCLOSING_MARK:
      return true;
    default:
      return false;
  }
}

// What people leave out when they type: accents, the vowels of Hebrew and Arabic, and the Arabic
// hamza and the line that only makes a word longer.
bool is_left_out(UChar32 c) {
  const bool is_mark = (c >= 0x0300 && c <= 0x036F) || (c >= 0x0591 && c <= 0x05C7) ||
                       (c >= 0x064B && c <= 0x065F) || c == 0x0670;
  return (is_mark && u_charType(c) == U_NON_SPACING_MARK) || c == 0x0640 ||
         u_hasBinaryProperty(c, UCHAR_DEFAULT_IGNORABLE_CODE_POINT);
}

// Letters that are one to Unicode, and two to who has no key for them: "coeur", "thingvellir".
const char* in_two_letters(UChar32 c) {
  switch (c) {
    case 0x00E6:
      return "ae";
    case 0x0153:
      return "oe";
    case 0x00FE:
      return "th";
    default:
      return nullptr;
  }
}

// Accents without a letter are what many people type for an apostrophe. (The normal form of this
// one is a blank.)
constexpr char16_t acute_accent = 0x00B4;
constexpr char as_typed_in_ascii(char c) { return c == '`' ? '\'' : lower_ascii(c); }

// What a decomposed character counts as in a search; 0: nothing.
UChar32 as_typed(UChar32 c) {
  if (c < 0x80) return as_typed_in_ascii(static_cast<char>(c));
  if (is_left_out(c)) return 0;
  if (const auto digit = u_charDigitValue(c); digit >= 0) return '0' + digit;
  if (u_isUWhiteSpace(c)) return ' ';
  if (u_hasBinaryProperty(c, UCHAR_DASH)) return '-';
  switch (c) {
    case 0x2018:  // quotes, also the ones that open below the line
    case 0x2019:
    case 0x201A:
    case 0x201B:
    case 0x02BB:  // a letter of Hawaii
    case 0x02BC:
    case 0x2032:  // of feet and minutes
      return '\'';
    case 0x201C:
    case 0x201D:
    case 0x201E:
    case 0x201F:
      return '"';
    case 0x2044:  // of fractions
      return '/';
    case 0x0131:  // what Turkish capitals without a dot are in small
      return 'i';
    case 0x0127:
      return 'h';
    case 0x0167:
      return 't';
    case 0x00F0:
    case 0x0111:  // strokes are no accents to Unicode, but to who types "da nang" or "lodz"
      return 'd';
    case 0x00F8:
      return 'o';
    case 0x0142:
      return 'l';
    case 0x0629:  // the ends of Arabic words, written with dots or without
      return 0x0647;
    case 0x0649:
    case 0x06CC:  // the Persian keyboard's
      return 0x064A;
    case 0x06A9:
      return 0x0643;
    default:
      return c;
  }
}

// One blank for several, none at the ends.
std::string with_single_blanks(std::string text) {
  std::size_t kept = 0;
  for (const char c : text)
    if (c != ' ' || (kept > 0 && text[kept - 1] != ' ')) text[kept++] = c;
  if (kept > 0 && text[kept - 1] == ' ') --kept;
  text.resize(kept);
  return text;
}

}  // namespace

std::string normal_form(std::string_view text) {
  if (is_ascii(text)) return std::string{text};
  return utf8(normal_form(utf16(text)));
}

bool is_ascii(std::string_view text) {
  return std::all_of(text.begin(), text.end(), [](char c) { return (c & 0x80) == 0; });
}

std::string folded(std::string_view text) {
  if (is_ascii(text)) {
    std::string typed{text};
    std::transform(typed.begin(), typed.end(), typed.begin(), as_typed_in_ascii);
    return with_single_blanks(std::move(typed));
  }
  UErrorCode status = U_ZERO_ERROR;
  auto given = utf16(text);
  given.findAndReplace(icu::UnicodeString{acute_accent}, icu::UnicodeString{u'\''});
  auto parts = form_kd().normalize(presorted(given, form_kd()), status);
  if (U_FAILURE(status)) return in_lower_ascii(text);
  parts.foldCase(U_FOLD_CASE_DEFAULT);
  icu::UnicodeString kept;
  for (std::int32_t at = 0; at < parts.length(); at = parts.moveIndex32(at, 1)) {
    const UChar32 letter = parts.char32At(at);
    if (const char* const two = in_two_letters(letter))
      kept.append(static_cast<char16_t>(two[0])).append(static_cast<char16_t>(two[1]));
    else if (const UChar32 c = as_typed(letter); c != 0)
      kept.append(c);
  }
  return with_single_blanks(utf8(normal_form(kept)));
}

bool contains_folded(std::string_view text, std::string_view folded_part) {
  if (!is_ascii(text) || text.find("  ") != std::string_view::npos)
    return folded(text).find(folded_part) != std::string::npos;
  return std::search(text.begin(), text.end(), folded_part.begin(), folded_part.end(),
                     [](char a, char b) { return as_typed_in_ascii(a) == b; }) != text.end();
}

// "ada"@x.co is ada@x.co: quotes and backslashes are not part of what they allow (RFC 5321, section
// 4.1.2).
static std::string without_quotes(std::string_view local) {
  if (local.size() < 2 || local.front() != '"' || local.back() != '"') return std::string{local};
  local = local.substr(1, local.size() - 2);
  std::string content;
  for (std::size_t i = 0; i < local.size(); ++i) {
    if (local[i] == '\\' && i + 1 < local.size()) ++i;
    content += local[i];
  }
  return content;
}

std::string mailbox_name(std::string_view address) {
  const auto at = std::min(address.rfind('@'), address.size());
  const std::string local = without_quotes(address.substr(0, at));
  std::string name =
      is_ascii(local)
          ? in_lower_ascii(local)
          : utf8(normal_form(normal_form(utf16(local)).toLower(icu::Locale::getRoot())));
  if (at < address.size()) name += '@' + domain_name(address.substr(at + 1));
  return name;
}

bool has_broken_label(std::string_view domain) {
  UErrorCode status = U_ZERO_ERROR;
  icu::IDNAInfo info;
  icu::UnicodeString name;
  idna().nameToUnicode(utf16(domain), name, info, status);
  constexpr std::uint32_t broken = UIDNA_ERROR_PUNYCODE | UIDNA_ERROR_INVALID_ACE_LABEL;
  return U_FAILURE(status) || (info.getErrors() & broken) != 0;
}

std::string ascii_domain(std::string_view domain) {
  if (is_ascii(domain)) return std::string{domain};
  UErrorCode status = U_ZERO_ERROR;
  icu::IDNAInfo info;
  icu::UnicodeString name;
  idna().nameToASCII(utf16(domain), name, info, status);
  return U_SUCCESS(status) && !info.hasErrors() ? utf8(name) : std::string{};
}

std::optional<FoundFault> fault_of_line(std::string_view text) {
  std::optional<FoundFault> found;
  bool visible = false;
  each_code_point(text, [&](UChar32 c) {
    const auto character = static_cast<char32_t>(c);
    if (is_control(c)) found = FoundFault{TextFault::control, character};
    if (changes_direction(c)) found = FoundFault{TextFault::direction_change, character};
    visible = visible || !is_invisible(c);
    return !found;
  });
  if (!found && !visible) found = FoundFault{TextFault::nothing_visible, 0};
  return found;
}

bool has_invisible(std::string_view text) {
  bool found = false;
  each_code_point(text, [&](UChar32 c) {
    found = u_hasBinaryProperty(c, UCHAR_DEFAULT_IGNORABLE_CODE_POINT) || is_control(c) ||
            u_charType(c) == U_FORMAT_CHAR || (c != 0x20 && u_isUWhiteSpace(c)) || c == 0x2800;
    return !found;
  });
  return found;
}

std::string code_point_name(char32_t character) {
  return std::format("U+{:04X}", static_cast<std::uint32_t>(character));
}

}  // namespace usher

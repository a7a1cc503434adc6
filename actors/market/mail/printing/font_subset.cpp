#include "actors/market/mail/printing/font_subset.hpp"

#include <hb-ot.h>
#include <hb-subset.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <format>
#include <qpdf/QUtil.hh>
#include <ranges>
#include <stdexcept>
#include <utility>
#include <vector>

#include "base/hex.hpp"
#include "base/recent_map.hpp"

namespace usher::pdf {
namespace {

using Face = Owned<hb_face_t, hb_face_destroy>;
using Blob = Owned<hb_blob_t, hb_blob_destroy>;
using Plan = Owned<hb_subset_plan_t, hb_subset_plan_destroy>;

constexpr int units_per_em = 1'000;

// The reference keeps another face from getting the address that is its key in a cache.
template <class Value>
struct OfFace {
  Face face;
  Value value;
};

Plan plan_for(hb_face_t* face, const GlyphTexts& glyphs) {
  constexpr std::size_t faces_kept = 16;
  thread_local RecentMap<std::map<hb_face_t*, OfFace<Face>>> prepared{faces_kept};
  const auto prepare = [face] {
    return OfFace{Face{hb_face_reference(face)}, Face{hb_subset_preprocess(face)}};
  };
  const Owned<hb_subset_input_t, hb_subset_input_destroy> input{hb_subset_input_create_or_fail()};
  if (!input) return {};
  for (const unsigned glyph : glyphs | std::views::keys)
    hb_set_add(hb_subset_input_glyph_set(input.get()), glyph);
  hb_subset_input_set_flags(input.get(), HB_SUBSET_FLAGS_NO_HINTING);
  // The pages name glyphs and their positions, so a reader needs none of these.
  for (const char* table : {"GSUB", "GPOS", "GDEF", "MATH", "cmap", "vhea", "vmtx"})
    hb_set_add(hb_subset_input_set(input.get(), HB_SUBSET_SETS_DROP_TABLE_TAG),
               hb_tag_from_string(table, -1));
  hb_set_clear(hb_subset_input_set(input.get(), HB_SUBSET_SETS_NAME_ID));
  return Plan{
      hb_subset_plan_create_or_fail(prepared.find_or_add(face, prepare).value.get(), input.get())};
}

std::string postscript_name(hb_face_t* face) {
  std::array<char, 64> bytes{};
  auto size = static_cast<unsigned>(bytes.size());
  hb_ot_name_get_utf8(face, HB_OT_NAME_ID_POSTSCRIPT_NAME, HB_LANGUAGE_INVALID, &size,
                      bytes.data());
  std::string name{bytes.data(), size};
  std::erase_if(name, [](unsigned char c) { return std::isalnum(c) == 0 && c != '-'; });
  return name;
}

// Six capitals, which tell the subsets of one font apart.
std::string tag_of(std::string_view content) {
  std::string tag = hash_of(content).substr(0, 6);
  for (char& c : tag) c = static_cast<char>(c <= '9' ? c - '0' + 'G' : c - 'a' + 'A');
  return tag;
}

Object descriptor_of(hb_font_t* font, const std::string& name, hb_subset_plan_t* plan) {
  const Face subset{hb_subset_plan_execute_or_fail(plan)};
  if (!subset) throw std::runtime_error{"cannot subset the font " + name};
  const Blob file{hb_face_reference_blob(subset.get())};
  unsigned size = 0;
  const char* bytes = hb_blob_get_data(file.get(), &size);
  hb_font_extents_t extents{};
  hb_font_get_h_extents(font, &extents);
  return Object{std::format("/Type/FontDescriptor/FontName/{0}/Flags 4/FontBBox[-1000 {2} 3000 {1}]"
                            "/ItalicAngle 0/StemV 80/CapHeight {1}/Ascent {1}/Descent {2}",
                            name, extents.ascender, extents.descender)}
      .refer_to("/FontFile2", {std::format("/Length1 {}", size), {bytes, size}});
}

Object unicode_map_of(const FontSubset& subset) {
  constexpr std::ptrdiff_t block_size_max = 100;
  std::vector<std::string> pairs;
  for (const FontSubset::Glyph& glyph : subset.glyphs | std::views::values)
    if (!glyph.text.empty())
      pairs.push_back(std::format("<{}><{}>\n", glyph.code, utf16_digits(glyph.text)));
  std::string map =
      "/CIDInit /ProcSet findresource begin 12 dict begin begincmap\n"
      "/CIDSystemInfo << /Registry (Adobe) /Ordering (UCS) /Supplement 0 >> def\n"
      "/CMapName /Adobe-Identity-UCS def /CMapType 2 def\n"
      "1 begincodespacerange <0000> <ffff> endcodespacerange\n";
  for (const auto block : pairs | std::views::chunk(block_size_max)) {
    map += std::format("{} beginbfchar\n", block.size());
    for (const std::string& pair : block) map += pair;
    map += "endbfchar\n";
  }
  return {{}, map + "endcmap CMapName currentdict /CMap defineresource pop end end\n"};
}

FontSubset make_subset(hb_face_t* face, const GlyphTexts& glyphs) {
  const std::string family = postscript_name(face);
  const Plan plan = plan_for(face, glyphs);
  if (!plan) throw std::runtime_error{"cannot subset the font " + family};
  const Owned<hb_font_t, hb_font_destroy> font{hb_font_create(face)};
  hb_font_set_scale(font.get(), units_per_em, units_per_em);
  FontSubset subset;
  std::string content = family;
  std::vector<int> widths;
  for (const auto& [number, text] : glyphs) {
    const unsigned code = hb_map_get(hb_subset_plan_old_to_new_glyph_mapping(plan.get()), number);
    if (code == HB_MAP_VALUE_INVALID) throw std::runtime_error{"a glyph is missing in " + family};
    widths.resize(std::max<std::size_t>(widths.size(), code + 1));
    widths[code] = hb_font_get_glyph_h_advance(font.get(), number);
    subset.glyphs[number] = {std::format("{:04x}", code), widths[code], text};
    content += std::format(" {} {}", number, text);
  }
  std::string width_list;
  for (const int width : widths) append(width_list, width, " ");
  const std::string name = tag_of(content) + '+' + family;
  Object outlines{
      std::format("/Type/Font/Subtype/CIDFontType2/BaseFont/{}/CIDToGIDMap/Identity/W[0[{}]]"
                  "/CIDSystemInfo<</Registry(Adobe)/Ordering(Identity)/Supplement 0>>",
                  name, width_list)};
  outlines.refer_to("/FontDescriptor", descriptor_of(font.get(), name, plan.get()));
  Object whole{"/Type/Font/Subtype/Type0/Encoding/Identity-H/BaseFont/" + name};
  whole.refer_to("/DescendantFonts", std::move(outlines), Object::Link::in_array)
      .refer_to("/ToUnicode", unicode_map_of(subset));
  subset.font = std::make_shared<const Resource>(Resource::Kind::font, content, std::move(whole));
  return subset;
}

}  // namespace

bool can_subset(hb_face_t* face) {
  const Blob outlines{hb_face_reference_table(face, hb_tag_from_string("glyf", -1))};
  return hb_blob_get_length(outlines.get()) > 0 && hb_ot_var_has_data(face) == 0;
}

std::shared_ptr<const FontSubset> subset_of(hb_face_t* face, const GlyphTexts& glyphs) {
  constexpr std::size_t subsets_kept = 64;
  using Shared = std::shared_ptr<const FontSubset>;
  thread_local RecentMap<std::map<std::pair<hb_face_t*, GlyphTexts>, OfFace<Shared>>> kept{
      subsets_kept};
  const auto make = [&] {
    return OfFace{Face{hb_face_reference(face)},
                  std::make_shared<const FontSubset>(make_subset(face, glyphs))};
  };
  return kept.find_or_add({face, glyphs}, make).value;
}

std::string utf16_digits(std::string_view text) {
  constexpr std::size_t mark_bytes = 2;
  return to_hex(QUtil::utf8_to_utf16(std::string{text}).substr(mark_bytes));
}

}  // namespace usher::pdf

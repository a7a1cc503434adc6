// Some glyphs of a TrueType font, ready to be embedded in a PDF.
#pragma once

#include <hb.h>

#include <map>
#include <memory>
#include <string>
#include <string_view>

#include "actors/market/mail/printing/drawing.hpp"

namespace usher::pdf {

// By the font's glyph numbers: the text that each glyph stands for, which may be empty.
using GlyphTexts = std::map<unsigned, std::string>;

struct FontSubset {
  struct Glyph {
    std::string code;  // four hexadecimal digits
    int width;         // in thousandths of the font's size
    std::string text;  // what a reader copies
  };

  std::shared_ptr<const Resource> font;
  std::map<unsigned, Glyph> glyphs;
};

// Whether it is a TrueType font without variations.
[[nodiscard]] bool can_subset(hb_face_t* face);

// It has only these glyphs, so a file reveals nothing of the texts of another.
[[nodiscard]] std::shared_ptr<const FontSubset> subset_of(hb_face_t* face,
                                                          const GlyphTexts& glyphs);

// UTF-16, in hexadecimal digits.
[[nodiscard]] std::string utf16_digits(std::string_view text);

}  // namespace usher::pdf

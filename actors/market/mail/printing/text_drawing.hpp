// A text as page operators. The tickets of a show share most of their texts, so each is made once.
#pragma once

#include <string>

#include "actors/market/mail/printing/drawing.hpp"
#include "actors/market/mail/printing/text_layout.hpp"

namespace usher::pdf {

struct TextDrawing : Drawing {
  double height = 0;
};

// It draws nothing above or below its box. The reference is valid until this thread's next call.
[[nodiscard]] const TextDrawing& text_drawing(const std::string& text, double width, double height,
                                              Style style);

}  // namespace usher::pdf

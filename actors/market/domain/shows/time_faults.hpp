// Times of a show that are in the wrong order, or past. A response names the field at fault.
#pragma once

#include "base/phrase.hpp"

namespace usher::time_faults {

inline Phrase end() { return phrase("The show must end after it starts"); }
inline Phrase doors() { return phrase("The doors must not open after the show starts"); }
inline Phrase sale() { return phrase("The sale must open before it closes"); }
inline Phrase sale_after_start() {
  return phrase("The sale must open before the show starts, unless it has its own end");
}
inline Phrase past_start() {
  return phrase("The show's start is in the past, so its sale would already be closed");
}
inline Phrase past_sale() { return phrase("The end of the sale is in the past"); }

}  // namespace usher::time_faults

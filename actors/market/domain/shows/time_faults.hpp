// Times of a show that are in the wrong order. A response names the field at fault.
#pragma once

#include "base/phrase.hpp"

namespace usher::time_faults {

inline Phrase end() { return phrase("The show must end after it starts"); }
inline Phrase doors() { return phrase("The doors must not open after the show starts"); }
inline Phrase sale() { return phrase("The sale must open before it closes"); }

}  // namespace usher::time_faults

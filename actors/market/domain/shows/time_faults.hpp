// Times of a show that are in the wrong order. A refusal carries only its text from node to node.
#pragma once

namespace usher::time_faults {

inline constexpr const char* end = "The show must end after it starts";
inline constexpr const char* doors = "The doors must not open after the show starts";
inline constexpr const char* sale = "The sale must open before it closes";

}  // namespace usher::time_faults

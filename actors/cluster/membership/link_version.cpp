#include "actors/cluster/membership/greeting.hpp"

namespace usher {

std::uint16_t newest_link_version() { return link_version; }

}  // namespace usher

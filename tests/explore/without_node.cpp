// Takes the place of node.cpp in usher-workbook, which has none of the server's code.
#include "tests/explore/node.hpp"

namespace usher::explore {

std::unique_ptr<Subject> node_subject(std::size_t, const std::string&, unsigned) {
  throw NodeIsMissing{};
}

std::unique_ptr<Subject> slot_subject(std::size_t, const std::string&) { throw NodeIsMissing{}; }

}  // namespace usher::explore

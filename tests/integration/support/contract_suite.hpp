// The tests of the contract as a command, for a shop that somebody else has started.
#pragma once

#include <string>

#include "tests/integration/support/contract_server.hpp"
#include "tests/support/built_files.hpp"

namespace usher::integration {

// All of them, but for what is about a directory of its own.
inline std::string contract_at(int port) {
  return std::string{contract_port_variable} + "=" + std::to_string(port) + " " +
         usher::testing::built::integration_tests +
         " --source-file='*/contract_*_test.cpp' --test-case-exclude='*another directory*'";
}

}  // namespace usher::integration

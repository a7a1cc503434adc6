// The entry point of a shop node. The command line fills in the arguments.
#pragma once

#include <filesystem>
#include <string>

#include "config/config.hpp"

namespace usher::cli {

inline constexpr int exit_usage = 2;

struct ServeArguments {
  Config config;
  std::string config_file;  // where it is from, for the log; may be empty
  std::filesystem::path data;
  std::filesystem::path backups;  // where `usher backup --node` puts them
  bool production = false;
  bool expect_data = false;  // refuse to start where no store is
  bool only_checks = false;  // stop after the checks that need no store
};
// Runs a node until SIGTERM or SIGINT. 3: the journal failed, restart me.
int serve(const ServeArguments& arguments);

}  // namespace usher::cli

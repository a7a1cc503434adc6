// `usher announce`: tells a data directory about a change that would otherwise stop the next start.
#pragma once

#include "cli/command_set.hpp"

namespace usher::cli {

void add_announce(CommandSet& all);

}  // namespace usher::cli

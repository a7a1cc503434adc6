#include <CLI/CLI.hpp>
#include <cstdlib>

#include "base/text.hpp"
#include "service/cluster.hpp"

namespace usher {

void add_cluster_options(CLI::App& command, ClusterOptions& options) {
  command
      .add_option("--first-nodes", options.first_nodes,
                  "HOST:PORT of all nodes of a cluster, for each other; JWT_KEY is their key")
      ->delimiter(',');
  command.add_option("--node", options.node, "which of them this one is; 0: see its address")
      ->capture_default_str();
  command
      .add_option("--join", options.join,
                  "HOST:PORT of nodes of a cluster that runs, to become a further one")
      ->delimiter(',');
  command.add_option("--advertise", options.advertise,
                     "HOST:PORT where the others find a node that joins");
  command.add_option("--zone", options.zone, "what this node may be lost with: a rack, a room");
  if (const char* key = std::getenv("JWT_KEY"); key && !trimmed(key, blanks_and_line_ends).empty())
    options.key = key;
}

}  // namespace usher

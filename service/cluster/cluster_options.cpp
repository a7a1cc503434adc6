#include <CLI/CLI.hpp>
#include <cstdlib>

#include "base/text.hpp"
#include "service/cluster.hpp"

namespace usher {

void add_cluster_options(CLI::App& command, ClusterOptions& options) {
  command
      .add_option("--first-nodes", options.first_nodes,
                  "Peer addresses (HOST:PORT) of the initial nodes; all need the same JWT_KEY")
      ->delimiter(',');
  command.add_option("--node", options.node, "Position in --first-nodes; 0 detects it by address")
      ->capture_default_str();
  command
      .add_option("--join", options.join, "Peer addresses (HOST:PORT) of a running cluster to join")
      ->delimiter(',');
  command.add_option("--advertise", options.advertise,
                     "Peer address (HOST:PORT) at which other nodes reach this one");
  command.add_option("--zone", options.zone, "Failure domain of this node, such as a rack");
  if (const char* key = std::getenv("JWT_KEY"); key && !trimmed(key, blanks_and_line_ends).empty())
    options.key = key;
}

}  // namespace usher

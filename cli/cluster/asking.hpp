// How commands ask a running node about its cluster.
#pragma once

#include <expected>
#include <string>

#include "cli/cluster/wholeness.hpp"

namespace usher::cli {

// The body of its answer to GET /api/admin/cluster + `path`, with USHER_OPERATOR_TOKEN. An error in
// words.
[[nodiscard]] std::expected<std::string, std::string> ask_cluster(const std::string& node,
                                                                  const std::string& path = {});
// Likewise, to a POST of that JSON, or to a DELETE.
[[nodiscard]] std::expected<std::string, std::string> post_to_cluster(const std::string& node,
                                                                      const std::string& path,
                                                                      const std::string& body);
[[nodiscard]] std::expected<std::string, std::string> delete_of_cluster(const std::string& node,
                                                                        const std::string& path);
// What `usher cluster status` shows.
[[nodiscard]] std::expected<ClusterSeen, std::string> look_at_cluster(const std::string& node);

}  // namespace usher::cli

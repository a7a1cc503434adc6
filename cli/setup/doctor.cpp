// `usher doctor`: prints the health list of a running node.
#include <algorithm>
#include <nlohmann/json.hpp>

#include "cli/commands.hpp"
#include "cli/setup/setup.hpp"
#include "service/process/output.hpp"

namespace usher::cli {

int print_health(const std::string& node) {
  const auto answer = read_from_node(node, "/api/admin/health?fresh=true");
  if (!answer)
    return fail(answer.error() +
                "\nA new shop needs `sudo usher init` and a start. If the service does not run, "
                "`journalctl -u usher` says why.");
  try {
    constexpr std::size_t status_width = 9, name_width = 18;
    const auto padded = [](std::string text, std::size_t width) {
      return text.append(width - std::min(width - 1, text.size()), ' ');
    };
    Output out;
    bool has_failed = false;
    for (const auto& item : nlohmann::json::parse(answer->body)) {
      has_failed |= item.at("status") == "failed";
      out.print(padded(item.at("status"), status_width) + padded(item.at("name"), name_width) +
                item.value("text", "") + '\n');
      if (item.contains("advice"))
        out.print(std::string(status_width + name_width, ' ') + item.value("advice", "") + '\n');
    }
    if (has_failed)
      out.print(
          "\nThe package has its settings in /etc/usher/production.toml, and its secrets in "
          "/etc/usher/environment.\nAfter a change, run: sudo systemctl restart usher\n");
    return out.finish(has_failed ? 1 : 0);
  } catch (const nlohmann::json::exception&) {
    return fail(node + " did not answer with a health list");
  }
}

}  // namespace usher::cli

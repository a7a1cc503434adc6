#include "consensus/factory.hpp"

#include <system_error>
#include <utility>

#include "consensus/raft_core.hpp"
#include "consensus/solo.hpp"

namespace usher::consensus {
namespace {

constexpr const char* library_name = "libusher_raft.so";

const char* what_is_wrong(const CoreConfig& config) {
  if (config.heartbeat_ticks == 0) return "heartbeat_ticks must be positive";
  if (config.election_ticks <= config.heartbeat_ticks)
    return "the election timeout must exceed the heartbeat interval";
  if (config.message_entries == 0 || config.message_entries > message_entries_max)
    return "the number of entries per message is out of range";
  if (config.messages_in_flight == 0) return "messages_in_flight must be positive";
  return nullptr;
}

}  // namespace

std::filesystem::path raft_library() {
  std::error_code error;
  const auto program = std::filesystem::read_symlink("/proc/self/exe", error);
  if (error) return {};
  const auto folder = program.parent_path();
  for (const auto& path :
       {folder / library_name, folder.parent_path() / "lib" / "usher" / library_name})
    if (std::filesystem::exists(path, error)) return path;
  return {};
}

std::expected<std::unique_ptr<ConsensusCore>, std::string> make_core(
    CoreKind kind, CoreConfig config, const std::filesystem::path& library) {
  if (const char* wrong = what_is_wrong(config))
    return std::unexpected("invalid consensus configuration: " + std::string{wrong});
  if (kind == CoreKind::alone)
    return std::unique_ptr<ConsensusCore>{new Solo{std::move(config.on_failure)}};
  const auto path = library.empty() ? raft_library() : library;
  if (path.empty())
    return std::unexpected(
        std::string{library_name} +
        " was not found next to the executable or in ../lib/usher: cluster mode requires it");
  return Raft::make(config, path);
}

void run_within_raft(const std::filesystem::path& library, const std::function<void()>& run) {
  Raft::run_within(library, run);
}

}  // namespace usher::consensus

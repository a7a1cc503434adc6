#include "http/shows/imports/confined_program.hpp"

#include <fcntl.h>
#include <spawn.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <format>
#include <optional>

namespace usher::http {
namespace confined_program {
namespace {

// Exit statuses of timeout(1) and prlimit(1).
constexpr int status_timed_out = 124, status_not_found = 127;

class MemoryFile {
 public:
  MemoryFile() = default;
  MemoryFile(const MemoryFile&) = delete;
  MemoryFile& operator=(const MemoryFile&) = delete;
  ~MemoryFile() {
    if (descriptor_ >= 0) ::close(descriptor_);
  }

  [[nodiscard]] int descriptor() const { return descriptor_; }
  [[nodiscard]] bool fill(std::string_view bytes) const {
    return ::pwrite(descriptor_, bytes.data(), bytes.size(), 0) == std::ssize(bytes);
  }
  [[nodiscard]] std::optional<std::string> content() const {
    const off_t size = ::lseek(descriptor_, 0, SEEK_END);
    if (size < 0) return std::nullopt;
    std::string bytes(static_cast<std::size_t>(size), '\0');
    if (::pread(descriptor_, bytes.data(), bytes.size(), 0) != size) return std::nullopt;
    return bytes;
  }

 private:
  int descriptor_ = ::memfd_create("usher", MFD_CLOEXEC);
};

std::vector<char*> pointers_to(std::vector<std::string>& texts) {
  std::vector<char*> pointers(texts.size() + 1);
  for (std::size_t i = 0; i < texts.size(); ++i) pointers[i] = texts[i].data();
  return pointers;
}

std::optional<pid_t> spawn(std::vector<std::string> command, std::vector<std::string> environment,
                           const MemoryFile& input, const MemoryFile& output) {
  posix_spawn_file_actions_t files;
  ::posix_spawn_file_actions_init(&files);
  posix_spawnattr_t attributes;
  ::posix_spawnattr_init(&attributes);
  sigset_t none;  // the node's threads block the signal that ends a slow program
  ::sigemptyset(&none);
  pid_t pid = 0;
  const bool has_started =
      ::posix_spawnattr_setsigmask(&attributes, &none) == 0 &&
      ::posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSIGMASK) == 0 &&
      ::posix_spawn_file_actions_adddup2(&files, input.descriptor(), STDIN_FILENO) == 0 &&
      ::posix_spawn_file_actions_adddup2(&files, output.descriptor(), STDOUT_FILENO) == 0 &&
      ::posix_spawn_file_actions_addopen(&files, STDERR_FILENO, "/dev/null", O_WRONLY, 0) == 0 &&
      ::posix_spawn_file_actions_addclosefrom_np(&files, STDERR_FILENO + 1) == 0 &&
      ::posix_spawnp(&pid, command.front().c_str(), &files, &attributes,
                     pointers_to(command).data(), pointers_to(environment).data()) == 0;
  ::posix_spawnattr_destroy(&attributes);
  ::posix_spawn_file_actions_destroy(&files);
  return has_started ? std::optional{pid} : std::nullopt;
}

}  // namespace
}  // namespace confined_program

std::expected<std::string, ProgramFailure> run_confined(const std::vector<std::string>& command,
                                                        std::vector<std::string> environment,
                                                        std::string_view input,
                                                        const ProgramLimits& limits) {
  using namespace confined_program;
  std::vector<std::string> confined{"timeout",
                                    "--kill-after=1",
                                    std::to_string(limits.seconds),
                                    "prlimit",
                                    "--core=0",
                                    std::format("--data={}", limits.memory_bytes),
                                    std::format("--fsize={}", limits.file_bytes),
                                    "--"};
  confined.insert(confined.end(), command.begin(), command.end());
  if (const char* path = std::getenv("PATH")) environment.push_back(std::string{"PATH="} + path);
  const MemoryFile in, out;
  const auto pid = in.fill(input) ? spawn(confined, environment, in, out) : std::nullopt;
  if (!pid) return std::unexpected{ProgramFailure::not_started};
  int status = 0;
  while (::waitpid(*pid, &status, 0) < 0)
    if (errno != EINTR) return std::unexpected{ProgramFailure::not_started};
  const int code = WIFEXITED(status) ? WEXITSTATUS(status) : -1;
  if (code == status_timed_out) return std::unexpected{ProgramFailure::timed_out};
  if (code > status_timed_out && code <= status_not_found)
    return std::unexpected{ProgramFailure::not_started};
  auto output = code == 0 ? out.content() : std::nullopt;
  if (!output) return std::unexpected{ProgramFailure::failed};
  return *std::move(output);
}

}  // namespace usher::http

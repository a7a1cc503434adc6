#include "bench/lab/erlang/virtual_machine.hpp"

#include <poll.h>
#include <spawn.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <ctime>
#include <string>
#include <thread>

#include "base/invariant.hpp"
#include "base/scheduler_threads.hpp"

namespace usher::lab::erlang {
namespace {

constexpr int socket_in_child = 3;
constexpr std::size_t replies_max = 1'024;       // of one read
constexpr std::size_t system_processes = 1'024;  // room for Erlang's own
constexpr std::int64_t second_ns = 1'000'000'000;

// docs/lab/erlang.md gives the reasons for these flags.
std::vector<std::string> command_line(const Setup& setup) {
  const std::string schedulers = std::to_string(
      setup.actors.workers > 0 ? setup.actors.workers
                               : scheduler_threads_for(std::thread::hardware_concurrency()));
  std::vector<std::string> words{USHER_ERL, "-noinput", "-boot", "no_dot_erlang"};
  const auto add = [&](std::initializer_list<std::string> more) {
    words.insert(words.end(), more);
  };
  add({"+S", schedulers + ':' + schedulers});
  add({"+P", std::to_string(setup.tickets.size() + system_processes)});
  add({"+sbwt", "none", "+sbwtdcpu", "none", "+sbwtdio", "none"});
  add({"-env", "ERL_CRASH_DUMP_SECONDS", "0"});
  add({"-pz", USHER_ERLANG_MODULES});
  add({"-run", "lab_router", "main", std::to_string(socket_in_child),
       std::to_string(setup.work.hold_ns()), std::to_string(setup.work.read_hold_ns())});
  return words;
}

pid_t spawn(std::vector<std::string> words, int socket) {
  std::vector<char*> arguments(words.size() + 1, nullptr);
  std::ranges::transform(words, arguments.begin(), [](std::string& word) { return word.data(); });
  posix_spawn_file_actions_t actions;
  ::posix_spawn_file_actions_init(&actions);
  ::posix_spawn_file_actions_adddup2(&actions, socket, socket_in_child);
  // Erlang prints its errors on standard output, which belongs to the lab's results.
  ::posix_spawn_file_actions_adddup2(&actions, STDERR_FILENO, STDOUT_FILENO);
  pid_t process = 0;
  const bool erlang_has_started =
      ::posix_spawn(&process, USHER_ERL, &actions, nullptr, arguments.data(), environ) == 0;
  ::posix_spawn_file_actions_destroy(&actions);
  INVARIANT(erlang_has_started);
  return process;
}

std::size_t transferred(ssize_t result) {
  const bool erlang_is_running = result > 0;
  INVARIANT(erlang_is_running);
  return static_cast<std::size_t>(result);
}

}  // namespace

VirtualMachine::VirtualMachine(const Setup& setup) : replies_(replies_max) {
  std::array<int, 2> ends{};
  INVARIANT(::socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends.data()) == 0);
  socket_ = ends[0];
  process_ = spawn(command_line(setup), ends[1]);
  ::close(ends[1]);
}

VirtualMachine::~VirtualMachine() {
  ::close(socket_);
  ::waitpid(process_, nullptr, 0);
}

// Erlang reads into the router's mailbox even while the router waits to write, so a long batch
// cannot deadlock.
void VirtualMachine::send(std::span<const Frame> requests) const {
  for (auto rest = std::as_bytes(requests); !rest.empty();)
    rest = rest.subspan(transferred(::send(socket_, rest.data(), rest.size(), MSG_NOSIGNAL)));
}

bool VirtualMachine::has_reply_by(std::int64_t until_ns) const {
  const std::int64_t wait_ns = std::max<std::int64_t>(until_ns - now_ns(), 0);
  const timespec timeout{wait_ns / second_ns, wait_ns % second_ns};
  pollfd readable{socket_, POLLIN, 0};
  return ::ppoll(&readable, 1, &timeout, nullptr) > 0;
}

std::span<const Frame> VirtualMachine::receive() {
  const auto room = std::as_writable_bytes(std::span{replies_});
  std::size_t size = 0;
  while (size == 0 || size % sizeof(Frame) != 0)
    // NOLINTNEXTLINE(clang-analyzer-unix.BlockInCriticalSection): calls take turns on purpose
    size += transferred(::recv(socket_, &room[size], room.size() - size, 0));
  return {replies_.data(), size / sizeof(Frame)};
}

// `erl` replaces itself with the virtual machine, so the process ID stays the same.
double VirtualMachine::cpu_seconds() const {
  clockid_t clock{};
  timespec used{};
  INVARIANT(::clock_getcpuclockid(process_, &clock) == 0 && ::clock_gettime(clock, &used) == 0);
  return static_cast<double>(used.tv_sec) + static_cast<double>(used.tv_nsec) / second_ns;
}

}  // namespace usher::lab::erlang

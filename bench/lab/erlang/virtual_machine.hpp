// An Erlang virtual machine that runs lab_router.erl as a child process, behind a socket pair.
// It ends when the socket closes, so it cannot outlive the lab. If it dies, the lab stops.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <span>
#include <vector>

#include "bench/lab/erlang/frame.hpp"
#include "bench/lab/strategy.hpp"

namespace usher::lab::erlang {

class VirtualMachine {
 public:
  explicit VirtualMachine(const Setup& setup);
  ~VirtualMachine();
  VirtualMachine(const VirtualMachine&) = delete;
  VirtualMachine& operator=(const VirtualMachine&) = delete;

  void send(std::span<const Frame> requests) const;
  // Waits for a reply until now_ns() reaches `until_ns`, and says whether one has arrived.
  [[nodiscard]] bool has_reply_by(std::int64_t until_ns) const;
  // Waits for at least one reply. The result is valid until the next call.
  [[nodiscard]] std::span<const Frame> receive();

  [[nodiscard]] double cpu_seconds() const;

 private:
  int socket_ = -1;
  pid_t process_ = 0;
  std::vector<Frame> replies_;
};

}  // namespace usher::lab::erlang

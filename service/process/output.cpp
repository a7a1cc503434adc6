#include "service/process/output.hpp"

#include <fcntl.h>
#include <poll.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <cstring>

namespace usher {

void Output::print(std::string_view text) {
  used_ = true;
  if (error_ != 0) return;
  if (std::fwrite(text.data(), 1, text.size(), stdout) != text.size())
    error_ = errno != 0 ? errno : EIO;
}

bool Output::flush() {
  if (std::fflush(stdout) != 0 && error_ == 0) error_ = errno;
  return error_ == 0;
}

int Output::finish(int status) {
  if (!used_) return status;
  static_cast<void>(flush());
  // Some file systems say only now that there is no room.
  if (std::fclose(stdout) != 0 && error_ == 0) error_ = errno;
  if (error_ == 0) return status;
  fail(std::string{"can't write to standard output: "} + std::strerror(error_));
  return status == 0 ? 1 : status;
}

void keep_standard_places() {
  for (const int place : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO})
    if (::fcntl(place, F_GETFD) == -1 && errno == EBADF)
      (void)::open("/dev/null", O_RDONLY);  // the lowest that is free: this one
}

int fail(const std::string& why) {
  std::fprintf(stderr, "%s: %s\n", program_invocation_short_name, why.c_str());
  return 1;
}

bool print_if_room(std::string_view text) {
  pollfd room{STDOUT_FILENO, POLLOUT, 0};
  return ::poll(&room, 1, 0) == 1 &&
         ::write(STDOUT_FILENO, text.data(), text.size()) == static_cast<ssize_t>(text.size());
}

int print_only(std::string_view text, int status) {
  Output out;
  out.print(text);
  return out.finish(status);
}

}  // namespace usher

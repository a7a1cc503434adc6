// Linked into every program of the asan preset. It copies what the sanitizers print into one file
// per process, so that a report counts even if no test reads that server's log or exit status.
#include <fcntl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <climits>
#include <cstdio>
#include <cstdlib>
#include <cstring>

// NOLINTBEGIN(bugprone-reserved-identifier,readability-identifier-naming): the sanitizers' names
extern "C" {

// The environment variables ASAN_OPTIONS, LSAN_OPTIONS and UBSAN_OPTIONS override single options.
const char* __asan_default_options() {
  return "detect_stack_use_after_return=1:strict_string_checks=1";
}
const char* __lsan_default_options() { return "print_suppressions=0"; }
const char* __ubsan_default_options() { return "print_stacktrace=1"; }

// Fontconfig stores offsets instead of pointers, so its live configuration looks unreachable.
const char* __lsan_default_suppressions() { return "leak:libfontconfig.so\n"; }

// Uses system calls, because a test may have preloaded a library that makes writes fail.
void __sanitizer_on_print(const char* text) {
  const char* folder = std::getenv("USHER_SANITIZER_REPORTS");
  if (folder == nullptr) folder = USHER_REPORT_FOLDER;
  std::array<char, PATH_MAX> path{};
  std::snprintf(path.data(), path.size(), "%s/%s.%d", folder, program_invocation_short_name,
                getpid());
  syscall(SYS_mkdirat, AT_FDCWD, folder, 0777);
  const long file = syscall(SYS_openat, AT_FDCWD, path.data(), O_WRONLY | O_CREAT | O_APPEND, 0666);
  if (file < 0) return;
  syscall(SYS_write, file, text, std::strlen(text));
  syscall(SYS_close, file);
}

}  // extern "C"
// NOLINTEND(bugprone-reserved-identifier,readability-identifier-naming)

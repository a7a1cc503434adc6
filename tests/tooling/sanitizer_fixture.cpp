// Commits the fault that its argument names, for sanitizer_test.sh.
#include <climits>
#include <memory>
#include <string_view>
#include <thread>

int main(int argc, char** argv) {
  const std::string_view fault = argc > 1 ? argv[1] : "";
  volatile int value = INT_MAX;
  if (fault == "overflow") value = value + 1;
  if (fault == "bounds") value = std::make_unique<int[]>(1)[static_cast<std::size_t>(argc)];
  // On a thread that ends, so that no stale pointer stays on a stack.
  if (fault == "leak") std::thread{[] { [[maybe_unused]] int* volatile lost = new int; }}.join();
  return 0;
}

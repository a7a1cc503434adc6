#include "consensus/raft_core.hpp"

#include <dlfcn.h>
#include <sys/prctl.h>

#include <cstdio>
#include <cstdlib>
#include <exception>
#include <utility>

#include "consensus/bytes.hpp"
#include "consensus/raft/core.h"

namespace usher::consensus {
namespace {

constexpr std::size_t reason_bytes_max = 256;

template <class Function>
bool look_up(void* handle, const char* name, Function& function) {
  function = reinterpret_cast<Function>(::dlsym(handle, name));
  return function != nullptr;
}

// While somebody enters Go now and then, a thread of its runtime looks after that, hundreds of
// times a second, with pauses of 20 us at first. Nothing that it does for us is urgent. Threads
// inherit how late their timers may be from who starts them, and that one starts when Go is loaded.
class LazyTimers {
 public:
  LazyTimers() { ::prctl(PR_SET_TIMERSLACK, late_ns_max); }
  ~LazyTimers() { ::prctl(PR_SET_TIMERSLACK, before_); }
  LazyTimers(const LazyTimers&) = delete;
  LazyTimers& operator=(const LazyTimers&) = delete;

 private:
  static constexpr unsigned long late_ns_max = 50'000'000;
  const unsigned long before_ = static_cast<unsigned long>(::prctl(PR_GET_TIMERSLACK));
};

// Never closed: Go's runtime can't be taken out of a process again.
void* load(const std::filesystem::path& library) {
  const LazyTimers lazy;
  return ::dlopen(library.c_str(), RTLD_NOW | RTLD_LOCAL | RTLD_NODELETE);
}

}  // namespace

struct Raft::Functions {
  decltype(&core_new) make = nullptr;
  decltype(&core_free) free = nullptr;
  decltype(&core_turn) turn = nullptr;
};

void Raft::run_within(const std::filesystem::path& library, const std::function<void()>& run) {
  void* handle = load(library);
  decltype(&core_stay) stay = nullptr;
  if (!handle || !look_up(handle, "core_stay", stay)) return run();
  struct Call {
    const std::function<void()>& run;
    std::exception_ptr thrown;
  } call{run, nullptr};
  stay(
      [](void* what) {
        auto& within = *static_cast<Call*>(what);
        try {
          within.run();
        } catch (...) {
          within.thrown = std::current_exception();
        }
      },
      &call);
  if (call.thrown) std::rethrow_exception(call.thrown);
}

std::expected<std::unique_ptr<ConsensusCore>, std::string> Raft::make(
    const CoreConfig& config, const std::filesystem::path& library) {
  void* handle = load(library);
  if (!handle) {
    const char* why = ::dlerror();
    return std::unexpected("can't load the consensus library: " +
                           std::string{why ? why : library.c_str()});
  }
  Functions functions;
  if (!look_up(handle, "core_new", functions.make) ||
      !look_up(handle, "core_free", functions.free) ||
      !look_up(handle, "core_turn", functions.turn))
    return std::unexpected(library.string() + " is not a consensus library");

  std::string bytes;
  put(bytes, config.seed);
  put(bytes, config.election_ticks);
  put(bytes, config.heartbeat_ticks);
  put(bytes, config.message_entries);
  put(bytes, config.messages_in_flight);
  char reason[reason_bytes_max] = "";
  const std::int64_t core = functions.make(bytes.data(), bytes.size(), reason, sizeof reason);
  if (core == 0)
    return std::unexpected("the consensus library failed to initialize: " + std::string{reason});
  return std::unique_ptr<ConsensusCore>{
      new Raft{std::make_shared<const Functions>(functions), core, config.on_failure}};
}

Raft::Raft(std::shared_ptr<const Functions> functions, std::int64_t core,
           std::function<void(std::string_view)> on_failure)
    : functions_(std::move(functions)), core_(core), on_failure_(std::move(on_failure)) {}

Raft::~Raft() { functions_->free(core_); }

Results Raft::turn(const Operations& operations) {
  const std::string_view in = operations.bytes();
  void* out = nullptr;
  std::size_t out_size = 0;
  const int failed = functions_->turn(core_, in.data(), in.size(), &out, &out_size);
  const std::string_view results{static_cast<const char*>(out), out_size};
  if (failed == 0) return Results{results};
  if (on_failure_) on_failure_(results);
  std::fprintf(stderr, "usher: consensus core: %.*s\n", static_cast<int>(results.size()),
               results.data());
  std::abort();
}

}  // namespace usher::consensus

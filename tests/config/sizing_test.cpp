// What the settings leave open is decided by what the machine, or its container, lets a node have.
#include "config/sizing.hpp"

#include <doctest/doctest.h>
#include <stdlib.h>

#include <filesystem>
#include <fstream>
#include <string>

namespace sizing_test {

using namespace usher;

namespace {

namespace fs = std::filesystem;
constexpr std::uint64_t mib = 1ULL << 20;
constexpr std::uint64_t gib = 1ULL << 30;
constexpr std::uint64_t aggregate_bytes = 2'048;

Machine machine(std::uint64_t memory, bool is_limited, std::uint64_t files = 1'000'000) {
  return {files, memory, is_limited};
}

Sized sized(const Config& config, const Machine& on) {
  auto result = size_to(config, on);
  REQUIRE_MESSAGE(result.has_value(), result.error());
  return *result;
}

std::uint64_t planned_bytes(const Config& config) {
  const auto& journal = config.journal;
  return journal.snapshot_cache_bytes + journal.block_cache_bytes + journal.write_buffers_bytes +
         2 * journal.wal_bytes_max + config.actors.active_aggregates_max * aggregate_bytes +
         2 * config.cluster.log_bytes_max;
}

// A folder with the files of /proc and /sys that are read.
class FakeRoot {
 public:
  FakeRoot() {
    std::string name = fs::temp_directory_path() / "usher-test-XXXXXX";
    REQUIRE(::mkdtemp(name.data()) != nullptr);
    root_ = name;
    put("proc/meminfo", "MemTotal:       8388608 kB\nMemFree:  5 kB\n");
  }
  ~FakeRoot() { fs::remove_all(root_); }
  FakeRoot(const FakeRoot&) = delete;
  FakeRoot& operator=(const FakeRoot&) = delete;
  void put(const std::string& file, const std::string& text) const {
    fs::create_directories((root_ / file).parent_path());
    std::ofstream{root_ / file} << text;
  }
  [[nodiscard]] Machine read() const { return read_machine(root_); }

 private:
  fs::path root_;
};

}  // namespace

TEST_CASE("a large machine gets what a node can use, and no more") {
  const Sized large = sized(Config{}, machine(64 * gib, false));
  CHECK(large.config.journal.block_cache_bytes == 16 * mib);
  CHECK(large.config.journal.snapshot_cache_bytes == 16 * mib);
  CHECK(large.config.journal.write_buffers_bytes == 256 * mib);
  CHECK(large.config.journal.wal_bytes_max == 24 * mib);
  CHECK(large.config.actors.active_aggregates_max == 400'000);
  CHECK(large.remarks.empty());
  CHECK(sized(Config{}, machine(0, false)).config.actors.active_aggregates_max == 400'000);
}

TEST_CASE("a cluster keeps its logs short, as nobody sells until they are read") {
  Config config;
  config.cluster.first_nodes = {"10.0.0.1:4100", "10.0.0.2:4100", "10.0.0.3:4100"};
  CHECK(sized(config, machine(64 * gib, false)).config.journal.wal_bytes_max == 16 * mib);
  config.journal.wal_bytes_max = 64 * mib;
  CHECK(sized(config, machine(64 * gib, false)).config.journal.wal_bytes_max == 64 * mib);
}

TEST_CASE("the defaults stay within half of a limit, and the log says what was decided") {
  Config alone, in_cluster;
  in_cluster.cluster.first_nodes = {"10.0.0.1:4100", "10.0.0.2:4100", "10.0.0.3:4100"};
  for (const std::uint64_t memory : {256 * mib, 512 * mib, gib, 2 * gib}) {
    CAPTURE(memory);
    const Sized one_of_three = sized(in_cluster, machine(memory, true));
    CHECK(one_of_three.config.cluster.log_bytes_max > 0);
    CHECK(planned_bytes(one_of_three.config) <= memory / 2);
    const Sized small = sized(alone, machine(memory, true));
    CHECK(planned_bytes(small.config) <= memory / 2);
    CHECK(planned_bytes(small.config) > 0);
    CHECK(small.config.journal.write_buffer_bytes <= small.config.journal.write_buffers_bytes);
    CHECK(small.config.limits.held_bytes_max == memory / 16);
    CHECK(small.config.readers.search_index_bytes_max == memory / 6);
    REQUIRE(small.remarks.size() == 1);
    CHECK(small.remarks[0].find("the process memory limit") != std::string::npos);
  }
}

TEST_CASE("what the operator has set is taken, and said where it may be too much") {
  Config config;
  config.journal.block_cache_bytes = 300 * mib;
  config.actors.active_aggregates_max = 400'000;
  const Sized set = sized(config, machine(gib, true));
  CHECK(set.config.journal.block_cache_bytes == 300 * mib);
  CHECK(set.config.actors.active_aggregates_max == 400'000);
  REQUIRE(set.remarks.size() == 2);
  CHECK(set.remarks[1].find("may not be enough") != std::string::npos);
}

TEST_CASE("streams leave a quarter of the connections to other requests") {
  Config config;
  config.limits.connections_max = 1'000;
  CHECK(sized(config, machine(64 * gib, false, 100'000)).config.limits.streams_max == 750);
}

TEST_CASE("connections are what the store and the rest leave of the open files") {
  for (const std::uint64_t files : {300ULL, 1'024ULL, 4'096ULL, 20'000ULL}) {
    CAPTURE(files);
    const Sized result = sized(Config{}, machine(64 * gib, false, files));
    const auto& limits = result.config.limits;
    const std::size_t calls = result.config.payments.workers + result.config.webhooks.workers;
    CHECK(calls > result.config.payments.workers);
    CHECK(limits.connections_max + result.files.tables + calls + 100 < files);
    CHECK(limits.connections_max > 16);
    CHECK(result.files.tables >= 64);
    CHECK(limits.streams_max < limits.connections_max);
    CHECK(limits.connections_per_client_max < limits.connections_max);
    REQUIRE(result.remarks.size() == 1);
    CHECK(result.remarks[0].find("the limit of open files is " + std::to_string(files)) !=
          std::string::npos);
  }
  const Sized plenty = sized(Config{}, machine(64 * gib, false, 100'000));
  CHECK(plenty.config.limits.connections_max == Config{}.limits.connections_max);
  CHECK(plenty.files.tables == 1'000);
  CHECK(plenty.remarks.empty());
}

TEST_CASE("too few open files for a node are refused in words") {
  const auto refused = size_to(Config{}, machine(64 * gib, false, 128));
  REQUIRE_FALSE(refused.has_value());
  CHECK(refused.error().find("the limit of open files is 128") != std::string::npos);
}

TEST_CASE("without a control group the machine's memory counts") {
  const FakeRoot root;
  CHECK(root.read().memory_bytes == 8 * gib);
  CHECK_FALSE(root.read().is_memory_limited);
  root.put("proc/self/cgroup", "0::/system.slice/usher.service\n");
  root.put("sys/fs/cgroup/system.slice/usher.service/memory.max", "max\n");
  CHECK(root.read().memory_bytes == 8 * gib);
}

TEST_CASE("the smallest limit of the group and those above it counts, in both versions") {
  const FakeRoot second;
  second.put("proc/self/cgroup", "0::/system.slice/usher.service\n");
  second.put("sys/fs/cgroup/system.slice/usher.service/memory.max", "2147483648\n");
  CHECK(second.read().memory_bytes == 2 * gib);
  CHECK(second.read().is_memory_limited);
  second.put("sys/fs/cgroup/system.slice/memory.max", "1073741824\n");
  CHECK(second.read().memory_bytes == gib);
  second.put("sys/fs/cgroup/system.slice/memory.high", "805306368\n");  // slowed down from there on
  CHECK(second.read().memory_bytes == 768 * mib);

  const FakeRoot first;
  first.put("proc/self/cgroup", "9:name=systemd:/\n4:cpu,memory:/box/inner\n0::/\n");
  first.put("sys/fs/cgroup/memory/box/inner/memory.limit_in_bytes", "9223372036854771712\n");
  CHECK_FALSE(first.read().is_memory_limited);
  first.put("sys/fs/cgroup/memory/box/memory.limit_in_bytes", "1073741824\n");
  CHECK(first.read().memory_bytes == gib);
}

TEST_CASE("a container that can't see its group's path reads the mount's root") {
  const FakeRoot root;
  root.put("proc/self/cgroup", "0::/docker/abc\n4:memory:/docker/abc\n");
  root.put("sys/fs/cgroup/memory/memory.limit_in_bytes", "536870912\n");
  CHECK(root.read().memory_bytes == 512 * mib);
  const FakeRoot second;
  second.put("proc/self/cgroup", "0::/\n");
  second.put("sys/fs/cgroup/memory.max", "268435456\n");
  CHECK(second.read().memory_bytes == 256 * mib);
}

// A container with one processor's time on a machine with 64 had 64 threads for sockets, which took
// it from each other.
TEST_CASE("threads go by the processors that the process may use") {
  const FakeRoot second;
  const std::size_t all = second.read().processors;
  CHECK(all >= 1);
  second.put("proc/self/cgroup", "0::/system.slice/usher.service\n");
  second.put("sys/fs/cgroup/system.slice/usher.service/cpu.max", "max 100000\n");
  CHECK(second.read().processors == all);
  second.put("sys/fs/cgroup/system.slice/cpu.max", "50000 100000\n");
  CHECK(second.read().processors == 1);

  const FakeRoot first;
  first.put("proc/self/cgroup", "4:cpu,cpuacct:/box\n");
  first.put("sys/fs/cgroup/cpu/box/cpu.cfs_quota_us", "-1\n");
  first.put("sys/fs/cgroup/cpu/box/cpu.cfs_period_us", "100000\n");
  CHECK(first.read().processors == all);
  first.put("sys/fs/cgroup/cpu/box/cpu.cfs_quota_us", "90000\n");
  CHECK(first.read().processors == 1);

  Machine eight = machine(64 * gib, false);
  eight.processors = 8;
  const Config by_machine = sized(Config{}, eight).config;
  CHECK(by_machine.server.io_threads == 8);
  CHECK(by_machine.actors.scheduler_threads == 4);
  Config set;
  set.server.io_threads = 3;
  set.actors.scheduler_threads = 5;
  const Config as_set = sized(set, eight).config;
  CHECK(as_set.server.io_threads == 3);
  CHECK(as_set.actors.scheduler_threads == 5);
}

TEST_CASE("password workers and readers follow cores and memory, unless they are set") {
  using Pools = std::pair<std::size_t, std::size_t>;
  Config config;
  config.accounts.scrypt_n = 65'536;  // 64 MiB for each hash
  const auto pools = [&](std::size_t cores, std::uint64_t memory_mib) {
    const Config result = sized(config, Machine{1'000'000, memory_mib << 20, true, cores}).config;
    CHECK(result.accounts.scrypt_n == 65'536);
    return Pools{result.accounts.password_workers, result.readers.threads};
  };
  CHECK(pools(1, 256) == Pools{1, 2});
  CHECK(pools(2, 32'768) == Pools{1, 2});
  CHECK(pools(16, 32'768) == Pools{12, 8});
  CHECK(pools(16, 1'024) == Pools{2, 4});
  CHECK(pools(1'024, 0) == Pools{256, 256});
  config.accounts.password_workers = 5;
  config.readers.threads = 1;
  CHECK(pools(16, 1'024) == Pools{5, 1});
}

}  // namespace sizing_test

// usher: the program. What it can be told is in cli/command_line.cpp, what each command does in the
// other files of cli/.
#include "cli/command_line.hpp"

// What jemalloc is told at its start (its manual, "TUNING"); MALLOC_CONF in the environment comes
// after it. Huge pages save CPU time. Freed memory, mostly flushed memtables, goes back to the
// kernel after two seconds. A batch allocates on one thread and frees on another, so the threads'
// caches are larger, and are trimmed less often.
extern "C" {
const char* malloc_conf =  // NOLINT(misc-use-internal-linkage): jemalloc finds it by its name
    "percpu_arena:percpu,thp:always,dirty_decay_ms:2000,tcache_gc_incr_bytes:1048576,"
    "lg_tcache_nslots_mul:3,tcache_nslots_small_min:64,tcache_nslots_small_max:1024";
}

int main(int argc, char** argv) { return usher::cli::run(argc, argv); }

package main

import (
	"os"
	"sort"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"time"
	"unsafe"
)

type latencies struct {
	sync.Mutex
	byKind map[string][]time.Duration
}

func (l *latencies) add(kind string, latency time.Duration) {
	l.Lock()
	defer l.Unlock()
	l.byKind[kind] = append(l.byKind[kind], latency)
}

func (l *latencies) summary() map[string]object {
	l.Lock()
	defer l.Unlock()
	result := map[string]object{}
	for kind, all := range l.byKind {
		sort.Slice(all, func(a, b int) bool { return all[a] < all[b] })
		result[kind] = object{"requests": len(all), "p99_ms": all[len(all)*99/100].Seconds() * 1000}
	}
	return result
}

// cpuSeconds reads the CPU clock of each node, which is finer than the ticks in /proc.
func cpuSeconds() (seconds []float64) {
	for _, pid := range strings.Split(*pids, ",") {
		clock := ^must(strconv.Atoi(pid))<<3 | 2 // as clock_getcpuclockid(3) makes it
		var used syscall.Timespec
		if _, _, err := syscall.Syscall(syscall.SYS_CLOCK_GETTIME, uintptr(clock), uintptr(unsafe.Pointer(&used)), 0); err != 0 {
			check(os.NewSyscallError("clock_gettime", err))
		}
		seconds = append(seconds, time.Duration(used.Nano()).Seconds())
	}
	return seconds
}

//go:build simulation && !go1.21

// core_stay (see core.h) speeds up simulations by keeping their thread attached to the Go runtime.
// It depends on the runtime's private layout, so the product's library does not contain it.
// From Go 1.21 on, a thread stays attached by itself.
package main

// static inline void usher_run(void* run, void* what) { ((void (*)(void*))run)(what); }
import "C"
import "unsafe"

// The first fields of runtime.g.
type runtimeStack struct{ lo, hi, guard uintptr }

// The first field of runtime.m.
type runtimeThread struct{ g0 *runtimeStack }

//go:linkname getm runtime.getm
func getm() *runtimeThread

//export core_stay
func core_stay(run, what unsafe.Pointer) {
	// Go assumes that a C caller has 32 kB of stack left, which is too little for `run`.
	const room = 512 << 10
	stack := getm().g0
	stack.lo, stack.guard = stack.lo-room, stack.guard-room
	C.usher_run(run, what)
}

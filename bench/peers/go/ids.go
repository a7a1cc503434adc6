package main

import (
	"bufio"
	"crypto/rand"
	"encoding/binary"
	"encoding/hex"
	"io"
	"strings"
	"sync"
	"time"
)

const idBytes = 12

// The buffers save a system call for each id.
var randomness = sync.Pool{New: func() any { return bufio.NewReader(rand.Reader) }}

// Ids start with the time, so that index inserts stay local.
func newID() string {
	var id [idBytes]byte
	binary.BigEndian.PutUint64(id[:], uint64(time.Now().UnixMilli())<<16)
	source := randomness.Get().(io.Reader)
	defer randomness.Put(source)
	if _, err := io.ReadFull(source, id[6:]); err != nil {
		panic(err)
	}
	return hex.EncodeToString(id[:])
}

func isID(text string) bool {
	return len(text) == 2*idBytes && strings.TrimLeft(text, "0123456789abcdef") == ""
}

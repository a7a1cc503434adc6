package main

import (
	"bufio"
	"fmt"
	"io"
	"net/http"
	"sync"
	"time"
)

// accessLog writes one line per request, in batches.
type accessLog struct {
	sync.Mutex
	out *bufio.Writer
}

func newAccessLog(out io.Writer) *accessLog {
	l := &accessLog{out: bufio.NewWriterSize(out, 64<<10)}
	go func() {
		for range time.Tick(100 * time.Millisecond) {
			l.Lock()
			l.out.Flush()
			l.Unlock()
		}
	}()
	return l
}

func (l *accessLog) write(r *http.Request, status int, start time.Time) {
	l.Lock()
	defer l.Unlock()
	fmt.Fprintln(l.out, start.UnixMilli(), r.RemoteAddr, r.Method, r.RequestURI, status,
		time.Since(start).Microseconds())
}

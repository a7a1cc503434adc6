package main

import (
	"encoding/json"
	"fmt"
	"net/http"
	"sync"
	"time"
)

// streams sends live events to open pages. It keeps no history to resume from.
type streams struct {
	open sync.Map // the keys are chan []byte
}

func (s *streams) publish(name string, data any) {
	var event []byte
	s.open.Range(func(queue, _ any) bool {
		if event == nil {
			text, _ := json.Marshal(data)
			event = fmt.Appendf(nil, "event: %s\ndata: %s\n\n", name, text)
		}
		select {
		case queue.(chan []byte) <- event:
		default: // serve closes a stream whose queue is full
		}
		return true
	})
}

func (s *streams) serve(w http.ResponseWriter, r *http.Request) {
	queue := make(chan []byte, 4096)
	s.open.Store(queue, nil)
	defer s.open.Delete(queue)
	w.Header().Set("Content-Type", "text/event-stream")
	for r.Context().Err() == nil && len(queue) < cap(queue) {
		for len(queue) > 0 {
			w.Write(<-queue)
		}
		w.(http.Flusher).Flush()
		time.Sleep(20 * time.Millisecond) // one system call for many events
	}
}

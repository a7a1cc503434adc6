package concurrent

import "sync"

type sharedRead[V any] struct {
	result[V]
	done chan struct{}
}

// SharedReads answers equal requests with one read. A request never joins a read that is running,
// because that read may have missed a write which was acknowledged before the request arrived.
type SharedReads[K comparable, V any] struct {
	mutex sync.Mutex
	// These are the reads of each key that callers wait for. The mutex guards both maps.
	running, next map[K]*sharedRead[V]
	read          func(K) (V, error)
}

func NewSharedReads[K comparable, V any](read func(K) (V, error)) *SharedReads[K, V] {
	return &SharedReads[K, V]{
		running: map[K]*sharedRead[V]{}, next: map[K]*sharedRead[V]{}, read: read}
}

// Get returns a value that other callers may hold too, so it must not be changed.
func (s *SharedReads[K, V]) Get(key K) (V, error) {
	r, isFirst := s.join(key)
	if isFirst {
		s.run(key, r)
	}
	<-r.done
	return r.answer, r.err
}

func (s *SharedReads[K, V]) join(key K) (r *sharedRead[V], isFirst bool) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	if isFirst = s.next[key] == nil; isFirst {
		s.next[key] = &sharedRead[V]{done: make(chan struct{})}
	}
	return s.next[key], isFirst
}

func (s *SharedReads[K, V]) run(key K, r *sharedRead[V]) {
	s.mutex.Lock()
	if earlier := s.running[key]; earlier != nil {
		s.mutex.Unlock()
		<-earlier.done
		s.mutex.Lock()
	}
	delete(s.next, key)
	s.running[key] = r
	s.mutex.Unlock()

	r.answer, r.err = s.read(key)

	s.mutex.Lock()
	delete(s.running, key)
	s.mutex.Unlock()
	close(r.done)
}

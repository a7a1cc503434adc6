package concurrent

import "sync"

// A Cache holds at most SizeMax entries. When it is full, it drops the older half.
type Cache[V any] struct {
	SizeMax      int
	mutex        sync.RWMutex
	newer, older map[string]V
}

func (c *Cache[V]) Get(key string) (value V, found bool) {
	c.mutex.RLock()
	defer c.mutex.RUnlock()
	if value, found = c.newer[key]; !found {
		value, found = c.older[key]
	}
	return value, found
}

func (c *Cache[V]) Put(key string, value V) {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	if c.newer == nil || len(c.newer) >= c.SizeMax/2 {
		c.newer, c.older = map[string]V{}, c.newer
	}
	c.newer[key] = value
}

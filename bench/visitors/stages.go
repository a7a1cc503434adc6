package main

import (
	"sync"
	"time"
)

const (
	stageConnections = 64
	settlingTime     = 300 * time.Millisecond // for the work that follows a reply
	pollRepeats      = 10
)

type stage struct {
	Name  string
	CPUUs float64 // of the shop, for one visitor
}

func (c *crowd) forEach(step func(*visitor)) { c.inParallel(stageConnections, step) }

func (c *crowd) inParallel(atOnce int, step func(*visitor)) {
	var running sync.WaitGroup
	for first := 0; first < atOnce; first++ {
		running.Add(1)
		go func(first int) {
			defer running.Done()
			for i := first; i < len(c.visitors); i += atOnce {
				c.visitors[i].due = time.Now()
				step(c.visitors[i])
			}
		}(first)
	}
	running.Wait()
}

func (c *crowd) measure(name string, repeats int, step func(*visitor)) stage {
	before := cpuSeconds()
	for i := 0; i < repeats; i++ {
		c.forEach(step)
	}
	c.awaitMail()
	time.Sleep(settlingTime)
	used := 0.0
	for node, seconds := range cpuSeconds() {
		used += seconds - before[node]
	}
	return stage{name, 1e6 * used / float64(repeats*len(c.visitors))}
}

// browse measures what visitors cost before the sale opens.
func (c *crowd) browse() []stage {
	assets := c.visitors[0].assetsOfPage()
	return []stage{
		c.measure("Page, show and plan", 1, (*visitor).openPage),
		c.measure("Scripts and styles", 1, func(v *visitor) {
			for _, path := range assets {
				v.ask("assets", "GET", path, compressed, nil, nil)
			}
		}),
		c.measure("Joining the line", 1, (*visitor).join),
		c.measure("A poll of the line", pollRepeats, (*visitor).pollQueue),
		c.measure("A poll of the whole map", pollRepeats, func(v *visitor) {
			v.seatMap.Cursor = ""
			v.pollMap()
		}),
		c.measure("A poll of the resales", pollRepeats, (*visitor).pollResales),
	}
}

// purchase needs a show without a waiting room, and with seats for everybody.
func (c *crowd) purchase() []stage {
	c.forEach((*visitor).becomeGuest)
	order := c.measure("Order", 1, (*visitor).placeOrder)
	c.forEach((*visitor).readOrder)
	return []stage{order, c.measure("Payment", 1, (*visitor).pay), c.measure("Tickets", 1, (*visitor).fetchTickets)}
}

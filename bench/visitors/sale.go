package main

import (
	"sync"
	"time"
)

// The intervals of the web page.
const (
	liveMapPoll = time.Second
	idleMapPoll = 5 * time.Second
	resalesPoll = 10 * time.Second

	queuePollsPerMapPoll = 4
)

// Buyers are much quicker than people, so that the shop sets the pace.
const (
	pollsWhileChoosing = 2
	timeToPay          = time.Second
)

// sell lets visitors arrive at a fixed rate, and returns when all have bought or given up.
func (c *crowd) sell(perSecond float64) {
	var running sync.WaitGroup
	start := time.Now()
	for i, v := range c.visitors {
		v.waitUntil(start.Add(time.Duration(float64(i) / perSecond * float64(time.Second))))
		running.Add(1)
		go func(v *visitor) {
			defer running.Done()
			v.visit(v.pauseFor)
		}(v)
	}
	running.Wait()
}

// rush keeps a fixed number of visitors in the shop, who do not pause. The shop then gets as much
// load as it can take, on any machine.
func (c *crowd) rush(atOnce int) {
	noPause := func(time.Duration) {}
	c.inParallel(atOnce, func(v *visitor) { v.visit(noPause) })
}

func (v *visitor) visit(pause func(time.Duration)) {
	v.openPage()
	v.pollMap()
	v.pollResales()
	v.join()
	if v.waitForTurn() {
		v.buy(pause)
	}
}

func (v *visitor) pauseFor(length time.Duration) { v.waitUntil(v.due.Add(length)) }

func (v *visitor) waitUntil(due time.Time) {
	v.due = due
	time.Sleep(time.Until(due))
}

// The result is false if the show has sold out.
func (v *visitor) waitForTurn() bool {
	polls := []struct {
		last  time.Time
		usual time.Duration
		every int // polls of the queue
		poll  func()
	}{
		{v.due, time.Millisecond, 1, v.pollQueue},
		{v.due, idleMapPoll, queuePollsPerMapPoll, v.pollMap},
		{v.due, resalesPoll, queuePollsPerMapPoll, v.pollResales},
	}
	dueOf := func(i int) time.Time {
		pace := (time.Duration(polls[i].every*v.place.PollInMs) * time.Millisecond).Truncate(polls[i].usual)
		if pace == 0 {
			pace = polls[i].usual
		}
		return polls[i].last.Add(pace)
	}
	for v.place.Status == "waiting" && v.seatMap.Available > 0 {
		next := 0
		for i := range polls {
			if dueOf(i).Before(dueOf(next)) {
				next = i
			}
		}
		if due := dueOf(next); due.After(v.due) {
			v.waitUntil(due)
		}
		polls[next].poll()
		polls[next].last = v.due
	}
	return v.seatMap.Available > 0
}

func (v *visitor) buy(pause func(time.Duration)) {
	for i := 0; i < pollsWhileChoosing; i++ {
		pause(liveMapPoll)
		v.pollMap()
	}
	v.pollQueue() // The page keeps its turn by polling.
	if v.placeOrder(); v.order == "" {
		return
	}
	v.readOrder()
	pause(timeToPay)
	v.pay()
	v.fetchTickets()
}

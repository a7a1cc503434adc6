package main

import (
	"fmt"
	"time"
)

const mailSilenceMax = time.Minute

// What the buyers have, for comparison with the shop's books.
type holdings struct {
	Orders, Seats, PaidMinor int
	LastPaidAt, LastMailedAt float64 // Unix time
}

func (c *crowd) buyers() (buyers []*visitor) {
	for _, v := range c.visitors {
		if !v.paidAt.IsZero() {
			buyers = append(buyers, v)
		}
	}
	return buyers
}

// awaitMail returns when every buyer has a mail, or when no more arrives.
func (c *crowd) awaitMail() {
	wanted, have, since := len(c.buyers()), 0, time.Now()
	for c.inbox != nil && have < wanted && time.Since(since) < mailSilenceMax {
		time.Sleep(20 * time.Millisecond)
		if now := c.inbox.recipients(); now > have {
			have, since = now, time.Now()
		}
	}
}

func keepLatest(latest *float64, at time.Time) {
	if seconds := float64(at.UnixMilli()) / 1000; seconds > *latest {
		*latest = seconds
	}
}

// audit checks that no seat was sold twice, and that each buyer got one mail with all tickets.
// `mails` is nil if the shop sends none.
func audit(buyers []*visitor, mails map[string][]ticketMail) (holdings, error) {
	sum := holdings{Orders: len(buyers)}
	sold := map[string]bool{}
	for _, v := range buyers {
		if len(v.seats) != v.party {
			return sum, fmt.Errorf("order %s has %d of %d tickets", v.order, len(v.seats), v.party)
		}
		for _, seat := range v.seats {
			if sold[seat] {
				return sum, fmt.Errorf("seat %s was sold twice", seat)
			}
			sold[seat] = true
		}
		sum.Seats += v.party
		sum.PaidMinor += v.paidMinor
		keepLatest(&sum.LastPaidAt, v.paidAt)
		if mails == nil {
			continue
		}
		own := mails[v.email()]
		if len(own) != 1 || own[0].codes != v.party {
			return sum, fmt.Errorf("order %s needs one mail with %d codes, and got %v", v.order, v.party, own)
		}
		keepLatest(&sum.LastMailedAt, own[0].at)
	}
	if len(mails) > len(buyers) {
		return sum, fmt.Errorf("%d people got tickets, but only %d paid", len(mails), len(buyers))
	}
	return sum, nil
}

package main

import (
	"encoding/json"
	"strings"
	"time"
	"unicode"
)

const (
	liveOrdersMax = 10
	partyMax      = 100
	orderLifetime = 15 * time.Minute
)

type ticket struct {
	ID      string  `json:"id"`
	Title   string  `json:"title"`
	Price   float64 `json:"price"`
	UserID  string  `json:"userId,omitempty"`
	Version int     `json:"version"`
	OrderID string  `json:"orderId,omitempty"`

	sequence int64 // It grows with each ticket that is created.
}

type order struct {
	ID        string    `json:"id"`
	UserID    string    `json:"userId"`
	Status    string    `json:"status"`
	ExpiresAt time.Time `json:"expiresAt"`
	Version   int       `json:"version"`
}

type ticketOrder struct {
	order
	Ticket ticket `json:"ticket"`
}

type item struct {
	Category string `json:"category"`
	Quantity int    `json:"quantity"`
}

type seat struct {
	Section string `json:"section"`
	Row     string `json:"row"`
	Seat    string `json:"seat"`
}

type showOrder struct {
	order
	ShowID  string  `json:"showId"`
	Total   float64 `json:"total"`
	Tickets []seat  `json:"tickets"`
}

// A store syncs every change to disk before it returns.
type store interface {
	sessionVersion(user string) (int, error)
	ticket(id string) (ticket, error)
	// forSale gives the oldest free tickets after a sequence number that have all the words.
	forSale(words []string, after int64, limit int) ([]ticket, error)
	create(t ticket, cents int64) error
	// reserve enforces liveOrdersMax and completes o.Ticket.
	reserve(o *ticketOrder) error
	// A payment is recorded before and after the gateway call, so that a crash loses no charge.
	startPayment(order, user string) error
	completePayment(order, payment, charge string) error
	expire(now time.Time) error
}

// A showStore sells seats. Its orders are paid and expire like those of the store.
type showStore interface {
	// hold takes adjacent seats, enforces liveOrdersMax for the show, and completes the order.
	hold(o *showOrder, wanted item) error
	showOrder(id, user string) (showOrder, error)
	cancel(order, user string) error
	// seatPlan explains the prepared seat query on the connection that runs it.
	seatPlan() (json.RawMessage, error)
}

type refusal struct {
	status  int
	message string
}

func (r refusal) Error() string { return r.message }

// By the name that SQL functions and Lua scripts return. Any other name gives nil.
var refusals = map[string]error{
	"not_found":   refusal{404, "Not Found"},
	"signed_out":  refusal{401, "Not authorized"},
	"reserved":    refusal{400, "Ticket is already reserved"},
	"limit":       refusal{429, "Too many reservations"},
	"not_open":    refusal{400, "This order is not open"},
	"not_on_sale": refusal{400, "The show is not on sale"},
	// Clients recognise this refusal by Usher's error code.
	"no_seats_together": refusal{400, "no_seats_together"},
}

func wordsOf(text string) []string {
	return strings.FieldsFunc(strings.ToLower(text), func(r rune) bool {
		return !unicode.IsLetter(r) && !unicode.IsDigit(r)
	})
}

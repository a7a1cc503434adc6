package main

import (
	"crypto/rand"
	"encoding/binary"
	"encoding/hex"
	"strings"
	"time"
	"unicode"
)

const (
	liveOrdersMax = 10
	orderLifetime = 15 * time.Minute
)

type ticket struct {
	ID      string  `json:"id"`
	Title   string  `json:"title"`
	Price   float64 `json:"price"`
	UserID  string  `json:"userId,omitempty"`
	Version int     `json:"version"`
	OrderID string  `json:"orderId,omitempty"`
}

type order struct {
	ID        string    `json:"id"`
	UserID    string    `json:"userId"`
	Status    string    `json:"status"`
	ExpiresAt time.Time `json:"expiresAt"`
	Ticket    ticket    `json:"ticket"`
	Version   int       `json:"version"`
}

// A store syncs every change to disk before it returns.
type store interface {
	sessionVersion(user string) (int, error)
	ticket(id string) (ticket, error)
	// forSale gives the oldest free tickets whose titles have all the words.
	forSale(words []string, limit int) ([]ticket, error)
	create(t ticket, cents int64) error
	// reserve enforces liveOrdersMax and completes o.Ticket.
	reserve(o *order) error
	// A payment is recorded before and after the gateway call, so that a crash loses no charge.
	startPayment(order, user string, now time.Time) error
	completePayment(order, payment, charge string) error
	expire(now time.Time) error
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
	"not_payable": refusal{400, "This order cannot be paid"},
}

// Ids start with the time, so that index inserts stay local.
func newID() string {
	var id [12]byte
	binary.BigEndian.PutUint64(id[:], uint64(time.Now().UnixMilli())<<16)
	if _, err := rand.Read(id[6:]); err != nil {
		panic(err)
	}
	return hex.EncodeToString(id[:])
}

func wordsOf(text string) []string {
	return strings.FieldsFunc(strings.ToLower(text), func(r rune) bool {
		return !unicode.IsLetter(r) && !unicode.IsDigit(r)
	})
}

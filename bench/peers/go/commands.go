package main

import (
	"math"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"
)

const nameLengthMax = 200

func isName(text string) bool {
	return text != "" && utf8.RuneCountInString(text) <= nameLengthMax &&
		strings.IndexFunc(text, unicode.IsControl) < 0
}

func (s *shop) create(user string, body requestBody) (any, error) {
	title, cents := strings.TrimSpace(body.Title), math.Round(body.Price*100)
	if !isName(title) {
		return nil, refusal{400, "Title is required"}
	}
	if cents < 1 || cents > math.MaxInt32 || math.Abs(body.Price*100-cents) > 1e-6 {
		return nil, refusal{400, "Price must be greater than 0"}
	}
	t := ticket{ID: newID(), Title: title, Price: body.Price, UserID: user}
	if err := s.store.create(t, int64(cents)); err != nil {
		return nil, err
	}
	s.streams.publish("ticket:created", t)
	return t, nil
}

func newOrder(user string) order {
	return order{
		ID: newID(), UserID: user, Status: "created", ExpiresAt: time.Now().Add(orderLifetime)}
}

func (s *shop) hold(user string, body requestBody) (any, error) {
	if !isID(body.ShowID) || s.shows == nil {
		return nil, refusals["not_found"]
	}
	if len(body.Items) != 1 || !isName(body.Items[0].Category) ||
		body.Items[0].Quantity < 1 || body.Items[0].Quantity > partyMax {
		return nil, refusal{400, "An order needs one category and 1 to 100 seats"}
	}
	o := &showOrder{order: newOrder(user), ShowID: body.ShowID}
	return o, s.shows.hold(o, body.Items[0])
}

func (s *shop) reserve(user string, body requestBody) (any, error) {
	if !isID(body.TicketID) {
		return nil, refusals["not_found"]
	}
	o := ticketOrder{newOrder(user), ticket{ID: body.TicketID}}
	if err := s.store.reserve(&o); err != nil {
		return nil, err
	}
	s.streams.publish("ticket:updated", o.Ticket)
	return o, nil
}

func (s *shop) pay(user string, body requestBody) (any, error) {
	if body.Token == "" || !isID(body.OrderID) {
		return nil, refusal{400, "Token and orderId must be provided"}
	}
	if err := s.store.startPayment(body.OrderID, user); err != nil {
		return nil, err
	}
	id, charge := newID(), "ch_"+body.OrderID // like Usher's sandbox, the gateway approves at once
	return map[string]string{"id": id}, s.store.completePayment(body.OrderID, id, charge)
}

package main

import (
	"encoding/json"
	"errors"
	"io"
	"log"
	"math"
	"net/http"
	"strconv"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"
)

const (
	bodyBytesMax   = 256 << 10
	titleLengthMax = 200
	pageDefault    = 20
	pageMax        = 200
)

type shop struct {
	store    store
	sessions *sessions
	log      *accessLog
	streams  streams
}

type requestBody struct {
	Title    string  `json:"title"`
	Price    float64 `json:"price"`
	TicketID string  `json:"ticketId"`
	OrderID  string  `json:"orderId"`
	Token    string  `json:"token"`
}

func (s *shop) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if r.URL.Path == "/api/events" {
		s.streams.serve(w, r)
		return
	}
	start, status, route := time.Now(), http.StatusOK, s.get
	if r.Method != http.MethodGet {
		status, route = http.StatusCreated, s.post
	}
	answer, err := route(r)
	if err != nil {
		refused := refusal{500, "Internal error"}
		if !errors.As(err, &refused) {
			log.Print(err)
		}
		status = refused.status
		answer = map[string]any{"errors": []any{map[string]string{"message": refused.message}}}
	}
	body, _ := json.Marshal(answer)
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("Content-Length", strconv.Itoa(len(body)))
	w.WriteHeader(status)
	w.Write(body)
	s.log.write(r, status, start)
}

func (s *shop) get(r *http.Request) (any, error) {
	switch path := r.URL.Path; {
	case strings.HasPrefix(path, "/api/tickets/"):
		return s.store.ticket(strings.TrimPrefix(path, "/api/tickets/"))
	case path == "/api/tickets":
		query := r.URL.Query()
		limit, err := strconv.Atoi(query.Get("limit"))
		if !query.Has("limit") {
			limit = pageDefault
		} else if err != nil || limit < 1 || limit > pageMax {
			return nil, refusal{400, "The limit must be from 1 to 200"}
		}
		return s.store.forSale(wordsOf(query.Get("q")), limit)
	case path == "/healthz":
		return struct{}{}, nil
	}
	return nil, refusals["not_found"]
}

func (s *shop) post(r *http.Request) (any, error) {
	if origin := r.Header.Get("Origin"); origin != "" && origin != "http://"+r.Host {
		return nil, refusal{403, "Cross-origin request"}
	}
	user, err := s.sessions.user(r)
	if err != nil {
		return nil, err
	}
	var body requestBody
	if json.NewDecoder(io.LimitReader(r.Body, bodyBytesMax)).Decode(&body) != nil {
		return nil, refusal{400, "The body is not valid JSON"}
	}
	switch r.Method + " " + r.URL.Path {
	case "POST /api/tickets":
		return s.create(user, body)
	case "POST /api/orders":
		return s.reserve(user, body)
	case "POST /api/payments":
		return s.pay(user, body)
	}
	return nil, refusals["not_found"]
}

func (s *shop) create(user string, body requestBody) (any, error) {
	title, cents := strings.TrimSpace(body.Title), math.Round(body.Price*100)
	if title == "" || utf8.RuneCountInString(title) > titleLengthMax ||
		strings.IndexFunc(title, unicode.IsControl) >= 0 {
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

func (s *shop) reserve(user string, body requestBody) (any, error) {
	o := order{ID: newID(), UserID: user, Status: "created",
		ExpiresAt: time.Now().Add(orderLifetime), Ticket: ticket{ID: body.TicketID}}
	if err := s.store.reserve(&o); err != nil {
		return nil, err
	}
	s.streams.publish("ticket:updated", o.Ticket)
	return o, nil
}

func (s *shop) pay(user string, body requestBody) (any, error) {
	if body.Token == "" {
		return nil, refusal{400, "Token must be provided"}
	}
	if err := s.store.startPayment(body.OrderID, user, time.Now()); err != nil {
		return nil, err
	}
	id, charge := newID(), "ch_"+body.OrderID // like Usher's sandbox, the gateway approves at once
	return map[string]string{"id": id}, s.store.completePayment(body.OrderID, id, charge)
}

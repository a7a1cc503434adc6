package main

import (
	"encoding/json"
	"errors"
	"io"
	"log"
	"net/http"
	"os"
	"path"
	"strconv"
	"time"

	"./concurrent"
)

const bodyBytesMax = 256 << 10

type shop struct {
	store    store
	shows    showStore // It is nil if the store sells no shows.
	pages    *concurrent.SharedReads[string, page]
	sessions *sessions
	log      *accessLog
	streams  streams
}

func newShop(data store, jwtKey string) *shop {
	s := &shop{store: data, sessions: newSessions(jwtKey, data), log: newAccessLog(os.Stdout)}
	s.shows, _ = data.(showStore)
	s.pages = concurrent.NewSharedReads(s.readPage)
	return s
}

type requestBody struct {
	Title    string  `json:"title"`
	Price    float64 `json:"price"`
	TicketID string  `json:"ticketId"`
	OrderID  string  `json:"orderId"`
	Token    string  `json:"token"`
	ShowID   string  `json:"showId"`
	Items    []item  `json:"items"`
}

type problem struct {
	Message string `json:"message"`
}

type problems struct {
	Errors []problem `json:"errors"`
}

func (s *shop) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if r.URL.Path == "/api/events" {
		s.streams.serve(w, r)
		return
	}
	start, status, route := time.Now(), http.StatusOK, s.get
	if r.Method == http.MethodDelete {
		status, route = http.StatusNoContent, s.cancel
	} else if r.Method != http.MethodGet {
		status, route = http.StatusCreated, s.post
	}
	answer, err := route(r)
	if err != nil {
		refused := refusal{500, "Internal error"}
		if !errors.As(err, &refused) {
			log.Print(err)
		}
		status = refused.status
		answer = problems{[]problem{{refused.message}}}
	}
	respond(w, status, answer)
	s.log.write(r, status, start)
}

func respond(w http.ResponseWriter, status int, answer any) {
	var body []byte
	switch answer := answer.(type) {
	case nil:
	case page:
		if body = answer.body; answer.link != "" {
			w.Header().Set("Link", answer.link)
		}
	default:
		body, _ = json.Marshal(answer)
	}
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("Content-Length", strconv.Itoa(len(body)))
	w.WriteHeader(status)
	w.Write(body)
}

func (s *shop) get(r *http.Request) (any, error) {
	switch folder, id := path.Split(r.URL.Path); {
	case folder == "/api/tickets/" && isID(id):
		return s.store.ticket(id)
	case r.URL.Path == "/api/tickets":
		return s.pages.Get(r.URL.RawQuery)
	case folder == "/api/orders/" && isID(id) && s.shows != nil:
		user, err := s.sessions.user(r)
		if err != nil {
			return nil, err
		}
		return s.shows.showOrder(id, user)
	case r.URL.Path == "/seat-plan" && s.shows != nil:
		return s.shows.seatPlan()
	case r.URL.Path == "/healthz":
		return struct{}{}, nil
	}
	return nil, refusals["not_found"]
}

// writer returns the user of a request that changes something.
func (s *shop) writer(r *http.Request) (string, error) {
	if origin := r.Header.Get("Origin"); origin != "" && origin != "http://"+r.Host {
		return "", refusal{403, "Cross-origin request"}
	}
	return s.sessions.user(r)
}

func (s *shop) cancel(r *http.Request) (any, error) {
	user, err := s.writer(r)
	if err != nil {
		return nil, err
	}
	folder, id := path.Split(r.URL.Path)
	if folder != "/api/orders/" || !isID(id) || s.shows == nil {
		return nil, refusals["not_found"]
	}
	return nil, s.shows.cancel(id, user)
}

func (s *shop) post(r *http.Request) (any, error) {
	user, err := s.writer(r)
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
		if body.ShowID != "" {
			return s.hold(user, body)
		}
		return s.reserve(user, body)
	case "POST /api/payments":
		return s.pay(user, body)
	}
	return nil, refusals["not_found"]
}

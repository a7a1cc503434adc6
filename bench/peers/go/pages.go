package main

import (
	"encoding/json"
	"net/url"
	"strconv"
)

const (
	pageDefault = 20
	pageMax     = 200
)

// A page of the ticket list is encoded once for all requests that share it.
type page struct {
	body []byte
	link string // It is empty unless the page is full.
}

func (s *shop) readPage(rawQuery string) (p page, err error) {
	query, _ := url.ParseQuery(rawQuery)
	limit, err := strconv.Atoi(query.Get("limit"))
	if !query.Has("limit") {
		limit = pageDefault
	} else if err != nil || limit < 1 || limit > pageMax {
		return p, refusal{400, "The limit must be from 1 to 200"}
	}
	after, err := strconv.ParseInt(query.Get("after"), 10, 64)
	if err != nil && query.Has("after") {
		return p, refusal{400, "The cursor is not valid"}
	}
	tickets, err := s.store.forSale(wordsOf(query.Get("q")), after, limit)
	if err != nil {
		return p, err
	}
	if len(tickets) == limit {
		query.Set("after", decimal(tickets[limit-1].sequence))
		p.link = "</api/tickets?" + query.Encode() + `>; rel="next"`
	}
	p.body, err = json.Marshal(tickets)
	return p, err
}

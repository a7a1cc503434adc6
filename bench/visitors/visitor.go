package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"math"
	"regexp"
	"time"
)

const compressed = "Accept-Encoding: gzip, br\r\n"

type object = map[string]any

// A visitor makes the requests of one guest's browser.
type visitor struct {
	*crowd
	number, party int
	show          string
	due           time.Time // Latency counts from here, however late the request is sent.
	token         string
	place         struct {
		Status, Token string
		PollInMs      int
	}
	seatMap struct {
		Cursor    string
		Available int
	}
	order     string
	seats     []string
	paidMinor int
	paidAt    time.Time
}

func (v *visitor) email() string { return fmt.Sprintf("guest%d@bench.test", v.number) }

// Each visitor has a network address, so the limits for one client stay on.
func (v *visitor) forwardedFor() string {
	return fmt.Sprintf("X-Forwarded-For: 10.%d.%d.%d\r\n", v.number>>16, v.number>>8&255, v.number&255)
}

func (v *visitor) credentials() string {
	headers := "Authorization: Bearer " + v.token + "\r\n"
	if v.place.Token != "" {
		headers += "Usher-Queue-Token: " + v.place.Token + "\r\n"
	}
	return headers
}

func (v *visitor) once(key string) string {
	return fmt.Sprintf("%sIdempotency-Key: %s-%d-%d\r\n", v.credentials(), key, v.number, v.party)
}

func (v *visitor) try(kind, method, path, headers string, body any, keep int) (int, []byte) {
	status, reply := v.proxy.exchange(encodeRequest(method, path, v.forwardedFor()+headers, body), keep)
	now := time.Now()
	v.latencies.add(kind, now.Sub(v.due))
	v.due = now
	return status, reply
}

// `into` is nil, a *[]byte, or takes the JSON.
func (v *visitor) ask(kind, method, path, headers string, body, into any) {
	keep := 0
	if into != nil {
		keep = math.MaxInt
	}
	status, reply := v.try(kind, method, path, headers, body, keep)
	if status >= 300 {
		fail("%s %s got %d %s", method, path, status, reply)
	}
	if raw, ok := into.(*[]byte); ok {
		*raw = reply
	} else if into != nil {
		check(json.Unmarshal(reply, into))
	}
}

func (v *visitor) openPage() {
	v.ask("page", "GET", "/shows/"+v.show, compressed+"Accept: text/html\r\n", nil, nil)
	v.ask("page", "GET", "/api/shows/"+v.show, compressed, nil, nil)
	v.ask("page", "GET", "/api/shows/"+v.show+"/plan", compressed, nil, nil)
}

func (v *visitor) assetsOfPage() []string {
	var page []byte
	v.ask("page", "GET", "/shows/"+v.show, "Accept: text/html\r\n", nil, &page)
	var paths []string
	seen := map[string]bool{}
	for _, path := range regexp.MustCompile(`/assets/[\w.-]+\.(js|css|svg)`).FindAllString(string(page), -1) {
		if !seen[path] {
			seen[path] = true
			paths = append(paths, path)
		}
	}
	return paths
}

func (v *visitor) becomeGuest() {
	var guest struct{ Token string }
	v.ask("queue", "POST", "/api/guests", "", object{}, &guest)
	v.token = guest.Token
}

func (v *visitor) join() {
	v.becomeGuest()
	v.ask("queue", "POST", "/api/shows/"+v.show+"/queue", v.credentials(), object{}, &v.place)
}

func (v *visitor) pollQueue() {
	v.ask("queue", "GET", "/api/shows/"+v.show+"/queue", v.credentials(), nil, &v.place)
	if v.place.Status == "outside" {
		fail("visitor %d has lost the place in line", v.number)
	}
}

func (v *visitor) pollMap() {
	// The counts come first. Parsing the bitmap would take longer than the shop needs to send it.
	const countsBytesMax = 256
	status, reply := v.try("map", "GET", "/api/shows/"+v.show+"/availability?since="+v.seatMap.Cursor, "", nil, countsBytesMax)
	counts, _, found := bytes.Cut(reply, []byte(`,"categories":`))
	if !found {
		fail("a poll of the map got %d %s", status, reply)
	}
	check(json.Unmarshal(append(counts, '}'), &v.seatMap))
}

func (v *visitor) pollResales() {
	v.ask("map", "GET", "/api/shows/"+v.show+"/resales", compressed, nil, nil)
}

// A party that finds no seats together becomes smaller. Without any seat, `order` stays empty.
func (v *visitor) placeOrder() {
	for ; v.party > 0; v.party-- {
		status, reply := v.try("order", "POST", "/api/guests/orders", v.once("order"), object{
			"showId": v.show, "name": "Guest", "email": v.email(),
			"items": []object{{"category": *category, "quantity": v.party}}}, math.MaxInt)
		if status < 300 {
			var placed struct{ OrderID, Token string }
			check(json.Unmarshal(reply, &placed))
			v.order, v.token = placed.OrderID, placed.Token
			return
		}
		if !bytes.Contains(reply, []byte("sold_out")) && !bytes.Contains(reply, []byte("no_seats_together")) {
			fail("an order got %d %s; latency so far: %v", status, reply, v.latencies.summary())
		}
	}
}

func (v *visitor) readOrder() {
	var order struct{ Total float64 }
	v.ask("order", "GET", "/api/orders/"+v.order, v.credentials(), nil, &order)
	v.paidMinor = int(order.Total*100 + 0.5)
}

func (v *visitor) pay() {
	payment := object{"orderId": v.order, "paymentMethod": "pm_card_visa"}
	if *sandbox {
		payment = object{"orderId": v.order, "token": "tok_visa"}
	}
	v.ask("payment", "POST", "/api/payments", v.once("payment"), payment, nil)
	v.paidAt = time.Now()
}

func (v *visitor) fetchTickets() {
	var tickets []struct{ Code, Section, Row, Seat string }
	v.ask("tickets", "GET", "/api/orders/"+v.order+"/tickets", v.credentials(), nil, &tickets)
	for _, each := range tickets {
		if each.Code != "" {
			v.seats = append(v.seats, v.show+"/"+each.Section+"/"+each.Row+"/"+each.Seat)
		}
	}
}

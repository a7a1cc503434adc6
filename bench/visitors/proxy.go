package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"time"
)

const (
	connectionsMax = 512
	requestTimeout = time.Minute
)

// A proxy shares connections among all visitors, as nginx does in front of a shop.
type proxy struct {
	idle chan *connection
}

type connection struct {
	address string
	socket  net.Conn
	reader  *bufio.Reader
}

func newProxy(ports []string) *proxy {
	p := &proxy{make(chan *connection, connectionsMax)}
	for i := 0; i < connectionsMax; i++ {
		p.idle <- &connection{address: "127.0.0.1:" + ports[i%len(ports)]}
	}
	return p
}

// exchange returns the status. It keeps the body only if `keep` is set or the request has failed.
func (p *proxy) exchange(request []byte, keep bool) (int, []byte) {
	c := <-p.idle
	defer func() { p.idle <- c }()
	response := c.send(request)
	var body []byte
	if keep || response.StatusCode >= 400 {
		body = make([]byte, response.ContentLength)
		must(io.ReadFull(response.Body, body))
	} else {
		must(c.reader.Discard(int(response.ContentLength)))
	}
	if response.Close {
		c.close()
	}
	return response.StatusCode, body
}

// stream reads events on a connection of its own, until the result is called.
func (p *proxy) stream(request []byte) (end func()) {
	next := <-p.idle
	c := &connection{address: next.address}
	p.idle <- next
	if status := c.send(request).StatusCode; status != http.StatusOK {
		fail("an event stream got %d", status)
	}
	go io.Copy(io.Discard, c.socket)
	return c.close
}

func (c *connection) send(request []byte) *http.Response {
	isReused := c.socket != nil
	if !isReused {
		c.socket = must(net.Dial("tcp", c.address))
		c.reader = bufio.NewReaderSize(c.socket, 64<<10)
	}
	check(c.socket.SetDeadline(time.Now().Add(requestTimeout)))
	_, err := c.socket.Write(request)
	if err == nil {
		_, err = c.reader.Peek(1)
	}
	if err == io.EOF && isReused { // The shop has closed an idle connection.
		c.close()
		return c.send(request)
	}
	check(err)
	return must(http.ReadResponse(c.reader, nil))
}

func (c *connection) close() {
	c.socket.Close()
	c.socket = nil
}

func encodeRequest(method, path, headers string, body any) []byte {
	head := method + " " + path + " HTTP/1.1\r\nHost: tickets.example\r\nX-Forwarded-Proto: https\r\n" + headers
	if body == nil {
		return []byte(head + "\r\n")
	}
	text := must(json.Marshal(body))
	return fmt.Appendf(nil, "%sContent-Type: application/json\r\nContent-Length: %d\r\n\r\n%s", head, len(text), text)
}

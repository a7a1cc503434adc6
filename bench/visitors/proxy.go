package main

import (
	"bufio"
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"strconv"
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

// exchange returns the status and the first `keep` bytes of the body, or all of it after a failure.
func (p *proxy) exchange(request []byte, keep int) (int, []byte) {
	c := <-p.idle
	defer func() { p.idle <- c }()
	response := c.send(request)
	if keep > response.length || response.status >= 400 {
		keep = response.length
	}
	body := make([]byte, keep)
	must(io.ReadFull(c.reader, body))
	must(c.reader.Discard(response.length - keep))
	if response.closes {
		c.close()
	}
	return response.status, body
}

func (c *connection) send(request []byte) head {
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
	return c.readHead()
}

type head struct {
	status, length int
	closes         bool
}

// net/http takes about as long to read the headers as the shop takes for a whole poll.
func (c *connection) readHead() (h head) {
	for line := must(c.reader.ReadSlice('\n')); len(line) > 2; line = must(c.reader.ReadSlice('\n')) {
		name, value, _ := bytes.Cut(bytes.TrimSpace(line), []byte(" "))
		switch string(name) {
		case "HTTP/1.1":
			h.status = must(strconv.Atoi(string(value[:3])))
		case "Content-Length:":
			h.length = must(strconv.Atoi(string(value)))
		case "Connection:":
			h.closes = string(value) == "close"
		}
	}
	return h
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

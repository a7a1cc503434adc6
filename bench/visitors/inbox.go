package main

import (
	"bytes"
	"encoding/base64"
	"io"
	"mime"
	"mime/multipart"
	"net"
	"net/mail"
	"net/textproto"
	"sync"
	"time"
)

// A ticketMail is a mail with a PDF. Other mail is accepted and ignored.
type ticketMail struct {
	codes int
	at    time.Time
}

// An inbox is an SMTP server that accepts everything.
type inbox struct {
	sync.Mutex
	byAddress map[string][]ticketMail
}

func openInbox(port string) *inbox {
	in := &inbox{byAddress: map[string][]ticketMail{}}
	listener := must(net.Listen("tcp", "127.0.0.1:"+port))
	go func() {
		for {
			go in.serve(textproto.NewConn(must(listener.Accept())))
		}
	}()
	return in
}

func (in *inbox) serve(c *textproto.Conn) {
	defer c.Close()
	for reply := "220 localhost"; c.PrintfLine("%s", reply) == nil; reply = "250 OK" {
		line, err := c.ReadLine()
		if err != nil || line == "QUIT" {
			return
		}
		if line == "DATA" {
			check(c.PrintfLine("354 Go on"))
			in.receive(must(c.ReadDotBytes()))
		}
	}
}

func (in *inbox) receive(raw []byte) {
	message := must(mail.ReadMessage(bytes.NewReader(raw)))
	_, parameters, err := mime.ParseMediaType(message.Header.Get("Content-Type"))
	check(err)
	parts := multipart.NewReader(message.Body, parameters["boundary"])
	for part, err := parts.NextPart(); err == nil; part, err = parts.NextPart() {
		if part.FileName() != "tickets.pdf" {
			continue
		}
		pdf := must(io.ReadAll(base64.NewDecoder(base64.StdEncoding, part)))
		to := message.Header.Get("To")
		in.Lock()
		// The QR codes are the only one-bit images.
		in.byAddress[to] = append(in.byAddress[to], ticketMail{bytes.Count(pdf, []byte("/ImageMask true")), time.Now()})
		in.Unlock()
	}
}

func (in *inbox) recipients() int {
	in.Lock()
	defer in.Unlock()
	return len(in.byAddress)
}

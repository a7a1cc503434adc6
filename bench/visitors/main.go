// The visitors of an on-sale and their mail server. bench/on_sale runs this program, and reads the
// JSON that it prints. It ends with an error at the first unexpected reply.
package main

import (
	"encoding/json"
	"flag"
	"fmt"
	"math/rand"
	"os"
	"runtime/debug"
	"strings"
	"time"
)

var (
	ports    = flag.String("ports", "", "the ports of the nodes on 127.0.0.1, with commas")
	pids     = flag.String("pids", "", "their process IDs")
	shows    = flag.String("shows", "", "the IDs of the shows")
	category = flag.String("category", "", "the category that everybody wants")
	smtpPort = flag.String("smtp-port", "", "where the shop sends its mail, if it sends any")
	sandbox  = flag.Bool("sandbox", false, "pay with a token of the sandbox gateway")
	visitors = flag.Int("visitors", 1, "how many come")
	arrivals = flag.Float64("arrivals", 1, "visitors per second, for `sale`")
	atOnce   = flag.Int("at-once", 1, "visitors at a time, for `rush`")
	party    = flag.Int("party", 0, "the seats that each wants; 0: one to six")
)

type crowd struct {
	visitors  []*visitor
	proxy     *proxy
	inbox     *inbox
	latencies latencies
}

func fail(format string, arguments ...any) {
	fmt.Fprintf(os.Stderr, format+"\n", arguments...)
	os.Exit(1)
}

func check(err error) {
	if err != nil {
		fail("%v", err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func newCrowd() *crowd {
	c := &crowd{proxy: newProxy(strings.Split(*ports, ","))}
	c.latencies.byKind = map[string][]time.Duration{}
	if *smtpPort != "" {
		c.inbox = openInbox(*smtpPort)
	}
	random, ids := rand.New(rand.NewSource(1)), strings.Split(*shows, ",")
	for number := 0; number < *visitors; number++ {
		v := &visitor{crowd: c, number: number, party: *party, show: ids[number%len(ids)], due: time.Now()}
		if v.party == 0 {
			v.party = 1 + random.Intn(6)
		}
		c.visitors = append(c.visitors, v)
	}
	return c
}

func main() {
	flag.Parse()
	debug.SetGCPercent(200) // A collection scans the stack of every visitor, and delays them.
	c, result, before := newCrowd(), object{}, cpuSeconds()
	began := time.Now()
	switch flag.Arg(0) {
	case "sale":
		c.sell(*arrivals)
		c.awaitMail()
		result["latency"] = c.latencies.summary()
	case "rush":
		c.rush(*atOnce)
		c.awaitMail()
	case "browse":
		result["stages"] = c.browse()
	case "purchase":
		result["stages"] = c.purchase()
	default:
		fail("the last argument must be sale, rush, browse or purchase")
	}
	used := cpuSeconds()
	result["seconds"] = time.Since(began).Seconds()
	for node := range used {
		used[node] -= before[node]
	}
	var mails map[string][]ticketMail
	if c.inbox != nil {
		c.inbox.Lock()
		mails = c.inbox.byAddress
	}
	result["cpu_seconds"], result["buyers"] = used, must(audit(c.buyers(), mails))
	check(json.NewEncoder(os.Stdout).Encode(result))
}

// Judges histories as `usher-lab convert --to porcupine` writes them, by Porcupine
// (https://github.com/anishathalye/porcupine). The ticket is written down here once more, after
// docs/lab/history_format.md alone, so that it shares no mistake with the lab's own checks.
package main

import (
	"encoding/json"
	"fmt"
	"io"
	"os"
	"time"

	"github.com/anishathalye/porcupine"
)

const timeMax = time.Minute

type question struct {
	Op        string
	Ticket    string
	Price     int
	IfVersion *int
	Order     string
	isTold    bool // some reservation was answered with the order that this names, or has read
}

type answer struct {
	Outcome string
	Version *int
	Price   int
	Order   string
}

type ticket struct {
	exists  bool
	version int
	price   int
	order   string // which has it
}

// Has a reservation whose answer was lost: which order it is shows when somebody reads it.
const someOrder = "?"

func (q question) isSame(held, seen string) bool {
	return held == seen || held == someOrder && seen != "" && !q.isTold
}

// Ids of orders are not used again.
func noteTold(history []porcupine.Operation) {
	told := map[string]bool{}
	for _, operation := range history {
		if order := operation.Output.(answer).Order; operation.Input.(question).Op == "reserve" {
			told[order] = order != ""
		}
	}
	for i, operation := range history {
		q := operation.Input.(question)
		q.isTold = told[q.Order] || told[operation.Output.(answer).Order]
		history[i].Input = q
	}
}

// The ticket behind the operation; false: it refuses.
func (t ticket) after(q question, a answer) (ticket, bool) {
	if t.exists == (q.Op == "create") {
		return t, false
	}
	switch q.Op {
	case "create":
		return ticket{exists: true, price: q.Price}, true
	case "edit":
		if t.order != "" || q.IfVersion != nil && *q.IfVersion != t.version {
			return t, false
		}
		t.price = q.Price
	case "reserve":
		if t.order != "" {
			return t, false
		}
		if t.order = a.Order; t.order == "" {
			t.order = someOrder
		}
	case "cancel", "pay":
		if q.Order == "" || !q.isSame(t.order, q.Order) {
			return t, false
		}
		if t.order = q.Order; q.Op == "cancel" {
			t.order = ""
		}
	default:
		panic("no such operation: " + q.Op)
	}
	t.version++
	return t, true
}

func step(state, input, output interface{}) (bool, interface{}) {
	t, q, a := state.(ticket), input.(question), output.(answer)
	saysItsVersion := func(t ticket) bool { return a.Version == nil || *a.Version == t.version }
	if q.Op == "get" {
		isSeen := a.Price == t.price && q.isSame(t.order, a.Order)
		if a.Outcome == "unknown" {
			return true, t
		}
		t.order = a.Order
		return t.exists && isSeen && saysItsVersion(t), t
	}
	next, isAccepted := t.after(q, a)
	switch a.Outcome {
	case "unknown": // done, or never: then it stands behind all others, where nobody sees it
		return true, next
	case "ok":
		return isAccepted && saysItsVersion(next), next
	case "stale":
		return !isAccepted && q.IfVersion != nil && *q.IfVersion != t.version, t
	case "reserved":
		if q.Op == "pay" {
			return t.exists && (q.Order == "" || q.Order != t.order) && saysItsVersion(t), t
		}
		return !isAccepted && t.order != "" && saysItsVersion(t), t
	}
	panic("no such outcome: " + a.Outcome)
}

var model = porcupine.Model{
	Partition: func(history []porcupine.Operation) [][]porcupine.Operation {
		byTicket := map[string][]porcupine.Operation{}
		for _, operation := range history {
			name := operation.Input.(question).Ticket
			byTicket[name] = append(byTicket[name], operation)
		}
		var parts [][]porcupine.Operation
		for _, part := range byTicket {
			noteTold(part)
			parts = append(parts, part)
		}
		return parts
	},
	Init: func() interface{} { return ticket{} },
	Step: step,
}

func read(name string) ([]porcupine.Operation, error) {
	file, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	var history []porcupine.Operation
	for lines := json.NewDecoder(file); ; {
		var line struct {
			ClientId     int
			Input        question
			Output       answer
			Call, Return int64
		}
		if err := lines.Decode(&line); err == io.EOF {
			return history, nil
		} else if err != nil {
			return nil, fmt.Errorf("%s: %w", name, err)
		}
		history = append(history, porcupine.Operation{ClientId: line.ClientId, Input: line.Input,
			Call: line.Call, Output: line.Output, Return: line.Return})
	}
}

func main() {
	verdicts := map[porcupine.CheckResult]string{
		porcupine.Ok: "right", porcupine.Illegal: "wrong", porcupine.Unknown: "undecided"}
	for _, name := range os.Args[1:] {
		history, err := read(name)
		if err != nil {
			fmt.Fprintln(os.Stderr, err)
			os.Exit(2)
		}
		verdict := porcupine.CheckOperationsTimeout(model, history, timeMax)
		fmt.Println(len(history), verdicts[verdict], name)
	}
}

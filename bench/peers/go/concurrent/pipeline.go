// Package concurrent lets simultaneous requests share work.
package concurrent

import "runtime"

const batchMax = 256

// A Batch answers questions[i] in answers[i]. Its error goes to every caller.
type Batch[Q, A any] func(questions []Q, answers []A) error

type result[A any] struct {
	answer A
	err    error
}

type call[Q, A any] struct {
	question Q
	done     chan result[A]
}

// A Pipeline runs one batch at a time. The calls that arrive meanwhile form the next batch, so no
// call waits for a timer, and none is answered by a batch that started before it arrived.
type Pipeline[Q, A any] struct{ waiting chan call[Q, A] }

func NewPipeline[Q, A any](run Batch[Q, A]) Pipeline[Q, A] {
	p := Pipeline[Q, A]{make(chan call[Q, A], batchMax)}
	go p.serve(run)
	return p
}

// Ask returns when the whole batch has ended.
func (p Pipeline[Q, A]) Ask(question Q) (A, error) {
	done := make(chan result[A], 1)
	p.waiting <- call[Q, A]{question, done}
	r := <-done
	return r.answer, r.err
}

func (p Pipeline[Q, A]) serve(run Batch[Q, A]) {
	var calls []call[Q, A]
	for first := range p.waiting {
		runtime.Gosched() // Requests that are ready to run can still join.
		calls = append(calls[:0], first)
		for len(p.waiting) > 0 && len(calls) < batchMax {
			calls = append(calls, <-p.waiting)
		}
		questions, answers := make([]Q, len(calls)), make([]A, len(calls))
		for i, c := range calls {
			questions[i] = c.question
		}
		err := run(questions, answers)
		for i, c := range calls {
			c.done <- result[A]{answers[i], err}
		}
	}
}

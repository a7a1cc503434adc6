package concurrent

import (
	"errors"
	"runtime"
	"sync"
	"sync/atomic"
	"testing"
)

func inParallel(count int, work func(int)) (wait func()) {
	var group sync.WaitGroup
	group.Add(count)
	for i := 0; i < count; i++ {
		go func(i int) {
			defer group.Done()
			work(i)
		}(i)
	}
	return group.Wait
}

func TestCallsThatArriveDuringABatchFormTheNextOne(t *testing.T) {
	sizes, proceed := make(chan int, 11), make(chan struct{})
	p := NewPipeline(func(questions, _ []int) error {
		sizes <- len(questions)
		<-proceed
		return nil
	})
	go p.Ask(0)
	<-sizes
	defer inParallel(10, func(i int) { p.Ask(i) })()
	for len(p.waiting) < 10 {
		runtime.Gosched()
	}
	close(proceed)
	if size := <-sizes; size != 10 {
		t.Errorf("the second batch has %d calls", size)
	}
}

func TestEachCallerGetsItsOwnAnswerFromABoundedBatch(t *testing.T) {
	p := NewPipeline(func(questions, answers []int) error {
		if copy(answers, questions) > batchMax {
			return errors.New("the batch is too large")
		}
		return nil
	})
	inParallel(4*batchMax, func(i int) {
		if answer, err := p.Ask(i); answer != i || err != nil {
			t.Errorf("caller %d got %d, %v", i, answer, err)
		}
	})()
}

func TestAFailureReachesEveryCallerAndIsNotRemembered(t *testing.T) {
	var failure error
	p := NewPipeline(func(_, _ []int) error { return failure })
	s := NewSharedReads(func(int) (int, error) { return 0, failure })
	for _, ask := range []func(int) (int, error){p.Ask, s.Get} {
		for _, failure = range []error{errors.New("the disk is full"), nil} {
			inParallel(10, func(int) {
				if _, err := ask(0); err != failure {
					t.Errorf("got %v instead of %v", err, failure)
				}
			})()
		}
	}
}

func TestRequestsThatArriveDuringAReadShareTheNextOne(t *testing.T) {
	started, values := make(chan struct{}, 2), make(chan string, 2)
	s := NewSharedReads(func(int) (string, error) {
		started <- struct{}{}
		return <-values, nil
	})
	defer inParallel(1, func(int) { s.Get(0) })()
	<-started
	second, secondReads := s.join(0)
	third, thirdReads := s.join(0)
	values <- "old"
	values <- "new"
	if !secondReads || thirdReads {
		t.Fatal("only the second request must start a read")
	}
	if s.run(0, second); third.answer != "new" {
		t.Errorf("the third request got %q", third.answer)
	}
}

func TestASharedReadSeesEveryEarlierWriteOfItsKey(t *testing.T) {
	var versions [3]atomic.Int64
	s := NewSharedReads(func(key int) (int64, error) {
		defer runtime.Gosched()
		return versions[key].Load(), nil
	})
	inParallel(30, func(i int) {
		for round := 0; round < 200; round++ {
			written := versions[i%3].Add(1)
			if read, _ := s.Get(i % 3); read < written {
				t.Errorf("read version %d after writing %d", read, written)
			}
		}
	})()
	if len(s.running)+len(s.next) > 0 {
		t.Error("finished reads are still kept")
	}
}

func TestAFullCacheKeepsTheNewestValues(t *testing.T) {
	c := Cache[int]{SizeMax: 4}
	for i, key := range []string{"a", "b", "c", "d", "c"} {
		c.Put(key, i+1)
	}
	for key, expected := range map[string]int{"a": 0, "b": 0, "c": 5, "d": 4} {
		if value, found := c.Get(key); value != expected || found != (expected > 0) {
			t.Errorf("%s is %d, %v", key, value, found)
		}
	}
}

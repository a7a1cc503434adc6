package seating

import "testing"

func TestPartiesSitTogetherAndLeaveASingleSeatOnlyIfTheyMust(t *testing.T) {
	rows := []Row{{Name: "A", Free: []byte("101110")}, {Name: "B", Free: []byte("001111")}}
	for _, step := range []struct {
		party    int
		expected string
	}{
		{5, ""}, {2, "B001100"}, {2, "B000011"}, {2, "A001100"}, {2, ""},
		{1, "A100000"}, {1, "A000010"}, {1, ""},
	} {
		row, taken := Take(rows, step.party)
		if row != nil {
			taken = row.Name + taken
		}
		if taken != step.expected {
			t.Fatalf("a party of %d got %q instead of %q", step.party, taken, step.expected)
		}
	}
}

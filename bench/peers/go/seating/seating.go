// Package seating picks adjacent seats. A set of seats has one character for each seat of a row,
// which is '1' for a member and '0' otherwise. This is how PostgreSQL writes a bit string.
package seating

import (
	"bytes"
	"strings"
)

type Row struct {
	ID            int64
	Section, Name string
	Free          []byte
}

// Take removes seats for a party from the first run that leaves no single seat over, or else from
// the first run that fits. The row is nil if no run fits.
func Take(rows []Row, party int) (row *Row, seats string) {
	row, first := find(rows, party)
	if row == nil {
		return nil, ""
	}
	copy(row.Free[first:], strings.Repeat("0", party))
	return row, strings.Repeat("0", first) + strings.Repeat("1", party) +
		strings.Repeat("0", len(row.Free)-first-party)
}

func find(rows []Row, party int) (row *Row, first int) {
	for i := range rows {
		for rest := rows[i].Free; len(rest) > 0; {
			run := bytes.TrimLeft(rest, "0")
			rest = bytes.TrimLeft(run, "1")
			start, spare := len(rows[i].Free)-len(run), len(run)-len(rest)-party
			if spare == 0 || spare > 1 {
				return &rows[i], start
			}
			if spare == 1 && row == nil {
				row, first = &rows[i], start
			}
		}
	}
	return row, first
}

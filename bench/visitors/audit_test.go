package main

import (
	"strings"
	"testing"
)

func TestTheAuditFindsEachDisagreement(t *testing.T) {
	type mailbox = map[string][]ticketMail
	for _, each := range []struct {
		complaint string
		spoil     func(*visitor, mailbox)
	}{
		{"sold twice", func(v *visitor, _ mailbox) { v.seats[0] = "a" }},
		{"1 of 2 tickets", func(v *visitor, _ mailbox) { v.seats = v.seats[1:] }},
		{"needs one mail", func(v *visitor, m mailbox) { delete(m, v.email()) }},
		{"needs one mail", func(v *visitor, m mailbox) { m[v.email()][0].codes = 1 }},
		{"needs one mail", func(v *visitor, m mailbox) { m[v.email()] = []ticketMail{{codes: 2}, {codes: 2}} }},
		{"only 2 paid", func(_ *visitor, m mailbox) { m["stranger"] = []ticketMail{{codes: 1}} }},
	} {
		buyers := []*visitor{
			{number: 1, party: 1, seats: []string{"a"}, paidMinor: 50},
			{number: 2, party: 2, seats: []string{"b", "c"}, paidMinor: 100},
		}
		mails := mailbox{buyers[0].email(): {{codes: 1}}, buyers[1].email(): {{codes: 2}}}
		if sum, err := audit(buyers, mails); err != nil || sum.Seats != 3 || sum.PaidMinor != 150 {
			t.Fatalf("a sound sale gives %v, %v", sum, err)
		}
		each.spoil(buyers[1], mails)
		if _, err := audit(buyers, mails); err == nil || !strings.Contains(err.Error(), each.complaint) {
			t.Errorf("expected %q, and got %v", each.complaint, err)
		}
	}
}

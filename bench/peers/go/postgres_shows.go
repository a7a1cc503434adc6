package main

import (
	"database/sql"
	"encoding/json"
	"errors"
	"strconv"
	"strings"

	"./concurrent"
	"./seating"
	"github.com/lib/pq"
)

const (
	lockShowSQL = `SELECT id, price_cents FROM categories, pg_advisory_xact_lock(hashtext($1))
		WHERE show_id = $1 AND name = $2 AND is_on_sale`
	// This is the seat query. For each size of party, it finds the best $3 rows that can seat it.
	// Only rows_with_room can give this order; with `category = $1`, the primary key could too.
	seatsSQL = `SELECT DISTINCT ON (id) best.* FROM unnest($2::varbit[]) run, LATERAL (
			SELECT id, section, name, free FROM seat_rows
			WHERE category BETWEEN $1 AND $1 AND has_room AND position(run IN free) > 0
			ORDER BY category, id LIMIT $3) best
		ORDER BY id`
	liveOrdersSQL = `SELECT user_id FROM orders
		WHERE user_id = ANY ($2) AND ticket_id = $1 AND status IN ('created', 'awaiting:payment')`
	placeSQL = `WITH placed AS (
			INSERT INTO orders (id, user_id, status, expires_at, ticket_id, price_cents, seat_row, seats)
			SELECT id, buyer, 'created', to_timestamp(deadline_ms / 1e3::float8), $7, cents, r, seats
			FROM unnest($1::text[], $2::text[], $3::bigint[], $4::int[], $5::int[], $6::varbit[])
				a(id, buyer, deadline_ms, cents, r, seats)
			RETURNING seat_row, seats)
		UPDATE seat_rows SET free = free & ~seats
		FROM (SELECT seat_row, bit_or(seats) AS seats FROM placed GROUP BY seat_row) taken
		WHERE id = seat_row`
	showOrderSQL = `SELECT n, o.id, user_id, status, expires_at, version, ticket_id,
			price_cents::float8 / 100, section, name, seats
		FROM` + ordersOfUsers + `JOIN orders o ON o.id = wanted AND (user_id = buyer) IS TRUE
		JOIN seat_rows r ON r.id = seat_row`
)

type showCategory struct{ show, name string }

type hold struct {
	item
	order   *showOrder
	refusal error
}

type storedOrder struct {
	showOrder
	row   seating.Row
	seats string
}

// postgresShows seats all waiting parties of a category in one transaction. It keeps no seats in
// memory between transactions, so several servers could share the database.
type postgresShows struct {
	db                                 *sql.DB // It has one connection, which runs all holds.
	lockShow, seats, liveOrders, place *sql.Stmt
	holds                              concurrent.Pipeline[*hold, error]
	orders                             concurrent.Pipeline[tuple, storedOrder]
}

func openPostgresShows() *postgresShows {
	db := connect(1, fixedPlans)
	p := &postgresShows{
		db:         db,
		lockShow:   must(db.Prepare(lockShowSQL)),
		seats:      must(db.Prepare(seatsSQL)),
		liveOrders: must(db.Prepare(liveOrdersSQL)),
		place:      must(db.Prepare(placeSQL)),
		orders: batched(showOrderSQL, func(o *storedOrder) []any {
			return []any{&o.ID, &o.UserID, &o.Status, &o.ExpiresAt, &o.Version, &o.ShowID,
				&o.Total, &o.row.Section, &o.row.Name, &o.seats}
		}),
	}
	p.holds = concurrent.NewPipeline(p.holdAll)
	return p
}

func (p *postgresShows) hold(o *showOrder, wanted item) error {
	outcome, _ := p.holds.Ask(&hold{item: wanted, order: o})
	return outcome
}

func (h *hold) category() showCategory { return showCategory{h.order.ShowID, h.Category} }

// holdAll reports failures as outcomes, because each category commits or fails on its own.
func (p *postgresShows) holdAll(holds []*hold, outcomes []error) error {
	groups, failures := map[showCategory][]*hold{}, map[showCategory]error{}
	for _, h := range holds {
		groups[h.category()] = append(groups[h.category()], h)
	}
	for category, group := range groups {
		failures[category] = p.holdIn(category, group)
	}
	for i, h := range holds {
		if outcomes[i] = failures[h.category()]; outcomes[i] == nil {
			outcomes[i] = h.refusal
		}
	}
	return nil
}

func (p *postgresShows) holdIn(category showCategory, holds []*hold) error {
	tx, err := p.db.Begin()
	if err != nil {
		return err
	}
	defer tx.Rollback()
	var id, cents int64
	err = tx.Stmt(p.lockShow).QueryRow(category.show, category.name).Scan(&id, &cents)
	if errors.Is(err, sql.ErrNoRows) {
		return refusals["not_on_sale"]
	} else if err != nil {
		return err
	}
	rows, err := p.bestRows(tx, id, holds)
	if err != nil {
		return err
	}
	if len(rows) == 0 {
		return refusals["no_seats_together"] // A sold-out show costs no write and no sync.
	}
	live, err := p.countLiveOrders(tx, category.show, holds)
	if err != nil {
		return err
	}
	if placed := seatParties(holds, rows, live, cents); len(placed) > 0 {
		if _, err := tx.Stmt(p.place).Exec(append(arraysOf(placed), category.show)...); err != nil {
			return err
		}
	}
	return tx.Commit()
}

// A party changes one row, so one row for each party is enough to refuse nobody wrongly. One more
// lets the last party avoid leaving a single seat.
func (p *postgresShows) bestRows(tx *sql.Tx, category int64, holds []*hold) ([]seating.Row, error) {
	var runs pq.StringArray
	var isWanted [partyMax + 1]bool
	for _, h := range holds {
		if !isWanted[h.Quantity] {
			isWanted[h.Quantity] = true
			runs = append(runs, strings.Repeat("1", h.Quantity))
		}
	}
	var best []seating.Row
	err := eachRow(tx.Stmt(p.seats), func(rows *sql.Rows) error {
		var r seating.Row
		err := rows.Scan(&r.ID, &r.Section, &r.Name, &r.Free)
		best = append(best, r)
		return err
	}, category, runs, len(holds)+1)
	return best, err
}

func (p *postgresShows) countLiveOrders(tx *sql.Tx, show string, holds []*hold) (
	map[string]int, error) {
	buyers, live := make(pq.StringArray, len(holds)), make(map[string]int, len(holds))
	for i, h := range holds {
		buyers[i] = h.order.UserID
	}
	return live, eachRow(tx.Stmt(p.liveOrders), func(rows *sql.Rows) error {
		var buyer string
		err := rows.Scan(&buyer)
		live[buyer]++
		return err
	}, show, buyers)
}

// seatParties completes or refuses each hold, and returns the arguments of placeSQL.
func seatParties(holds []*hold, rows []seating.Row, live map[string]int, cents int64) []tuple {
	var placed []tuple
	for _, h := range holds {
		o, total := h.order, cents*int64(h.Quantity)
		if live[o.UserID] >= liveOrdersMax {
			h.refusal = refusals["limit"]
		} else if row, seats := seating.Take(rows, h.Quantity); row == nil {
			h.refusal = refusals["no_seats_together"]
		} else {
			live[o.UserID]++
			o.Total, o.Tickets = float64(total)/100, seatsIn(row, seats)
			placed = append(placed, tuple{o.ID, o.UserID, decimal(o.ExpiresAt.UnixMilli()),
				decimal(total), decimal(row.ID), seats})
		}
	}
	return placed
}

func seatsIn(row *seating.Row, seats string) (found []seat) {
	for i, bit := range seats {
		if bit == '1' {
			found = append(found, seat{row.Section, row.Name, strconv.Itoa(i + 1)})
		}
	}
	return found
}

func (p *postgresShows) showOrder(id, user string) (showOrder, error) {
	o, err := p.orders.Ask(tuple{id, user})
	if err == nil && o.ID == "" {
		err = refusals["not_found"]
	}
	o.Tickets = seatsIn(&o.row, o.seats)
	return o.showOrder, err
}

// The plan is generic, so the arguments do not affect it.
func (p *postgresShows) seatPlan() (json.RawMessage, error) {
	var explain string
	var plan []byte
	err := p.db.QueryRow(`SELECT format('EXPLAIN (FORMAT JSON) EXECUTE %I(NULL, NULL, NULL)', name)
		FROM pg_prepared_statements WHERE statement = $1`, seatsSQL).Scan(&explain)
	if err == nil {
		err = p.db.QueryRow(explain).Scan(&plan)
	}
	return plan, err
}

package main

import (
	"database/sql"
	_ "embed"
	"runtime"
	"strconv"
	"strings"
	"time"

	"./concurrent"
	"github.com/lib/pq"
)

//go:embed schema.sql
var schema string

// In these statements, IS TRUE keeps the planner on the primary key.
const (
	ticketColumns = `id, title, price_cents::float8 / 100, user_id, version,
		coalesce(order_id, ''), seq`
	wantedIDs     = ` unnest($1::text[]) WITH ORDINALITY a(wanted, n) `
	ordersOfUsers = ` unnest($1::text[], $2::text[]) WITH ORDINALITY a(wanted, buyer, n) `

	sessionSQL = `SELECT n, session_version FROM` + wantedIDs + `JOIN accounts ON id = wanted`
	ticketSQL  = `SELECT n, ` + ticketColumns + ` FROM` + wantedIDs + `JOIN tickets ON id = wanted`
	forSaleSQL = `SELECT ` + ticketColumns + ` FROM tickets WHERE order_id IS NULL AND seq > $2 `
	listSQL    = forSaleSQL + `ORDER BY seq LIMIT $1`
	searchSQL  = forSaleSQL + `AND words @> $3 ORDER BY seq LIMIT $1`
	createSQL  = `INSERT INTO tickets (id, title, price_cents, user_id, words)
		SELECT id, title, cents, seller, string_to_array(words, ' ')
		FROM unnest($1::text[], $2::text[], $3::int[], $4::text[], $5::text[])
			a(id, title, cents, seller, words)`
	startSQL = `UPDATE orders SET status = 'awaiting:payment', version = version + 1
		FROM` + ordersOfUsers + `
		WHERE id = wanted AND (user_id = buyer AND status = 'created' AND expires_at > now()) IS TRUE
		RETURNING n, true`
	completeSQL = `WITH paid AS (
			UPDATE orders SET status = 'complete', version = version + 1
			FROM unnest($1::text[], $2::text[], $3::text[])
				WITH ORDINALITY a(wanted, payment, charge, n)
			WHERE id = wanted AND (status = 'awaiting:payment') IS TRUE
			RETURNING n, id, payment, charge, price_cents, seat_row, seats),
		booked AS (
			INSERT INTO payments (id, order_id, charge_id, cents)
			SELECT payment, id, charge, price_cents FROM paid),
		issued AS (
			INSERT INTO seat_tickets (seat_row, seat, order_id)
			SELECT seat_row, position(B'1' IN seats) + generate_series(0, bit_count(seats) - 1), id
			FROM paid)
		SELECT n, true FROM paid`

	endOrders  = `WITH ended AS (UPDATE orders SET status = 'cancelled', version = version + 1 `
	andRelease = ` RETURNING *),
		relisted AS (
			UPDATE tickets t SET order_id = NULL, version = t.version + 1
			FROM ended WHERE t.id = ended.ticket_id AND t.order_id = ended.id),
		freed AS (
			UPDATE seat_rows SET free = free | seats
			FROM (SELECT seat_row, bit_or(seats) AS seats, pg_advisory_xact_lock(hashtext(ticket_id))
				FROM ended WHERE seat_row IS NOT NULL GROUP BY ticket_id, seat_row) returned
			WHERE id = seat_row) `
	cancelSQL = endOrders + `FROM` + ordersOfUsers + `
		WHERE id = wanted AND (user_id = buyer AND status = 'created') IS TRUE` +
		andRelease + `SELECT n, true FROM ended`
	expireSQL = endOrders + `WHERE status = 'created' AND expires_at <= $1` + andRelease + `SELECT`
)

type reservation struct {
	outcome, title string
	cents, version int
}

type postgres struct {
	*postgresShows
	list, search, expiry                          *sql.Stmt
	sessions                                      concurrent.Pipeline[tuple, int]
	tickets                                       concurrent.Pipeline[tuple, ticket]
	reservations                                  concurrent.Pipeline[tuple, reservation]
	creations, starts, completions, cancellations concurrent.Pipeline[tuple, bool]
}

func ticketFields(t *ticket) []any {
	return []any{&t.ID, &t.Title, &t.Price, &t.UserID, &t.Version, &t.OrderID, &t.sequence}
}

func openPostgres() *postgres {
	db := connect(2*runtime.NumCPU(), fixedPlans)
	searches := connect(2*runtime.NumCPU(), "") // The best plan depends on how rare the words are.
	must(db.Exec(schema))
	return &postgres{
		postgresShows: openPostgresShows(),
		list:          must(db.Prepare(listSQL)),
		search:        must(searches.Prepare(searchSQL)),
		expiry:        must(db.Prepare(expireSQL)),
		sessions:      batched(sessionSQL, oneField[int]),
		tickets:       batched(ticketSQL, ticketFields),
		creations:     batched(createSQL, oneField[bool]),
		starts:        batched(startSQL, oneField[bool]),
		completions:   batched(completeSQL, oneField[bool]),
		cancellations: batched(cancelSQL, oneField[bool]),
		reservations: batched(
			`SELECT * FROM reserve($1, $2, $3, $4, `+strconv.Itoa(liveOrdersMax)+`)`,
			func(r *reservation) []any { return []any{&r.outcome, &r.title, &r.cents, &r.version} }),
	}
}

func decimal(number int64) string { return strconv.FormatInt(number, 10) }

func (p *postgres) sessionVersion(user string) (int, error) { return p.sessions.Ask(tuple{user}) }

func (p *postgres) ticket(id string) (ticket, error) {
	t, err := p.tickets.Ask(tuple{id})
	if err == nil && t.ID == "" {
		err = refusals["not_found"]
	}
	return t, err
}

func (p *postgres) forSale(words []string, after int64, limit int) ([]ticket, error) {
	statement, arguments := p.list, []any{limit, after}
	if len(words) > 0 {
		statement, arguments = p.search, append(arguments, pq.Array(words))
	}
	var t ticket
	found, fields := make([]ticket, 0, limit), ticketFields(&t)
	err := eachRow(statement, func(rows *sql.Rows) error {
		err := rows.Scan(fields...)
		found = append(found, t)
		return err
	}, arguments...)
	return found, err
}

func (p *postgres) create(t ticket, cents int64) error {
	words := strings.Join(wordsOf(t.Title), " ")
	_, err := p.creations.Ask(tuple{t.ID, t.Title, decimal(cents), t.UserID, words})
	return err
}

func (p *postgres) reserve(o *ticketOrder) error {
	r, err := p.reservations.Ask(tuple{o.Ticket.ID, o.ID, o.UserID, decimal(o.ExpiresAt.UnixMilli())})
	if err != nil {
		return err
	}
	o.Ticket.Title, o.Ticket.Price, o.Ticket.Version = r.title, float64(r.cents)/100, r.version
	return refusals[r.outcome]
}

func advanced(hasChanged bool, err error) error {
	if err == nil && !hasChanged {
		return refusals["not_open"]
	}
	return err
}

func (p *postgres) startPayment(order, user string) error {
	return advanced(p.starts.Ask(tuple{order, user}))
}

func (p *postgres) completePayment(order, payment, charge string) error {
	return advanced(p.completions.Ask(tuple{order, payment, charge}))
}

func (p *postgres) cancel(order, user string) error {
	return advanced(p.cancellations.Ask(tuple{order, user}))
}

func (p *postgres) expire(now time.Time) error {
	_, err := p.expiry.Exec(now)
	return err
}

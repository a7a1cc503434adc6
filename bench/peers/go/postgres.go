package main

import (
	"database/sql"
	_ "embed"
	"time"

	"github.com/lib/pq"
)

//go:embed schema.sql
var schema string

const (
	postgresConnections = 32
	selectTickets       = `SELECT id, title, price_cents::float8 / 100, user_id, version,
		coalesce(order_id, '') FROM tickets `
)

var statements = map[string]string{
	"session": `SELECT coalesce((SELECT session_version FROM accounts WHERE id = $1), 0)`,
	"ticket":  selectTickets + `WHERE id = $1`,
	"list":    selectTickets + `WHERE order_id IS NULL ORDER BY seq LIMIT $1`,
	"search":  selectTickets + `WHERE order_id IS NULL AND words @> $2 ORDER BY seq LIMIT $1`,
	"create": `INSERT INTO tickets (id, title, price_cents, user_id, words)
		VALUES ($1, $2, $3, $4, $5)`,
	"reserve": `SELECT outcome, coalesce(held_title, ''), coalesce(cents, 0)::float8 / 100,
		coalesce(held_version, 0) FROM reserve($1, $2, $3, $4, $5)`,
	// IS TRUE keeps the planner on the primary key.
	"start": `UPDATE orders SET status = 'awaiting:payment', version = version + 1
		WHERE id = $1 AND (user_id = $2 AND status = 'created' AND expires_at > $3) IS TRUE`,
	"complete": `WITH paid AS (
			UPDATE orders SET status = 'complete', version = version + 1
			WHERE id = $1 AND status = 'awaiting:payment' RETURNING id)
		INSERT INTO payments (id, order_id, charge_id) SELECT $2, id, $3 FROM paid`,
	"expire": `WITH ended AS (
			UPDATE orders SET status = 'cancelled', version = version + 1
			WHERE status = 'created' AND expires_at <= $1 RETURNING id, ticket_id)
		UPDATE tickets t SET order_id = NULL, version = t.version + 1
		FROM ended WHERE t.id = ended.ticket_id AND t.order_id = ended.id`,
}

// postgres runs each command as one prepared statement.
type postgres map[string]*sql.Stmt

func openPostgres() (store, error) {
	db, err := sql.Open("postgres", "sslmode=disable enable_seqscan=off") // and PGHOST, PGPORT
	if err != nil {
		return nil, err
	}
	db.SetMaxOpenConns(postgresConnections)
	db.SetMaxIdleConns(postgresConnections)
	if _, err := db.Exec(schema); err != nil {
		return nil, err
	}
	p := postgres{}
	for name, text := range statements {
		if p[name], err = db.Prepare(text); err != nil {
			return nil, err
		}
	}
	return p, nil
}

func (p postgres) sessionVersion(user string) (version int, err error) {
	err = p["session"].QueryRow(user).Scan(&version)
	return version, err
}

func (p postgres) tickets(statement string, arguments ...any) ([]ticket, error) {
	rows, err := p[statement].Query(arguments...)
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	found := []ticket{}
	var t ticket
	for rows.Next() {
		err := rows.Scan(&t.ID, &t.Title, &t.Price, &t.UserID, &t.Version, &t.OrderID)
		if err != nil {
			return nil, err
		}
		found = append(found, t)
	}
	return found, rows.Err()
}

func (p postgres) ticket(id string) (ticket, error) {
	found, err := p.tickets("ticket", id)
	if err != nil {
		return ticket{}, err
	}
	if len(found) == 0 {
		return ticket{}, refusals["not_found"]
	}
	return found[0], nil
}

func (p postgres) forSale(words []string, limit int) ([]ticket, error) {
	if len(words) == 0 {
		return p.tickets("list", limit)
	}
	return p.tickets("search", limit, pq.Array(words))
}

func (p postgres) create(t ticket, cents int64) error {
	_, err := p["create"].Exec(t.ID, t.Title, cents, t.UserID, pq.Array(wordsOf(t.Title)))
	return err
}

func (p postgres) reserve(o *order) error {
	var outcome string
	row := p["reserve"].QueryRow(o.Ticket.ID, o.ID, o.UserID, o.ExpiresAt, liveOrdersMax)
	if err := row.Scan(&outcome, &o.Ticket.Title, &o.Ticket.Price, &o.Ticket.Version); err != nil {
		return err
	}
	return refusals[outcome]
}

func (p postgres) advance(statement string, arguments ...any) error {
	result, err := p[statement].Exec(arguments...)
	if err != nil {
		return err
	}
	if rows, _ := result.RowsAffected(); rows == 0 {
		return refusals["not_payable"]
	}
	return nil
}

func (p postgres) startPayment(order, user string, now time.Time) error {
	return p.advance("start", order, user, now)
}

func (p postgres) completePayment(order, payment, charge string) error {
	return p.advance("complete", order, payment, charge)
}

func (p postgres) expire(now time.Time) error {
	_, err := p["expire"].Exec(now)
	return err
}

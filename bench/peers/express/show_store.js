'use strict';
// The sale of a show in PostgreSQL. One statement takes the best free seats with SKIP LOCKED and
// creates the order, all or none. Unlike Usher, it does not guarantee that the seats are adjacent.
const { newId } = require('./ids');
const { PostgresStore, openPool } = require('./postgres_store');

const seatColumns = 'rank AS id, section, seat_row AS row, seat';
const release = (condition) => `WITH ended AS (
    UPDATE orders SET status = 'cancelled', version = version + 1
    WHERE status = 'created' AND ${condition} RETURNING id)
  UPDATE seats SET order_id = NULL FROM ended WHERE order_id = ended.id`;

const statements = {
  hold: `WITH picked AS (
      SELECT rank FROM seats WHERE show_id = $1 AND category = $2 AND order_id IS NULL
      ORDER BY rank LIMIT $3 FOR UPDATE SKIP LOCKED),
    held AS (
      UPDATE seats SET order_id = $4
      WHERE show_id = $1 AND rank = ANY (ARRAY(SELECT rank FROM picked))
        AND (SELECT count(*) FROM picked) = $3
      RETURNING ${seatColumns}, price_cents),
    placed AS (
      INSERT INTO orders (id, user_id, status, expires_at, ticket_id, price_cents)
      SELECT $4, $5, 'created', $6, $1, sum(price_cents) FROM held HAVING count(*) > 0)
    SELECT * FROM held`,
  order: `SELECT user_id, status, version, price_cents,
      (SELECT json_agg(s) FROM (SELECT ${seatColumns} FROM seats WHERE order_id = $1) s) AS tickets
    FROM orders WHERE id = $1`,
  cancel: release('id = $1 AND user_id = $2'),
  expire: release('expires_at <= $1'),
};

class ShowStore extends PostgresStore {
  run(name, values) {
    const text = statements[name];
    return text ? this.pool.query({ name, text, values }) : super.run(name, values);
  }

  async holdSeats(showId, { category, quantity }, userId, expiresAt) {
    const id = newId();
    const { rows } = await this.run('hold', [showId, category, quantity, id, userId, expiresAt]);
    if (rows.length === 0) return { refused: 'sold_out' };
    const total = rows.reduce((sum, seat) => sum + seat.price_cents, 0) / 100;
    return { id, userId, status: 'created', expiresAt, total, tickets: rows, version: 0 };
  }

  async order(id, userId) {
    const [row] = (await this.run('order', [id])).rows;
    if (!row) return { refused: 'not_found' };
    if (row.user_id !== userId) return { refused: 'not_owner' };
    const { status, version, tickets } = row;
    return { id, userId, status, total: row.price_cents / 100, tickets, version };
  }
}

module.exports = { openShowStore: async () => new ShowStore(await openPool()) };

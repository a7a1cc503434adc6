-- This extends ../express/schema.sql with search, sign-outs, shows and the limit per buyer.
ALTER TABLE tickets ADD COLUMN IF NOT EXISTS words text[] COLLATE "C";
CREATE INDEX IF NOT EXISTS tickets_by_word ON tickets USING gin (words)
  WITH (gin_pending_list_limit = 64)  -- Every search reads the whole pending list.
  WHERE order_id IS NULL;

CREATE TABLE IF NOT EXISTS accounts (
  id text COLLATE "C" PRIMARY KEY,
  session_version integer NOT NULL
);

CREATE TABLE IF NOT EXISTS categories (
  id integer GENERATED ALWAYS AS IDENTITY,
  show_id text COLLATE "C",
  name text COLLATE "C",
  price_cents integer NOT NULL,
  is_on_sale boolean NOT NULL,
  PRIMARY KEY (show_id, name)
);

-- Better rows have lower ids. A change of `free` needs the advisory lock of the show, and touches
-- an index only when it changes has_room.
CREATE TABLE IF NOT EXISTS seat_rows (
  id integer GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  category integer NOT NULL,
  section text NOT NULL,
  name text NOT NULL,
  free varbit NOT NULL,
  has_room boolean GENERATED ALWAYS AS (bit_count(free) > 0) STORED
) WITH (fillfactor = 50);
CREATE INDEX IF NOT EXISTS rows_with_room ON seat_rows (category, id) WHERE has_room;

-- An order for seats has the show's id in ticket_id.
ALTER TABLE orders ALTER user_id TYPE text COLLATE "C",
  ADD COLUMN IF NOT EXISTS seat_row integer, ADD COLUMN IF NOT EXISTS seats varbit;
ALTER TABLE payments ADD COLUMN IF NOT EXISTS cents integer NOT NULL;

-- A payment issues one ticket for each seat.
CREATE TABLE IF NOT EXISTS seat_tickets (
  seat_row integer,
  seat integer,
  order_id text COLLATE "C" NOT NULL,
  PRIMARY KEY (seat_row, seat)
);

-- Reserves a batch of tickets. The advisory locks keep each buyer's count exact, and several orders
-- of one buyer take turns so that each counts the earlier ones.
CREATE OR REPLACE FUNCTION reserve(
  ticket_ids text[], order_ids text[], buyers text[], deadlines_ms bigint[], live_max integer
) RETURNS TABLE (place bigint, outcome text, held_title text, cents integer, held_version integer)
LANGUAGE plpgsql AS $$
DECLARE
  turns integer;
BEGIN
  SELECT max(wishes) INTO turns FROM (
    SELECT count(*) AS wishes, pg_advisory_xact_lock(hashtext(buyer))
    FROM unnest(buyers) buyer GROUP BY hashtext(buyer) ORDER BY hashtext(buyer)) locked;
  FOR this_turn IN 1..turns LOOP
    RETURN QUERY WITH wanted AS (
      SELECT *, live_max > (SELECT count(*) FROM orders WHERE user_id = buyer AND seat_row IS NULL
                            AND status IN ('created', 'awaiting:payment')) AS is_allowed
      FROM (SELECT *, row_number() OVER (PARTITION BY buyer COLLATE "C" ORDER BY n) AS turn
            FROM unnest(ticket_ids, order_ids, buyers, deadlines_ms)
              WITH ORDINALITY a(ticket, new_order, buyer, deadline_ms, n)) numbered
      WHERE turn = this_turn),
    held AS (
      -- coalesce keeps the planner on the primary key while the table has no statistics.
      UPDATE tickets SET order_id = new_order, version = version + 1
      FROM wanted WHERE is_allowed AND id = ticket AND coalesce(order_id, '') = ''
      RETURNING wanted.*, title, price_cents, version),
    placed AS (
      INSERT INTO orders (id, user_id, status, expires_at, ticket_id, price_cents)
      SELECT new_order, buyer, 'created', to_timestamp(deadline_ms / 1e3::float8), ticket,
        price_cents FROM held)
    SELECT n, 'ok', title, price_cents, version FROM held
    UNION ALL
    SELECT n, CASE WHEN NOT is_allowed THEN 'limit'
      ELSE coalesce((SELECT 'reserved' FROM tickets WHERE id = ticket), 'not_found') END, '', 0, 0
    FROM wanted WHERE n NOT IN (SELECT n FROM held);
  END LOOP;
END $$;

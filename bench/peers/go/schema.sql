-- Applied on top of ../express/schema.sql: search, sign-outs and the limit per buyer.
ALTER TABLE tickets ADD COLUMN IF NOT EXISTS words text[] COLLATE "C";
CREATE INDEX IF NOT EXISTS tickets_by_word ON tickets USING gin (words) WHERE order_id IS NULL;

CREATE TABLE IF NOT EXISTS accounts (
  id text COLLATE "C" PRIMARY KEY,
  session_version integer NOT NULL
);

-- One round trip. The advisory lock makes the count exact when a buyer orders in parallel.
CREATE OR REPLACE FUNCTION reserve(
  ticket text, new_order text, buyer text, deadline timestamptz, live_max integer,
  OUT outcome text, OUT held_title text, OUT cents integer, OUT held_version integer
) LANGUAGE plpgsql SET enable_seqscan = off AS $$
BEGIN
  PERFORM pg_advisory_xact_lock(hashtext(buyer));
  IF (SELECT count(*) FROM orders
      WHERE user_id = buyer AND status IN ('created', 'awaiting:payment')) >= live_max THEN
    outcome := 'limit';
    RETURN;
  END IF;
  -- coalesce keeps the planner on the primary key while the table has no statistics.
  UPDATE tickets SET order_id = new_order, version = version + 1
    WHERE id = ticket AND coalesce(order_id, '') = ''
    RETURNING 'ok', title, price_cents, version INTO outcome, held_title, cents, held_version;
  IF FOUND THEN
    INSERT INTO orders (id, user_id, status, expires_at, ticket_id, price_cents)
      VALUES (new_order, buyer, 'created', deadline, ticket, cents);
  ELSIF EXISTS (SELECT FROM tickets WHERE id = ticket) THEN
    outcome := 'reserved';
  ELSE
    outcome := 'not_found';
  END IF;
END $$;

-- Gives the seller's figures for a show. Each comes from a different table.
WITH placed AS (SELECT * FROM orders WHERE ticket_id = :'show')
SELECT json_build_object(
  'available', (SELECT sum(bit_count(free)) FROM seat_rows
                WHERE category IN (SELECT id FROM categories WHERE show_id = :'show')),
  'held', (SELECT coalesce(sum(bit_count(seats)), 0) FROM placed
           WHERE status IN ('created', 'awaiting:payment')),
  'sold', (SELECT count(*) FROM seat_tickets WHERE order_id IN (SELECT id FROM placed)),
  'takings', (SELECT coalesce(sum(cents), 0) / 100.0 FROM payments
              WHERE order_id IN (SELECT id FROM placed)));

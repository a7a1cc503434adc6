-- Lists the first faults in the seats and the money. It prints nothing if there are none.
SELECT 'a seat of row ' || id || ' is lost or taken twice'
FROM (SELECT id, free AS seats FROM seat_rows UNION ALL
      SELECT seat_row, seats FROM orders WHERE status <> 'cancelled') claims
GROUP BY id
HAVING bit_count(~bit_or(seats)) > 0 OR sum(bit_count(seats)) <> max(length(seats))
UNION ALL
SELECT 'the seats of order ' || id || ' are apart' FROM orders WHERE seats::text !~ '^0*1+0*$'
UNION ALL
SELECT 'the payment of order ' || coalesce(o.id, order_id) || ' differs from its price'
FROM (SELECT * FROM orders WHERE status = 'complete') o FULL JOIN payments ON order_id = o.id
WHERE cents IS DISTINCT FROM price_cents
UNION ALL
SELECT 'the tickets of order ' || order_id || ' differ from its seats'
FROM (SELECT seat_row, seat, order_id FROM seat_tickets UNION ALL
      SELECT seat_row, seat, id FROM orders, generate_series(1, length(seats)) seat
      WHERE status = 'complete' AND get_bit(seats, seat - 1) = 1) both_sides
GROUP BY seat_row, seat, order_id HAVING count(*) <> 2
LIMIT 5;

-- Puts a show with one category on sale.
WITH category AS (
  INSERT INTO categories (show_id, name, price_cents, is_on_sale)
  VALUES (:'show', :'category', :cents, true) RETURNING id)
INSERT INTO seat_rows (category, section, name, free)
SELECT id, 1 + n / :section_rows, 1 + n % :section_rows,
  repeat('1', least(:row_seats, :seats - n * :row_seats))::varbit
FROM category, generate_series(0, (:seats - 1) / :row_seats) n ORDER BY n;

ANALYZE seat_rows;

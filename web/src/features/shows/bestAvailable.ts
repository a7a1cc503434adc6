// A cart has chosen seats, and quantities that the shop fills with the best available seats.
// A category's stepper counts both, so choosing seats for a quantity never doubles the order.

/**
 * The category whose quantity a newly chosen seat replaces, and the category that the seat gets.
 * `fitting` can be sold on that seat, and `seated` are all categories with seats.
 */
export function exchangeFor<Category>(
  fitting: Category[],
  seated: Category[],
  quantityOf: (category: Category) => number,
): { replaced?: Category; category?: Category } {
  const isWanted = (category: Category): boolean => quantityOf(category) > 0;
  const same = fitting.find(isWanted);
  return { replaced: same ?? seated.find(isWanted), category: same };
}

/** What a stepper's new `count` makes of a category. Chosen seats go last, the latest first. */
export function withCount<Seat extends { category: unknown }>(
  seats: Seat[],
  category: Seat['category'],
  count: number,
): { quantity: number; seats: Seat[] } {
  const own = seats.filter((seat) => seat.category === category);
  const dropped = own.slice(count);
  return {
    quantity: Math.max(0, count - own.length),
    seats: seats.filter((seat) => !dropped.includes(seat)),
  };
}

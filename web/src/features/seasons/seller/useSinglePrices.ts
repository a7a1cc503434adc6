// What single tickets for some dates cost together, in each category that all of the dates have.
import { useQueries } from '@tanstack/react-query';
import { showFactsQuery } from '@/lib/sellerOffers';

const fresh_ms = 60_000;

/** A sum is undefined until every date has been read. */
export function useSinglePrices(showIds: string[]): Map<string, number | undefined> {
  const shows = useQueries({
    queries: showIds.map((id) => ({ ...showFactsQuery(id), staleTime: fresh_ms })),
  }).flatMap(({ data }) => data ?? []);
  const sums = new Map<string, number | undefined>();
  for (const { name } of shows[0]?.categories ?? []) {
    const same = shows.flatMap(({ categories }) =>
      categories.filter((each) => each.name === name && each.seats !== 0),
    );
    const sum = same.reduce((total, { totalPrice, price }) => total + (totalPrice ?? price), 0);
    if (same.length === shows.length)
      sums.set(name, shows.length === showIds.length ? sum : undefined);
  }
  return sums;
}

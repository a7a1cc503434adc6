// The date and venue of a show's ticket. A listing has only the show's ID.
import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { send } from '@/lib/api';
import { keys } from '@/lib/keys';
import { dateAndVenue, type Dated } from '@/lib/venueTime';

export function ShowDate({ showId }: { showId: string }): ReactNode {
  const { data } = useQuery({
    queryKey: [...keys.shows, showId],
    queryFn: async ({ signal }) => (await send<Dated>('GET', `/api/shows/${showId}`, { signal })).data,
  });
  return data && dateAndVenue(data);
}

// The date, venue and category of a show's ticket. A listing has only the show's ID and the category's index.
import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { send } from '@/lib/api';
import { categoryAt } from '@/lib/categories';
import { keys } from '@/lib/keys';
import { dateAndVenue, type Dated } from '@/lib/venueTime';

export function ShowDate({ showId, categoryIndex }: { showId: string; categoryIndex: number | undefined }): ReactNode {
  const { data } = useQuery({
    queryKey: [...keys.shows, showId],
    queryFn: async ({ signal }) => (await send<Dated & { categories: { name: string; index?: number }[] }>('GET', `/api/shows/${showId}`, { signal })).data,
  });
  return data && [dateAndVenue(data), categoryAt(data.categories, categoryIndex)?.name].filter(Boolean).join(' · ');
}

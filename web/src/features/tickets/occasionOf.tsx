// Most listings belong to no show, so the script for a show's date is loaded on demand.
import { lazy, type ReactNode, Suspense } from 'react';
import { patiently } from '@/lib/patiently';
import type { Ticket } from '@/lib/schema';

const ShowDate = lazy(async () => ({ default: (await patiently(() => import('./ShowDate'))).ShowDate }));

export const occasionOf = ({ showId, categoryIndex }: Ticket): ReactNode =>
  showId && (
    <Suspense fallback={null}>
      <ShowDate showId={showId} categoryIndex={categoryIndex} />
    </Suspense>
  );

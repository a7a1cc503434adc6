import type { ReactNode } from 'react';
import { SeasonSale } from '@/features/shows/seasons/SeasonSale';
import { match, useLocation } from '@/lib/router';

export function SeasonPage({ id }: { id: string }): ReactNode {
  const { seller = '' } = match('/sellers/:seller/seasons/:id', useLocation().path) ?? {};
  return <SeasonSale sellerId={seller} id={id} />;
}

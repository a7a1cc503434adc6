// The tickets of a show that their holders offer. Each is bought on its own page.
import { t } from '@lingui/core/macro';
import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { Section } from '@/components/Page';
import { useMore } from '@/components/useMore';
import { send } from '@/lib/api';
import { usePollInterval } from '@/lib/crowd';
import { money } from '@/lib/format';
import { Link } from '@/lib/router';
import { seatText } from '@/lib/seat';
import { useCurrency } from '@/lib/session';
import type { Resale, Show } from './api';
import css from './shows.module.css';

const poll_ms = 10_000;
const none: Resale[] = [];

export function useResales({ id, status }: Show): Resale[] {
  const enabled = status === 'on_sale' || status === 'scheduled' || status === 'ended';
  const { data } = useQuery({
    queryKey: ['resales', id],
    queryFn: async ({ signal }) => (await send<Resale[]>('GET', `/api/shows/${id}/resales`, { signal })).data,
    enabled,
    refetchInterval: usePollInterval(poll_ms),
    staleTime: 0,
  });
  return enabled && data ? data : none;
}

export function Resales({ offers }: { offers: Resale[] }): ReactNode {
  const currency = useCurrency();
  const { shown, more } = useMore(offers);
  if (offers.length === 0) return null;
  return (
    <Section title={t`Verified resales`} beside={<p className={css.small}>{t`Resale: the buyer gets a new code, and the old one stops working.`}</p>}>
      <ul className={css.dates}>
        {shown.map((offer) => (
          <li key={offer.id}>
            <Link to={`/tickets/${offer.id}`}>{seatText(offer) || t`General admission`}</Link>
            <p className={css.dateFacts}>
              <bdi>{offer.category}</bdi> <strong>{money(offer.price, currency)}</strong>
            </p>
          </li>
        ))}
      </ul>
      {more}
    </Section>
  );
}

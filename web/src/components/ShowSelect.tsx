// Chooses one of the organisation's shows.
import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { serverNow } from '@/lib/clock';
import { isolated } from '@/lib/format';
import { keys } from '@/lib/keys';
import { type Pages, rowsIn, type Schemas, useOwnPages } from '@/lib/office';
import { wallClock } from '@/lib/venueTime';
import { NextPage } from './Loading';
import { ErrorNotice } from './Notice';
import { Select } from './Select';

type Show = Schemas['Show'];

interface Props {
  label: string;
  none: string; // the option for no show
  value: string;
  chosen?: Show; // it is listed even if its page has not been read
  offers?: (show: Show) => boolean;
  onChange: (id: string) => void;
}

export const useOwnShows = (): Pages<Show> => useOwnPages<Show>(keys.shows, '/api/shows/mine');

export const hasEnded = (show: Show): boolean => Date.parse(show.endsAtUtc ?? show.startsAtUtc) <= serverNow();

export const showName = ({ title, startsAt }: Show): string => `${isolated(title)} · ${wallClock(startsAt)}`;

// The next show comes first. Past ones follow the coming ones, the latest first.
const byRelevance = (a: Show, b: Show): number => Number(hasEnded(a)) - Number(hasEnded(b)) || a.startsAtUtc.localeCompare(b.startsAtUtc) * (hasEnded(a) ? -1 : 1);

export function ShowSelect({ label, none, value, chosen, offers = () => true, onChange }: Props): ReactNode {
  const list = useOwnShows();
  const shows = [...rowsIn(list).filter((show) => show.id !== chosen?.id && offers(show)), ...(chosen ? [chosen] : [])].sort(byRelevance);
  const textOf = (show: Show): string => (show.status === 'cancelled' ? `${showName(show)} · ${t({ message: 'Cancelled', context: 'show' })}` : showName(show));
  return (
    <>
      <Select label={label} value={value} options={[['', none], ...shows.map((show): [string, string] => [show.id, textOf(show)])]} onChange={onChange} />
      {!list.data && <ErrorNotice error={list.failureReason} />}
      <NextPage list={list} label={t`List more shows`} />
    </>
  );
}

// Chooses one of the organisation's shows.
import { t } from '@lingui/core/macro';
import { type ReactNode, useState } from 'react';
import { serverNow } from '@/lib/clock';
import { isolated } from '@/lib/format';
import { keys } from '@/lib/keys';
import { rowsIn, type Schemas, useOwnPages } from '@/lib/office';
import { useConfig } from '@/lib/session';
import { wallClock } from '@/lib/venueTime';
import { useSellerZone } from '@/lib/sellerZone';
import { localDay, ownZone } from '@/lib/zones';
import { Field } from './Field';
import { NextPage } from './Loading';
import { ErrorNotice } from './Notice';
import css from './office.module.css';
import { Select } from './Select';

type Show = Schemas['Show'];
export type ListedShow = Pick<Show, 'id' | 'title' | 'status' | 'startsAt' | 'startsAtUtc' | 'endsAtUtc'>;

const menu_shows_max = 40;

interface Props {
  label: string;
  none: string; // the option for no show
  value: string;
  chosen?: Show; // it is listed even if its page has not been read
  offers?: (show: ListedShow) => boolean;
  onChange: (id: string) => void;
}

export const hasEnded = (show: ListedShow): boolean => Date.parse(show.endsAtUtc ?? show.startsAtUtc) <= serverNow();

export const showName = ({ title, startsAt }: ListedShow): string => `${isolated(title)} · ${wallClock(startsAt)}`;

// The next show comes first. Past ones follow the coming ones, the latest first.
const byRelevance = (a: ListedShow, b: ListedShow): number => Number(hasEnded(a)) - Number(hasEnded(b)) || a.startsAtUtc.localeCompare(b.startsAtUtc) * (hasEnded(a) ? -1 : 1);

/** A menu that cannot hold all shows has those from a day on, in the order of their starts. */
export function ShowSelect(props: Props): ReactNode {
  const list = useOwnPages<Show>(keys.shows, '/api/shows/mine');
  const shows = rowsIn(list);
  if (list.hasNextPage || shows.length > menu_shows_max) return <FromDay {...props} />;
  return <Menu {...props} shows={shows} error={!list.data && list.failureReason} />;
}

function FromDay(props: Props): ReactNode {
  const zone = useSellerZone() ?? ownZone();
  const today = localDay(new Date(serverNow()), zone);
  const [typed, setTyped] = useState<string>();
  const day = typed ?? props.chosen?.startsAt.slice(0, 10) ?? today;
  const query = new URLSearchParams({ from: /^[1-9]/.test(day) ? day : today, timeZone: props.chosen?.timeZone ?? zone, limit: String(Math.min(menu_shows_max, useConfig().pageLimitMax)) });
  const list = useOwnPages<Schemas['SellerDate']>(keys.shows, `/api/seller/dates?${query}`);
  // The former choice ends, so that nobody sells for a day other than the one on the screen.
  const turnTo = (next: string): void => {
    setTyped(next);
    if (props.value) props.onChange('');
  };
  return (
    <div className={css.stack}>
      <Field type="date" max="9999-12-31" label={t`List the shows from`} value={day} onChange={({ target }) => turnTo(target.value)} />
      <Menu {...props} shows={rowsIn(list).map(({ show, status }) => ({ ...show, status }))} error={!list.data && list.failureReason} />
      <NextPage list={list} label={t`List more shows`} />
    </div>
  );
}

function Menu({ label, none, value, chosen, offers = () => true, onChange, shows, error }: Props & { shows: ListedShow[]; error: unknown }): ReactNode {
  const listed = [...shows.filter((show) => show.id !== chosen?.id && offers(show)), ...(chosen ? [chosen] : [])].sort(byRelevance);
  const textOf = (show: ListedShow): string => (show.status === 'cancelled' ? `${showName(show)} · ${t({ message: 'Cancelled', context: 'show' })}` : showName(show));
  return (
    <>
      <Select label={label} value={value} options={[['', none], ...listed.map((show): [string, string] => [show.id, textOf(show)])]} onChange={onChange} />
      <ErrorNotice error={error} />
    </>
  );
}

// Finds shows and listings by their titles, and offers what the operator can do with each.
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { Button } from '@/components/Button';
import { CommandForm, type Question } from '@/components/CommandForm';
import { type Disclosed, Disclosure } from '@/components/Disclosure';
import { Field } from '@/components/Field';
import { Form } from '@/components/Form';
import { ErrorNotice } from '@/components/Notice';
import { Section } from '@/components/Page';
import { hasStatus, send } from '@/lib/api';
import { isolated } from '@/lib/format';
import { findId } from '@/lib/idIn';
import type { Schemas, Ticket } from '@/lib/schema';
import { instantAtVenue } from '@/lib/venueTime';
import css from './moderation.module.css';
import { Row } from './Row';

type Show = Pick<Schemas['Show'], 'id' | 'title' | 'venue' | 'startsAtUtc'> & {
  timeZone?: string;
  status: string;
};

export interface Tools {
  token: string;
  reservations: (showId: string) => ReactNode;
  statements: (sellerId: string) => ReactNode;
}

const rows_max = 10;
const refunding = 'Every ticket becomes void, and every buyer is refunded.';

export const reason_field = {
  name: 'reason',
  label: 'Reason',
  hint: 'Kept in the audit log.',
  autoComplete: 'off',
};

interface Ruling {
  label: string;
  method: 'POST' | 'DELETE';
  path: string;
  confirm: Question;
  done: string;
}

/** A command that needs a reason and a confirmation. */
export function useRuling(token: string): (ruling: Ruling) => Disclosed {
  const client = useQueryClient();
  return ({ label, method, path, ...texts }) => {
    const run = async ({ reason = '' }: Record<string, string>): Promise<void> => {
      await send(method, `/api/${path}`, { body: { reason }, bearer: token, own: false });
      void client.invalidateQueries({ queryKey: ['admin'] });
    };
    return {
      label: `${label}…`,
      form: () => (
        <CommandForm label={label} look="danger" fields={[reason_field]} run={run} {...texts} />
      ),
    };
  };
}

export function ShowRow({ show, tools }: { show: Show; tools: Tools }): ReactNode {
  const { id, title, venue, status, startsAtUtc, timeZone = 'UTC' } = show;
  const ruling = useRuling(tools.token);
  const cancel = ruling({
    label: 'Cancel and refund',
    method: 'POST',
    path: `shows/${id}/cancel`,
    confirm: {
      question: 'Cancel this show for good?',
      consequence: `${refunding} This cannot be undone.`,
      yes: 'Yes, cancel it',
      no: 'Keep the show',
    },
    done: 'The show is cancelled, and its buyers are being refunded.',
  });
  const takeDown = ruling({
    label: 'Take the show down',
    method: 'DELETE',
    path: `admin/shows/${id}`,
    confirm: {
      question: 'Take this show down for good?',
      consequence: `${refunding} Its text is hidden. This cannot be undone.`,
      yes: 'Yes, take it down',
      no: 'Keep the show',
    },
    done: 'The show is taken down, and its text is hidden.',
  });
  const reservations = { label: 'Unpaid reservations', form: () => tools.reservations(id) };
  return (
    <Row text={title} details={['Show', instantAtVenue(startsAtUtc, timeZone), venue, id, status]}>
      <Disclosure
        about={isolated(title)}
        items={[reservations, status !== 'cancelled' && cancel, takeDown]}
      />
    </Row>
  );
}

export function ListingRow({
  id,
  title,
  token,
}: {
  id: string;
  title: string;
  token: string;
}): ReactNode {
  const takeDown = useRuling(token)({
    label: 'Take down',
    method: 'DELETE',
    path: `admin/tickets/${id}`,
    confirm: {
      question: 'Take this listing down for good?',
      consequence: 'Nobody can buy it, and its title is hidden. This cannot be undone.',
      yes: 'Yes, take it down',
      no: 'Keep the listing',
    },
    done: 'The listing is taken down, and its title is hidden.',
  });
  return (
    <Row text={title} details={['Listing', id]}>
      <Disclosure about={isolated(title)} items={[takeDown]} />
    </Row>
  );
}

/** A complaint often has a link, so that finds its show or listing too. */
async function find<T>(kind: 'shows' | 'tickets', text: string): Promise<T[]> {
  const id = findId(text);
  const query = new URLSearchParams({ q: text, limit: String(rows_max) });
  try {
    const { data } = await send<T | T[]>('GET', `/api/${kind}${id ? `/${id}` : `?${query}`}`, {
      fresh: true,
    });
    return Array.isArray(data) ? data : [data];
  } catch (error) {
    if (hasStatus(error, 404)) return [];
    throw error;
  }
}

export function Offers({ tools }: { tools: Tools }): ReactNode {
  const [text, setText] = useState('');
  const [asked, setAsked] = useState('');
  const { data, failureReason } = useQuery({
    queryKey: ['offers', asked],
    queryFn: () => Promise.all([find<Show>('shows', asked), find<Ticket>('tickets', asked)]),
    enabled: asked !== '',
    gcTime: 0,
  });
  const [shows = [], listings = []] = data ?? [];
  return (
    <Section title="Shows and listings">
      <Form label="Find" error={null} onSubmit={() => setAsked(text.trim())}>
        <Field
          type="search"
          label="Title or link"
          hint="For drafts, look up their seller’s account."
          value={text}
          onChange={({ target }) => setText(target.value)}
        />
        <Button type="submit">Find</Button>
      </Form>
      <ErrorNotice error={failureReason} />
      <p role="status" className="soft">
        {data && shows.length + listings.length === 0 && 'Nothing was found.'}
        {Math.max(shows.length, listings.length) === rows_max &&
          `Only the first ${rows_max} are shown.`}
      </p>
      <ul className={css.rows}>
        {shows.map((show) => (
          <ShowRow key={show.id} show={show} tools={tools} />
        ))}
        {listings.map(({ id, title }) => (
          <ListingRow key={id} id={id} title={title} token={tools.token} />
        ))}
      </ul>
    </Section>
  );
}

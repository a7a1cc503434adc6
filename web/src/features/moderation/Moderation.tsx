// The operator's look-ups, blocks and takedowns, with the audit log.
import { type ReactNode, useState } from 'react';
import { CommandForm } from '@/components/CommandForm';
import { Section } from '@/components/Page';
import { send } from '@/lib/api';
import type { components } from '@/lib/api-types';
import { formatDateTime } from '@/lib/format';
import { idIn } from '@/lib/idIn';
import { occasionText } from '@/lib/occasion';
import { instantAtVenue } from '@/lib/venueTime';
import css from './moderation.module.css';
import { Row } from './Row';
import { words } from './texts';
import { useAdmin } from './useAdmin';

type Schemas = components['schemas'];
type Values = Record<string, string>;

const reason_field = { name: 'reason', label: words.reason, hint: words.reasonHint, autoComplete: 'off' };
const when = (at: string): string => formatDateTime(new Date(at));

/** `children` are further tools, which stand before the audit log. */
export function Moderation({ token, children }: { token: string; children?: ReactNode }): ReactNode {
  const audit = useAdmin<Schemas['AuditEntry'][]>('audit?limit=20', token);
  const [found, setFound] = useState<Schemas['AccountData']>();
  const account = found?.account;

  async function act<T>(method: 'POST' | 'DELETE', path: string, body: Values): Promise<T> {
    const { data } = await send<T>(method, `/api/${path}`, { body, bearer: token, own: false });
    void audit.refetch();
    return data;
  }
  async function lookUp(values: Values): Promise<void> {
    setFound(undefined);
    setFound(await act<Schemas['AccountData']>('POST', 'admin/lookups', values));
  }
  async function toggleBlock(values: Values): Promise<void> {
    if (!account) return;
    const path = `admin/accounts/${account.id}/${account.blocked ? 'unblock' : 'block'}`;
    setFound({ ...found, account: await act<Schemas['Account']>('POST', path, values) });
  }
  async function takeDown({ ticket = '', reason = '' }: Values): Promise<void> {
    await act('DELETE', `admin/tickets/${idIn(ticket)}`, { reason });
  }
  async function cancelShow({ show = '', reason = '' }: Values): Promise<void> {
    await act('POST', `shows/${idIn(show)}/cancel`, { reason });
  }
  async function takeShowDown({ show = '', reason = '' }: Values): Promise<void> {
    await act('DELETE', `admin/shows/${idIn(show)}`, { reason });
  }

  return (
    <div className={css.tools}>
      <Section title={words.lookUp.title}>
        <CommandForm label={words.lookUp.action} look="plain" fields={[{ name: 'query', label: words.lookUp.query }, reason_field]} run={lookUp} />
        {found && <Found data={found} />}
        {account?.blocked && <p className="soft">{words.stopped}</p>}
        {account && !account.closed && (
          <CommandForm label={account.blocked ? words.unblock : words.block} look="danger" fields={[reason_field]} run={toggleBlock} />
        )}
      </Section>
      <Section title={words.takeDown.title}>
        <CommandForm
          label={words.takeDown.action}
          look="danger"
          fields={[{ name: 'ticket', label: words.takeDown.ticket }, reason_field]}
          run={takeDown}
          confirm={words.takeDown.confirm}
          done={words.takeDown.done}
        />
      </Section>
      <Section title={words.cancelShow.title}>
        <CommandForm
          label={words.cancelShow.action}
          look="danger"
          fields={[{ name: 'show', label: words.cancelShow.show }, reason_field]}
          run={cancelShow}
          confirm={words.cancelShow.confirm}
          done={words.cancelShow.done}
        />
      </Section>
      <Section title={words.takeShowDown.title}>
        <p className="soft">{words.takeShowDown.about}</p>
        <CommandForm
          label={words.takeShowDown.action}
          look="danger"
          fields={[{ name: 'show', label: words.cancelShow.show }, reason_field]}
          run={takeShowDown}
          confirm={words.takeShowDown.confirm}
          done={words.takeShowDown.done}
        />
      </Section>
      {children}
      <Section title={words.audit.title}>
        {audit.data?.length === 0 && <p className="soft">{words.audit.empty}</p>}
        <ul className={css.rows}>
          {audit.data?.map(({ id, action, reason, target, at }) => (
            <Row key={id} text={`${words.audit.actions[action]}: ${reason}`} details={[target, when(at)]} />
          ))}
        </ul>
      </Section>
    </div>
  );
}

function Found({ data: { account, orders, listings, shows, truncated } }: { data: Schemas['AccountData'] }): ReactNode {
  const standing = words.standing[account?.closed ? 'closed' : account?.blocked ? 'blocked' : 'active'];
  return (
    <ul className={css.rows}>
      {account && <Row text={account.email ?? account.id} details={[standing, account.id, when(account.createdAt)]} />}
      {orders.map(({ id, ticket, show, status }) => <Row key={id} text={ticket.title} details={[words.order, occasionText(show), id, status]} />)}
      {listings.map(({ id, title }) => <Row key={id} text={title} details={[words.listing, id]} />)}
      {shows.map(({ id, title, startsAtUtc, timeZone = 'UTC', venue, status }) => (
        <Row key={id} text={title} details={[words.show, instantAtVenue(startsAtUtc, timeZone), venue, id, status]} />
      ))}
      {truncated && <li>{words.truncated}</li>}
    </ul>
  );
}

// The operator's look-ups, blocks and takedowns, with the audit log and the mail outbox.
import { useQuery, type UseQueryResult } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { CommandForm } from '@/components/CommandForm';
import { Section } from '@/components/Page';
import { send } from '@/lib/api';
import type { components } from '@/lib/api-types';
import { formatDateTime } from '@/lib/format';
import css from './moderation.module.css';
import { words } from './texts';

type Schemas = components['schemas'];
type Values = Record<string, string>;

const poll_ms = 5_000;
const reason_field = { name: 'reason', label: words.reason, hint: words.reasonHint, autoComplete: 'off' };
const when = (at: string): string => formatDateTime(new Date(at));

function idIn(text: string): string {
  const id = /\b[\da-f]{24}\b/i.exec(text)?.[0];
  if (!id) throw new Error(words.invalidId);
  return id;
}

function useAdmin<T>(path: string, bearer: string): UseQueryResult<T> {
  return useQuery({
    queryKey: ['admin', path],
    queryFn: async ({ signal }) => (await send<T>('GET', `/api/admin/${path}`, { bearer, fresh: true, signal })).data,
    gcTime: 0,
    refetchInterval: poll_ms,
  });
}

export function Moderation({ token }: { token: string }): ReactNode {
  const audit = useAdmin<Schemas['AuditEntry'][]>('audit?limit=20', token);
  const { data: outbox } = useAdmin<Schemas['Outbox']>('mail', token);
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

  return (
    <div className={css.tools}>
      <Section title={words.lookUp.title}>
        <CommandForm label={words.lookUp.action} look="plain" fields={[{ name: 'query', label: words.lookUp.query }, reason_field]} run={lookUp} />
        {found && <Found data={found} />}
        {account?.blocked && <p className="soft">{words.stillOnSale}</p>}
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
          done={words.takeDown.done}
        />
      </Section>
      <Section title={words.cancelShow.title}>
        <CommandForm
          label={words.cancelShow.action}
          look="danger"
          fields={[{ name: 'show', label: words.cancelShow.show }, reason_field]}
          run={cancelShow}
          done={words.cancelShow.done}
        />
      </Section>
      <Section title={words.audit.title}>
        {audit.data?.length === 0 && <p className="soft">{words.audit.empty}</p>}
        <ul className={css.rows}>
          {audit.data?.map(({ id, action, reason, target, at }) => (
            <Row key={id} text={`${words.audit.actions[action]}: ${reason}`} details={[target, when(at)]} />
          ))}
        </ul>
      </Section>
      {outbox && (
        <Section title={words.mail.title}>
          <p>{words.mail.transports[outbox.transport]} {words.mail.waiting(outbox.waiting)}</p>
          <ul className={css.rows}>
            {outbox.next.map(({ id, kind, userId, queuedAt, attempts, error }) => (
              <Row key={id} text={kind.replaceAll('_', ' ')} details={[userId, when(queuedAt), error && words.mail.failed(attempts, error)]} />
            ))}
          </ul>
        </Section>
      )}
    </div>
  );
}

function Found({ data: { account, orders, listings, shows, truncated } }: { data: Schemas['AccountData'] }): ReactNode {
  const standing = words.standing[account?.closed ? 'closed' : account?.blocked ? 'blocked' : 'active'];
  return (
    <ul className={css.rows}>
      {account && <Row text={account.email ?? account.id} details={[standing, account.id, when(account.createdAt)]} />}
      {orders.map(({ id, ticket, status }) => <Row key={id} text={ticket.title} details={[words.order, id, status]} />)}
      {listings.map(({ id, title }) => <Row key={id} text={title} details={[words.listing, id]} />)}
      {shows.map(({ id, title, status }) => <Row key={id} text={title} details={[words.show, id, status]} />)}
      {truncated && <li>{words.truncated}</li>}
    </ul>
  );
}

function Row({ text, details }: { text: string; details: (string | undefined)[] }): ReactNode {
  return (
    <li>
      <bdi>{text}</bdi>
      <small>{details.filter(Boolean).join(' · ')}</small>
    </li>
  );
}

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
import { useAdmin } from './useAdmin';

const audit_actions = {
  view_order: 'Viewed order',
  view_account: 'Viewed account',
  block: 'Blocked',
  unblock: 'Unblocked',
  take_down: 'Took down',
  cancel_show: 'Cancelled show',
  take_down_show: 'Took down show',
  end_hold: 'Ended reservation',
  pay_debt: 'Instructed to pay debts',
  release_payout: 'Instructed to release held proceeds',
  close_account: 'Closed account',
  approve_organisation: 'Approved organisation',
  refund: 'Asked for a refund',
  void_tickets: 'Voided tickets',
  relist: 'Put tickets back on sale',
  correct_address: 'Corrected address',
  resend_tickets: 'Sent tickets again',
  erase_contact: 'Erased contact',
  search_orders: 'Searched orders',
  change_identity: 'Changed identity',
  remove_second_factor: 'Removed second factor',
  give_back_organisation: 'Gave organisation back',
  add_operator: 'Added operator',
  remove_operator: 'Removed operator',
  operator_link: 'Let an operator back in',
  accept_opening: 'Instructed to end a review',
};

const standings = { closed: 'Closed', blocked: 'Blocked', active: 'Active' };

type Schemas = components['schemas'];
type Values = Record<string, string>;

const reason_field = { name: 'reason', label: 'Reason', hint: 'Kept in the audit log.', autoComplete: 'off' };
const blocking = {
  question: 'Block this account?',
  consequence: 'Its shows are stopped and its listings suspended. Its resales, reservations, waiting-list places and staff links end, and unblocking does not bring those back.',
  yes: 'Yes, block it',
  no: 'Do not block',
};
const unprotecting = {
  question: 'Remove the second factor?',
  consequence: 'The password or a mailed link is then enough to sign in. First make sure that the request comes from the account’s owner.',
  yes: 'Yes, remove it',
  no: 'Keep it',
};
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
  async function removeSecondFactor(values: Values): Promise<void> {
    if (!account) return;
    await act('DELETE', `admin/accounts/${account.id}/second-factor`, values);
    setFound({ ...found, account: { ...account, secondFactor: undefined } });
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
      <Section title="Accounts and orders">
        <CommandForm label="Look up" look="plain" fields={[{ name: 'query', label: 'Address, or ID of a user or an order' }, reason_field]} run={lookUp} />
        {found && <Found data={found} />}
        {account?.blocked && <p className="soft">Its shows are stopped and its listings suspended. Its resales, reservations, waiting-list places and staff links have ended. Sold tickets stay valid. Unblocking puts the listings back on sale; the seller resumes the shows.</p>}
        {account && !account.closed && (
          <CommandForm label={account.blocked ? 'Unblock account' : 'Block account'} look="danger" fields={[reason_field]} confirm={account.blocked ? undefined : blocking} run={toggleBlock} />
        )}
        {account?.secondFactor && <CommandForm label="Remove second factor" look="danger" fields={[reason_field]} confirm={unprotecting} run={removeSecondFactor} />}
      </Section>
      <Section title="Take a listing down">
        <CommandForm
          label="Take down"
          look="danger"
          fields={[{ name: 'ticket', label: 'Ticket ID or link' }, reason_field]}
          run={takeDown}
          confirm={{ question: 'Take this listing down for good?', consequence: 'Nobody can buy it, and its title is hidden. This cannot be undone.', yes: 'Yes, take it down', no: 'Keep the listing' }}
          done="The listing is taken down, and its title is hidden."
        />
      </Section>
      <Section title="Cancel a show">
        <CommandForm
          label="Cancel and refund"
          look="danger"
          fields={[{ name: 'show', label: 'Show ID or link' }, reason_field]}
          run={cancelShow}
          confirm={{ question: 'Cancel this show for good?', consequence: 'Every ticket becomes void, and every buyer is refunded. This cannot be undone.', yes: 'Yes, cancel it', no: 'Keep the show' }}
          done="The show is cancelled, and its buyers are being refunded."
        />
      </Section>
      <Section title="Take a show down">
        <p className="soft">This cancels the show, refunds its buyers and hides its text. It cannot be undone.</p>
        <CommandForm
          label="Take the show down"
          look="danger"
          fields={[{ name: 'show', label: 'Show ID or link' }, reason_field]}
          run={takeShowDown}
          confirm={{ question: 'Take this show down for good?', consequence: 'Every ticket becomes void, and every buyer is refunded. This cannot be undone.', yes: 'Yes, take it down', no: 'Keep the show' }}
          done="The show is taken down, and its text is hidden."
        />
      </Section>
      {children}
      <Section title="Audit log">
        {audit.data?.length === 0 && <p className="soft">No actions so far.</p>}
        <ul className={css.rows}>
          {audit.data?.map(({ id, action, reason, target, targetEmail, at, operatorEmail, operatorId }) => (
            <Row key={id} text={[[audit_actions[action], targetEmail].filter(Boolean).join(' '), reason].filter(Boolean).join(': ')} details={[operatorId && `By ${operatorEmail ?? operatorId}`, target, when(at)]} />
          ))}
        </ul>
      </Section>
    </div>
  );
}

function Found({ data: { account, orders, listings, shows, truncated } }: { data: Schemas['AccountData'] }): ReactNode {
  const standing = standings[account?.closed ? 'closed' : account?.blocked ? 'blocked' : 'active'];
  return (
    <ul className={css.rows}>
      {account && <Row text={account.email ?? account.id} details={[standing, account.id, when(account.createdAt)]} />}
      {orders.map(({ id, ticket, show, status }) => <Row key={id} text={ticket.title} details={['Order', occasionText(show), id, status]} />)}
      {listings.map(({ id, title }) => <Row key={id} text={title} details={['Listing', id]} />)}
      {shows.map(({ id, title, startsAtUtc, timeZone = 'UTC', venue, status }) => (
        <Row key={id} text={title} details={['Show', instantAtVenue(startsAtUtc, timeZone), venue, id, status]} />
      ))}
      {truncated && <li>Only the first rows of each list are shown.</li>}
    </ul>
  );
}

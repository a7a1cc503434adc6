// The operator's look-ups, blocks and takedowns, with the audit log.
import { type ReactNode, useState } from 'react';
import { CommandForm } from '@/components/CommandForm';
import { Disclosure } from '@/components/Disclosure';
import { Section } from '@/components/Page';
import { send } from '@/lib/api';
import type { components } from '@/lib/api-types';
import { formatDateTime } from '@/lib/format';
import { occasionText } from '@/lib/occasion';
import { Link, operatorsOrderPage } from '@/lib/router';
import css from './moderation.module.css';
import { ListingRow, Offers, reason_field, ShowRow, type Tools, useRuling } from './Offers';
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
export function Moderation({ tools, children }: { tools: Tools; children?: ReactNode }): ReactNode {
  const { token } = tools;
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

  return (
    <div className={css.tools}>
      <Section title="Accounts and orders">
        <CommandForm label="Look up" look="plain" fields={[{ name: 'query', label: 'Address, or ID of a user or an order' }, reason_field]} run={lookUp} />
        {found && <Found data={found} tools={tools} />}
        {account?.blocked && <p className="soft">Its shows are stopped and its listings suspended. Its resales, reservations, waiting-list places and staff links have ended. Sold tickets stay valid. Unblocking puts the listings back on sale; the seller resumes the shows.</p>}
        {account && !account.closed && (
          <CommandForm label={account.blocked ? 'Unblock account' : 'Block account'} look="danger" fields={[reason_field]} confirm={account.blocked ? undefined : blocking} run={toggleBlock} />
        )}
        {account?.secondFactor && <CommandForm label="Remove second factor" look="danger" fields={[reason_field]} confirm={unprotecting} run={removeSecondFactor} />}
      </Section>
      <Offers tools={tools} />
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

function Found({ data: { account, orders, listings, shows, truncated }, tools }: { data: Schemas['AccountData']; tools: Tools }): ReactNode {
  const standing = standings[account?.closed ? 'closed' : account?.blocked ? 'blocked' : 'active'];
  const ruling = useRuling(tools.token);
  const ending = { question: 'End this reservation?', consequence: 'The unpaid order is cancelled, its places are released, and the buyer is told.', yes: 'Yes, end it', no: 'Keep the reservation' };
  const end = (id: string) => ruling({ label: 'End the reservation', method: 'DELETE', path: `orders/${id}/hold`, confirm: ending, done: 'The reservation has ended.' });
  return (
    <ul className={css.rows}>
      {account && (
        <Row text={account.email ?? account.id} details={[standing, account.id, when(account.createdAt)]}>
          <Disclosure items={[{ label: 'Statements', form: () => tools.statements(account.id) }]} />
        </Row>
      )}
      {orders.map(({ id, ticket, show, status }) => (
        <Row key={id} text={ticket.title} details={['Order', occasionText(show), id, status]}>
          {status === 'created' || status === 'awaiting:payment' ? <Disclosure about={id} items={[end(id)]} /> : <Link to={operatorsOrderPage(id)}>Open the order</Link>}
        </Row>
      ))}
      {listings.map(({ id, title }) => <ListingRow key={id} id={id} title={title} token={tools.token} />)}
      {shows.map((show) => <ShowRow key={show.id} show={show} tools={tools} />)}
      {truncated && <li>Only the first rows of each list are shown.</li>}
    </ul>
  );
}

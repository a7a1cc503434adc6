// Finds the seller's orders by name, e-mail address or reference.
import { plural, t } from '@lingui/core/macro';
import { skipToken, useQuery } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { Button } from '@/components/Button';
import { Field } from '@/components/Field';
import { Form } from '@/components/Form';
import { ErrorNotice, fieldErrors } from '@/components/Notice';
import css from '@/components/office.module.css';
import { Section } from '@/components/Page';
import { ShowSelect } from '@/components/ShowSelect';
import { send } from '@/lib/api';
import { formatDateTime, isolated, money } from '@/lib/format';
import { keys } from '@/lib/keys';
import { occasionText } from '@/lib/occasion';
import type { Schemas } from '@/lib/office';
import { useSeller } from '@/lib/seller';
import { useCurrency } from '@/lib/session';

export type Found = Schemas['FoundOrder'];
export type Buyer = Pick<Found['buyer'], 'name' | 'email'>;
type Opened = (order: Found, onNewContact: (buyer: Buyer) => void) => ReactNode;

const found_max = 50;

/** `children` shows an order that has been opened. The text stays out of the address, because it may be a person's name. */
export function OrderSearch({ children }: { children: Opened }): ReactNode {
  const { organisation } = useSeller();
  const [text, setText] = useState('');
  const [showId, setShowId] = useState('');
  const [asked, setAsked] = useState<{ body: object; round: number }>();
  const { data: found, error, isLoading } = useQuery({
    // It is not below the orders' key, so an open order stays in the list when its contact changes.
    queryKey: [...keys.shows, 'order search', asked, organisation],
    queryFn: asked ? async ({ signal }) => (await send<Found[]>('POST', '/api/seller/orders/search', { body: asked.body, organisation, signal })).data : skipToken,
    retry: false,
    gcTime: 0,
  });
  const search = (): void => setAsked({ body: { text: text.trim(), ...(showId ? { showId } : {}) }, round: (asked?.round ?? 0) + 1 });
  const summary = (count: number): string =>
    count === 0 ? t`No order was found.` : count < found_max ? plural(count, { one: '# order was found.', other: '# orders were found.' }) : t`Only ${count} orders are shown. Type more, or choose a show.`;
  return (
    <Section title={t`Find an order`}>
      <div className={css.narrow}>
        <Form label={t`Search orders`} error={error} onSubmit={search}>
          <Field type="search" label={t`Name, e-mail address or reference`} hint={t`A reference is an order’s ID, a ticket’s code or reference, or an invoice number. Type the e-mail address of an account in full.`} dir="auto" autoComplete="off" value={text} errors={fieldErrors(error, 'text')} onChange={({ target }) => setText(target.value)} />
          <ShowSelect label={t`Search in`} none={t`All shows`} value={showId} offers={({ status }) => status !== 'draft'} onChange={setShowId} />
          <ErrorNotice error={error} fields={['text']} />
          <div className={css.row}>
            <Button type="submit" look="primary" busy={isLoading}>
              {t`Search`}
            </Button>
            <p role="status">{found && summary(found.length)}</p>
          </div>
        </Form>
      </div>
      {found && <FoundOrders found={found}>{children}</FoundOrders>}
    </Section>
  );
}

export function FoundOrders({ found, children }: { found: Found[]; children: Opened }): ReactNode {
  if (found.length === 0) return null;
  return (
    <ul className={css.rows} aria-label={t`Found orders`}>
      {found.map((order) => (
        <Row key={order.orderId} order={order} opened={children} />
      ))}
    </ul>
  );
}

function Row({ order, opened }: { order: Found; opened: Opened }): ReactNode {
  const currency = useCurrency();
  const [isOpen, setOpen] = useState(false);
  const [buyer, setBuyer] = useState<Buyer>(order.buyer);
  const { orderId, orderStatus, tickets, total } = order;
  const who = [buyer.name, buyer.email].filter(Boolean).map(isolated).join(' · ') || t`No name`;
  const facts = [
    formatDateTime(new Date(order.createdAt)),
    tickets && plural({ count: tickets.length }, { one: '# ticket', other: '# tickets' }),
    total !== undefined && money(total, currency),
    order.boxOffice && t`Box office`,
    order.resale && t`Resale`,
    orderStatus !== 'complete' && t`Not paid`,
  ];
  return (
    <li>
      <div className={css.line}>
        <div>
          <strong>{who}</strong>
          <p>{[isolated(order.show?.title ?? order.title), occasionText(order.show)].filter(Boolean).join(' · ')}</p>
          <p className={css.small}>{facts.filter(Boolean).join(' · ')}</p>
        </div>
        <Button aria-expanded={isOpen} aria-label={t`Details of order ${{ id: orderId }}`} onClick={() => setOpen(!isOpen)}>
          {t`Details`}
        </Button>
      </div>
      {isOpen && opened(order, setBuyer)}
    </li>
  );
}

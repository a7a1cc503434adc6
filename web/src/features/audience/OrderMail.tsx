// What was mailed about an order, and sending its tickets again.
import { t } from '@lingui/core/macro';
import { useQuery, useQueryClient, type UseQueryResult } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { CommandForm } from '@/components/CommandForm';
import { Disclosure } from '@/components/Disclosure';
import { ErrorNotice } from '@/components/Notice';
import css from '@/components/office.module.css';
import { type Options, send } from '@/lib/api';
import { formatDateTime } from '@/lib/format';
import { once } from '@/lib/intent';
import { keys } from '@/lib/keys';
import type { Sale, Schemas } from '@/lib/schema';
import { useShop } from '@/lib/shop';

type Mail = Schemas['Mail'];

const kindNames = (): Record<string, string> => ({
  confirmation: t`Tickets`,
  basket_confirmation: t`Tickets`,
  gift_card: t`Gift card`,
  sale: t`Sale`,
  refund: t`Refund`,
  show_cancelled: t`Show cancelled`,
  show_changed: t`Show changed`,
  seats_moved: t`Seats changed`,
  transfer_sent: t`Gift, to the giver`,
  transfer_received: t`Gift, to the recipient`,
  message: t`Message`,
  voided: t`Tickets voided`,
  ticket_voided: t`Tickets voided`,
  order_claimed: t`Added to an account`,
  tickets_redirected: t`Notice to the former address`,
  reservation: t`Reservation`,
  payment_reminder: t`Reminded to pay`,
  reservation_lapsed: t`Time ran out`,
  handover_lost: t`Tickets`,
  resale_lost: t`Resale undone`,
  resale_reverted: t`Resale undone`,
});

function stateOf({ outcome }: Mail): string {
  if (!outcome) return t`Waiting to be sent`;
  return outcome === 'sent' ? t`Sent` : outcome === 'obsolete' ? t`Not needed` : t`Not delivered`;
}

function useMail(orderId: string | undefined, by: Options): UseQueryResult<{ mail: Mail[]; sellerEmail?: string }> {
  return useQuery({
    queryKey: [...keys.order(orderId ?? ''), 'mail'],
    queryFn: async () => (await send<{ mail: Mail[]; sellerEmail?: string }>('GET', `/api/orders/${orderId}/mail`, by)).data,
    enabled: orderId !== undefined,
    refetchInterval: ({ state }) => state.data?.mail.some(({ outcome }) => !outcome) === true && 2_000,
    gcTime: 0,
  });
}

interface Props {
  sale: Sale;
  mayAct: boolean;
  operator?: { token: string; reason: string };
}

export function OrderMail({ sale, mayAct, operator }: Props): ReactNode {
  const client = useQueryClient();
  const { sendsMail } = useShop();
  const by = operator ? { bearer: operator.token, actsFor: null } : {};
  const { data, error } = useMail(sale.orderId, by);
  // One mail of the basket confirms all the orders that it paid.
  const ofBasket = useMail(sale.basketId, by);
  const mails = [...(data?.mail ?? []), ...(ofBasket.data?.mail ?? [])].sort((a, b) => b.queuedAt.localeCompare(a.queuedAt));
  async function sendAgain(): Promise<void> {
    await once(`mail:${sale.orderId}`, `/api/orders/${sale.orderId}/mail`, { reason: operator?.reason }, by);
    await client.invalidateQueries({ queryKey: keys.orders });
  }
  const hasAddress = Boolean(sale.contact?.email) || !(sale.guest ?? sale.boxOffice);
  const hasTickets = sale.items.some(({ status }) => status === 'valid');
  const maySend = mayAct && sendsMail && hasTickets && hasAddress;
  return (
    <>
      <ErrorNotice error={error ?? ofBasket.error} />
      {data && (!sale.basketId || ofBasket.data) && mails.length === 0 && <p className="soft">{t`No mail has been sent.`}</p>}
      <ul className={css.small} aria-label={t`Mail about this order`}>
        {mails.map((mail) => (
          <li key={mail.id}>{[formatDateTime(new Date(mail.queuedAt)), kindNames()[mail.kind] ?? mail.kind.replaceAll('_', ' '), stateOf(mail), mail.outcome !== 'sent' && mail.outcome !== 'obsolete' && mail.error].filter(Boolean).join(' · ')}</li>
        ))}
      </ul>
      {data?.sellerEmail && <a href={`mailto:${encodeURIComponent(data.sellerEmail).replace('%40', '@')}?subject=${sale.orderNumber}`}>{t`Write to the seller: ${{ email: data.sellerEmail }}`}</a>}
      <Disclosure items={[maySend && { label: t`Send the tickets again…`, form: () => <CommandForm label={t`Send them to the buyer`} fields={[]} run={sendAgain} done={t`The mail is on its way.`} /> }]} />
    </>
  );
}

// An order that is paid later: what is due, and what staff record for it.
import { t } from '@lingui/core/macro';
import { type ReactNode, useState } from 'react';
import { CommandForm } from '@/components/CommandForm';
import { Disclosure } from '@/components/Disclosure';
import { Select } from '@/components/Select';
import { announce } from '@/lib/announce';
import { command as request } from '@/lib/api';
import { formatDateTime, inFours, money } from '@/lib/format';
import { newKey, once } from '@/lib/intent';
import { type CounterPayment, paymentNames, type Schemas } from '@/lib/office';
import { readPrice, signOf, tidyPrice } from '@/lib/price';
import type { Sale } from '@/lib/schema';
import { useCurrency } from '@/lib/session';
import { endReservation } from './api';
import { RecordPayback } from './PayBack';
import { Facts } from './SaleFacts';
import css from './sales.module.css';
import { useSaleCommand } from './useSaleCommand';

interface Props {
  sale: Sale;
  terms: Schemas['PayLater'];
}

export function Reservation({ sale, terms, mayRecord }: Props & { mayRecord: boolean }): ReactNode {
  const currency = useCurrency();
  const command = useSaleCommand();
  const isOpen = sale.orderStatus === 'created';
  const path = `/api/orders/${sale.orderId}`;
  const received = terms.receipts
    .map(({ payment, amount }) => `${money(amount, currency)} (${paymentNames()[payment]})`)
    .join(', ');
  const move = (close: () => void): ReactNode => (
    <CommandForm
      label={t`Save the deadline`}
      fields={[
        {
          name: 'payBy',
          label: t`Pay by`,
          type: 'date',
          check: (text) => (text ? undefined : t`Choose a day.`),
        },
      ]}
      run={({ payBy }) =>
        command(() =>
          request('PUT', `${path}/pay-by`, { body: { payBy }, idempotencyKey: newKey() }),
        ).then(close)
      }
    />
  );
  const end = (): ReactNode => (
    <CommandForm
      label={t`End the reservation`}
      look="danger"
      fields={[]}
      run={() => command(() => endReservation(sale.orderId))}
    />
  );
  return (
    <>
      <Facts
        facts={[
          [t`Total`, isOpen && money(sale.season?.total ?? sale.total, currency)],
          [t`Pay by`, isOpen && formatDateTime(new Date(terms.payBy))],
          [t`Payment reference`, inFours(terms.reference)],
          [t`Received so far`, isOpen && received],
          [t`Still due`, isOpen && received !== '' && money(terms.due, currency)],
        ]}
      />
      {mayRecord && sale.total > 0 && (
        <Disclosure
          items={[
            !sale.needsBasket && {
              label: isOpen ? t`Record a payment…` : t`Record more money…`,
              form: (close) => <ReceiptForm sale={sale} terms={terms} onDone={close} />,
            },
            isOpen && { label: t`Change the deadline…`, form: move },
            isOpen &&
              received !== '' && {
                label: t`Pay back what has arrived…`,
                form: () => <RecordPayback sale={sale} />,
              },
            isOpen && { label: t`End the reservation…`, form: end },
          ]}
        />
      )}
    </>
  );
}

function ReceiptForm({ sale, terms, onDone }: Props & { onDone: () => void }): ReactNode {
  const currency = useCurrency();
  const command = useSaleCommand();
  const [payment, setPayment] = useState<CounterPayment>(
    terms.bank && (!terms.byStaff || sale.contact?.email || sale.invoices?.length)
      ? 'transfer'
      : 'cash',
  );
  const isOpen = sale.orderStatus === 'created';
  const { due } = terms;
  const amountOf = (text = ''): number =>
    text.trim() ? Number(readPrice(text, currency)) : isOpen ? due : 0;
  const run = async ({ amount = '' }: Record<string, string>): Promise<void> => {
    await command(() =>
      once<Sale>(`receipt:${sale.orderId}`, `/api/orders/${sale.orderId}/receipts`, {
        payment,
        amount: tidyPrice(amount, currency),
      }),
    );
    announce(t`The payment is recorded.`);
    onDone();
  };
  const consequenceOf = (amount: number): string => {
    const difference = Number((amount - due).toFixed(currency.decimals));
    if (!isOpen) return t`The order needs no more money, so you owe this amount to the buyer.`;
    if (difference < 0) return t`The order stays unpaid until the rest has arrived.`;
    return difference > 0
      ? t`The buyer gets the tickets, and you owe the buyer ${{ amount: money(difference, currency) }}.`
      : t`The buyer gets the tickets.`;
  };
  const hint = isOpen
    ? t`Empty: ${{ amount: money(due, currency) }}, which is what is due.`
    : undefined;
  return (
    <div className={css.narrow}>
      <Select
        label={t`Paid by`}
        value={payment}
        options={Object.entries(paymentNames()).filter(([kind]) => kind !== 'complimentary')}
        onChange={(kind) => setPayment(kind as CounterPayment)}
      />
      <CommandForm
        label={t`Record the payment`}
        fields={[
          {
            name: 'amount',
            label: t`Amount`,
            hint,
            affix: signOf(currency),
            inputMode: 'decimal',
            autoComplete: 'off',
            check: (text) => (amountOf(text) > 0 ? undefined : t`Enter an amount above zero.`),
          },
        ]}
        confirm={({ amount }) => ({
          question: t`Have you received ${{ amount: money(amountOf(amount), currency) }}?`,
          consequence: consequenceOf(amountOf(amount)),
          yes: t`Yes, it has arrived`,
          no: t`Not yet`,
        })}
        run={run}
      />
    </div>
  );
}

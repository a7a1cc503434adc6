// Finds any seller's order, and helps its buyer.
import { useMutation } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { Button } from '@/components/Button';
import { CommandForm } from '@/components/CommandForm';
import { Field } from '@/components/Field';
import { Form } from '@/components/Form';
import { Loading } from '@/components/Loading';
import { ErrorNotice, fieldErrors, Notice } from '@/components/Notice';
import css from '@/components/office.module.css';
import { Section } from '@/components/Page';
import { OrderMail } from '@/features/audience/OrderMail';
import { type Buyer, type Found, FoundOrders } from '@/features/audience/OrderSearch';
import { useOperatorSale } from '@/features/sales/api';
import { SaleCard } from '@/features/sales/SaleCard';
import { command, send } from '@/lib/api';

export function OrderSupport({ token }: { token: string }): ReactNode {
  const [form, setForm] = useState({ text: '', showId: '', reason: '' });
  const search = useMutation({
    mutationFn: async ({ text, showId, reason }: typeof form) => {
      const body = { text: text.trim(), showId: /[\da-f]{24}/.exec(showId)?.[0] ?? showId, reason };
      return (await send<Found[]>('POST', '/api/admin/orders/search', { body, bearer: token, actsFor: null })).data;
    },
  });
  const field = (name: keyof typeof form, label: string, hint: string): ReactNode => (
    <Field label={label} hint={hint} autoComplete="off" value={form[name]} errors={fieldErrors(search.error, name)} onChange={({ target }) => setForm({ ...form, [name]: target.value })} />
  );
  return (
    <Section title="Find an order">
      <div className={css.narrow}>
        <Form label="Search orders" error={search.error} onSubmit={() => search.mutate(form)}>
          {field('text', 'What the buyer knows', 'A name, an e-mail address, or what a ticket shows: its reference, ID, code or seat.')}
          {field('showId', 'Link to the performance', 'Only needed for a seat, and for the reference of a past or cancelled show.')}
          {field('reason', 'Why you search', 'It goes into the audit log, also for what you do with the order.')}
          <ErrorNotice error={search.error} fields={Object.keys(form)} />
          <Button type="submit" look="primary" busy={search.isPending}>
            Search orders
          </Button>
          {search.data?.length === 0 && <Notice>No order was found.</Notice>}
        </Form>
      </div>
      {search.data && <FoundOrders found={search.data}>{(order, onNewContact) => <OpenOrder order={order} token={token} reason={search.variables.reason} onNewContact={onNewContact} />}</FoundOrders>}
    </Section>
  );
}

const erasing = {
  question: 'Erase the buyer’s name and addresses?',
  consequence: 'The tickets and the link stay valid, and invoices are kept. A guest gets no more mail. This cannot be undone.',
  yes: 'Yes, erase',
  no: 'Do not erase',
};

function OpenOrder({ order, token, reason, onNewContact }: { order: Found; token: string; reason: string; onNewContact: (buyer: Buyer) => void }): ReactNode {
  const query = useOperatorSale(order.orderId, token);
  const sale = query.data;
  if (!sale) return <Loading query={query} />;
  async function erase(): Promise<void> {
    await command('DELETE', `/api/orders/${order.orderId}/contact`, { body: { reason }, bearer: token, actsFor: null });
    onNewContact({ name: '', email: '' });
    await query.refetch();
  }
  return (
    <SaleCard sale={sale} operatorToken={token}>
      <OrderMail sale={sale} mayAct operator={{ token, reason }} onNewAddress={(email) => onNewContact({ ...order.buyer, email })} />
      <div className={css.narrow}>{sale.contact && <CommandForm label="Erase the buyer’s details" look="danger" fields={[]} confirm={erasing} run={erase} />}</div>
    </SaleCard>
  );
}

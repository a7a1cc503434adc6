// The operator looks up any sale by its order ID, and can refund it.
import { type ReactNode, useState } from 'react';
import { Button } from '@/components/Button';
import { Field } from '@/components/Field';
import { Form } from '@/components/Form';
import { ErrorNotice } from '@/components/Notice';
import { useOperatorSale } from './api';
import { SaleCard } from './SaleCard';
import css from './sales.module.css';

export function OperatorPayments({ token }: { token: string }): ReactNode {
  const [text, setText] = useState('');
  const [submitted, setSubmitted] = useState<string | null>(null);
  const orderId = submitted?.match(/\b[\da-f]{24}\b/i)?.[0]; // also within a pasted address
  const isInvalid = submitted !== null && !orderId;
  return (
    <section className={css.stack} aria-label="Payments">
      <h2>Payments</h2>
      <div className={css.narrow}>
        <Form label="Find the sale" error={isInvalid} onSubmit={() => setSubmitted(text)}>
          <Field
            label="Order ID"
            hint="From the order’s address, or from the payment’s metadata in Stripe."
            errors={isInvalid ? ['An order ID has 24 hexadecimal digits.'] : []}
            autoComplete="off"
            value={text}
            onChange={(event) => setText(event.target.value)}
          />
          <Button type="submit">Find the sale</Button>
        </Form>
      </div>
      {orderId && <FoundSale key={orderId} orderId={orderId} token={token} />}
    </section>
  );
}

function FoundSale({ orderId, token }: { orderId: string; token: string }): ReactNode {
  const { data, failureReason } = useOperatorSale(orderId, token);
  return data ? <SaleCard sale={data} operatorToken={token} /> : <ErrorNotice error={failureReason} />;
}

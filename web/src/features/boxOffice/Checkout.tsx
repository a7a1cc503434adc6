// Takes the code, the kind of payment and the buyer's contact, and sells the chosen tickets.
import { plural, t } from '@lingui/core/macro';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useRef, useState } from 'react';
import { Button } from '@/components/Button';
import { Check } from '@/components/Check';
import { Field } from '@/components/Field';
import { Form } from '@/components/Form';
import { ErrorNotice, fieldErrors } from '@/components/Notice';
import css from '@/components/office.module.css';
import { QuestionFields } from '@/components/QuestionFields';
import { RadioGroup } from '@/components/RadioGroup';
import { answersBody, type AskedTicket, type Given } from '@/lib/answers';
import { money } from '@/lib/format';
import { once } from '@/lib/intent';
import { keys } from '@/lib/keys';
import { paymentNames, type Schemas } from '@/lib/office';
import { refusal } from '@/lib/refusals';
import type { Sale } from '@/lib/schema';
import { useCurrency } from '@/lib/session';
import { CodeForm } from './CodeForm';
import { type Contact, contact_fields, ContactFields, no_contact } from './ContactFields';
import { atCodeField, requireApplied, type TypedCode } from './useCode';

export interface Selection {
  items: NonNullable<Schemas['BoxOfficeSale']['items']>;
  tickets: AskedTicket[];
  extras: Schemas['BoxOfficeSale']['extras'];
  count: number;
  total: number;
}

type Payment = Schemas['BoxOfficeSale']['payment'];

interface Props {
  show: Schemas['Show'];
  selection: Selection;
  code: TypedCode;
  /** The first order in the customer's basket. Further ones start with its contact. */
  inBasket: Sale | undefined;
  onSold: (sale: Sale) => void;
  onAdded: (orderId: string) => void; // to the basket
}

export function Checkout({ show: { id: showId, questions, taxRate }, selection: { items, tickets, extras, count, total }, code, inBasket, onSold, onAdded }: Props): ReactNode {
  const client = useQueryClient();
  const details = useRef<HTMLDetailsElement>(null);
  const [payment, setPayment] = useState<Payment>('cash');
  const [terms, setTerms] = useState({ payBy: '', invoice: false });
  const [given, setGiven] = useState<Given>({});
  const isLater = payment === 'later';
  const [contact = { ...no_contact, ...inBasket?.contact }, setContact] = useState<Contact>();
  // A complimentary ticket needs no discount, and must not take one of a code's uses.
  const isGift = payment === 'complimentary';
  const mayAdd = !isGift && !isLater;
  const typed = isGift ? '' : code.text.trim();
  const sell = useMutation<Sale, unknown, Payment>({
    mutationFn: async (kind) => {
      if (typed) requireApplied(code);
      try {
        if (isLater && !contact.name.trim()) throw refusal('name', t`Enter a name, so that you can find the reservation.`);
        return await once<Sale>(`counter:${showId}`, '/api/box-office/sales', { showId, items, extras, payment: kind, ...(typed ? { code: typed } : {}), ...contact, ...(isLater ? terms : {}), ...answersBody(questions, tickets, given) });
      } catch (error) {
        if (details.current && contact_fields.some((name) => fieldErrors(error, name).length > 0)) details.current.open = true;
        throw atCodeField(error);
      }
    },
    // The basket gets the order even if another show has been chosen meanwhile.
    onSuccess: ({ orderId }, kind) => kind === 'basket' && onAdded(orderId),
    onSettled: () => {
      void client.invalidateQueries({ queryKey: [...keys.shows, showId] });
      void client.invalidateQueries({ queryKey: keys.orders });
    },
  });
  const price = money(isGift ? 0 : total, useCurrency());
  const { cash, terminal, complimentary } = paymentNames();
  const label = isLater ? t`Reserve ${plural(count, { one: '# ticket', other: '# tickets' })} for ${{ total: price }}` : isGift ? t`Issue ${plural(count, { one: '# complimentary ticket', other: '# complimentary tickets' })}` : t`Sell ${plural(count, { one: '# ticket', other: '# tickets' })} for ${price}`;
  const forgetRefusal = (): void => void (sell.isError && sell.reset());
  return (
    <div className={css.card}>
      <RadioGroup legend={t`Payment`} names={{ cash, terminal, complimentary, later: t`Pay later` }} value={payment} onChange={setPayment} />
      {!isGift && <CodeForm code={code} saleError={sell.error} onChange={forgetRefusal} />}
      {/* It has no submit button, so that Enter in a field sells nothing. */}
      <Form label={t`Sale`} error={sell.error} onSubmit={() => undefined}>
        {isLater && <Field type="date" label={t`Pay by`} hint={t`Empty: in two weeks, or at the start of the show if that is sooner.`} value={terms.payBy} errors={fieldErrors(sell.error, 'payBy')} onChange={({ target }) => setTerms({ ...terms, payBy: target.value })} />}
        {isLater && typeof taxRate === 'number' && <Check checked={terms.invoice} onChange={({ target }) => setTerms({ ...terms, invoice: target.checked })}>{t`Issue the invoice now`}</Check>}
        <details ref={details} className={css.details} open={isLater || Object.values(inBasket?.contact ?? {}).some(Boolean)}>
          <summary>{isLater ? t`Buyer’s name and address` : t`Buyer’s name and address (optional)`}</summary>
          <ContactFields contact={contact} error={sell.error} onChange={setContact} />
        </details>
        {questions && count > 0 && (
          <details className={css.details}>
            <summary>{t`Names and answers (optional)`}</summary>
            <div className={css.stack}>
              <QuestionFields questions={questions} tickets={tickets} given={given} error={null} onChange={setGiven} />
            </div>
          </details>
        )}
        <p role="status" className={css.total}>
          <span>{t`Total for ${plural(count, { one: '# ticket', other: '# tickets' })}`}</span> <strong>{price}</strong>
        </p>
        <ErrorNotice error={sell.error} fields={['code', 'payBy', ...contact_fields]} />
        <Button look={mayAdd && inBasket ? 'plain' : 'primary'} disabled={count === 0} busy={sell.isPending} onClick={() => sell.mutate(payment, { onSuccess: onSold })}>
          {count > 0 ? label : t`Choose tickets`}
        </Button>
        {mayAdd && (
          <Button look={inBasket ? 'primary' : 'plain'} disabled={count === 0} busy={sell.isPending} onClick={() => sell.mutate('basket')}>
            {t`Add to the basket`}
          </Button>
        )}
      </Form>
    </div>
  );
}

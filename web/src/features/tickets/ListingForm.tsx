// Title and price, with the ticket as it will look beside them.
import { plural, t } from '@lingui/core/macro';
import { type ReactNode } from 'react';
import { approvalAction } from '@/components/Approval';
import { Button } from '@/components/Button';
import { Field } from '@/components/Field';
import { Form } from '@/components/Form';
import { ErrorNotice, fieldErrors } from '@/components/Notice';
import { TicketPaper } from '@/components/TicketPaper';
import { money } from '@/lib/format';
import { useConfig, useCurrency } from '@/lib/session';
import type { Listing } from './listing';
import css from './listing.module.css';
import { inField, readPrice, signOf } from '@/lib/price';

const preview_id = '0'.repeat(24); // a ticket has its number once it is listed

interface Props {
  id?: string; // of the ticket that is changed
  value: Listing;
  onChange: (listing: Listing) => void;
  onSubmit: () => void;
  busy: boolean;
  error: unknown;
  submit: string;
  label: string;
  before?: ReactNode;
  beside?: ReactNode; // after the submit button
}

export function ListingForm({ id, value, onChange, onSubmit, busy, error, submit, label, before, beside }: Props) {
  const { priceMin, priceMax, priceStep, titleLengthMax } = useConfig();
  const currency = useCurrency();
  const shown = (amount: number) => money(amount, currency);
  const isAnyStep = priceStep * 10 ** currency.decimals <= 1;
  const read = readPrice(value.price, currency);
  const tidied = read === null ? value.price.trim() : inField(read);
  const [min, max, step, { decimals }] = [shown(priceMin), shown(priceMax), shown(priceStep), currency];
  const priceHint =
    !isAnyStep ? t`From ${min} to ${max}, in steps of ${step}.`
    : decimals > 0 ? t`From ${min} to ${max}, with up to ${plural(decimals, { one: '# decimal place', other: '# decimal places' })}.`
    : t`From ${min} to ${max}, in whole numbers.`;
  return (
    <div className={css.split}>
      <Form onSubmit={onSubmit} error={error} label={label}>
        {before}
        <ErrorNotice error={error} fields={['title', 'price']} actions={approvalAction(error)} />
        <Field
          label={t`What is it for?`}
          hint={t`Show, date and seat: what a buyer wants to know first.`}
          placeholder={t`Night bus to Saturn, 14 June, row C`}
          errors={fieldErrors(error, 'title')}
          name="title"
          dir="auto"
          autoComplete="off"
          maxLength={2 * titleLengthMax} // an emoji counts as two here, and as one for the server, which has the last word
          value={value.title}
          onChange={(event) => onChange({ ...value, title: event.target.value })}
        />
        <Field
          label={t`Price`}
          hint={priceHint}
          affix={signOf(currency)}
          errors={fieldErrors(error, 'price')}
          name="price"
          inputMode="decimal"
          autoComplete="off"
          value={value.price}
          onChange={(event) => onChange({ ...value, price: event.target.value })}
          onBlur={() => tidied !== value.price && onChange({ ...value, price: tidied })}
        />
        <div className={css.buttons}>
          <Button look="primary" type="submit" busy={busy}>
            {submit}
          </Button>
          {beside}
        </div>
      </Form>
      <aside className={css.preview}>
        <h2>{t`How it will look`}</h2>
        <TicketPaper
          id={id ?? preview_id}
          title={value.title.trim() || t`Your show here`}
          price={Number(read)}
        />
        {!id && <p className={css.note}>{t`Its picture is drawn from its serial number, which it gets when it is listed.`}</p>}
      </aside>
    </div>
  );
}

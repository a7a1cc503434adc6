// Tax and booking fee in the form of a show.
import { t } from '@lingui/core/macro';
import { Trans } from '@lingui/react/macro';
import type { ReactNode } from 'react';
import { Field } from '@/components/Field';
import { fieldErrors } from '@/components/Notice';
import { Select } from '@/components/Select';
import { inField, signOf } from '@/lib/price';
import { useCurrency } from '@/lib/session';
import type { Staged } from '../api';
import css from '../shows.module.css';

export interface PricingEdits {
  taxRate?: string;
  taxIncluded?: boolean;
  bookingFee?: string;
  feeIncluded?: boolean;
}

export const pricing_fields = ['taxRate', 'bookingFee'];

interface Props {
  show: Staged | undefined;
  edits: PricingEdits;
  error: unknown;
  onChange: (change: PricingEdits) => void;
}

export function PricingFields({ show, edits, error, onChange }: Props): ReactNode {
  const currency = useCurrency();
  const {
    taxRate = inField(String(show?.taxRate ?? '')),
    taxIncluded = show?.taxIncluded ?? true,
    bookingFee = show?.bookingFee ? inField(show.bookingFee.toFixed(currency.decimals)) : '',
    feeIncluded = show?.feeIncluded ?? false,
  } = edits;
  const choices: [string, string][] = [['included', t`Included in the price`], ['added', t`Added to the price`]];
  // Another tab, because leaving the page would discard the form.
  const rateHint = (
    <Trans>
      Empty: no tax and no invoices. A rate needs your <a href="/invoices" target="_blank" rel="noreferrer">invoice details (new tab)</a>.
    </Trans>
  );
  return (
    <div className={css.stack}>
      <h2>{t`Tax and booking fee`}</h2>
      <div className={css.fields}>
        <Field label={t`Tax rate`} hint={rateHint} affix="%" inputMode="decimal" value={taxRate} errors={fieldErrors(error, 'taxRate')} onChange={(event) => onChange({ taxRate: event.target.value })} />
        <Select label={t`The tax is`} hint={t`Added tax also applies to the fee.`} value={taxIncluded ? 'included' : 'added'} options={choices} onChange={(value) => onChange({ taxIncluded: value === 'included' })} />
        <Field label={t`Booking fee`} hint={t`Yours, for each ticket that is not free. Empty: no fee.`} affix={signOf(currency)} inputMode="decimal" value={bookingFee} errors={fieldErrors(error, 'bookingFee')} onChange={(event) => onChange({ bookingFee: event.target.value })} />
        <Select label={t`The fee is`} hint={t`Buyers always see prices with fee and tax.`} value={feeIncluded ? 'included' : 'added'} options={choices} onChange={(value) => onChange({ feeIncluded: value === 'included' })} />
      </div>
    </div>
  );
}

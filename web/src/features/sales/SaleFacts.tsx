// How a sale's price came about, its invoices, and who it is for. It lists only what the sale has.
import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { FileLink } from '@/components/FileLink';
import { countryName } from '@/lib/countries';
import { money } from '@/lib/format';
import { paymentNames } from '@/lib/office';
import { percentText } from '@/lib/percent';
import type { Sale } from '@/lib/schema';
import { useCurrency } from '@/lib/session';
import css from './sales.module.css';

type Fact = [name: string, value: string | false | 0 | undefined];

export const contactFacts = (contact: Sale['contact'] = {}): Fact[] => [
  [t`Name`, contact.name],
  [t`E-mail`, contact.email],
  [t`Postal address`, contact.address],
  [t`Country`, contact.country && countryName(contact.country)],
  [t`Tax number`, contact.taxId],
];

export function Facts({ facts }: { facts: Fact[] }): ReactNode {
  const known = facts.filter(([, value]) => value);
  if (known.length === 0) return null;
  return (
    <dl className={css.facts}>
      {known.map(([name, value]) => (
        <div key={name}>
          <dt>{name}</dt>
          <dd>
            <bdi>{value}</bdi>
          </dd>
        </div>
      ))}
    </dl>
  );
}

/** A link cannot carry the operator's token, so the operator gets the documents' numbers without `hasLinks`. */
export function SaleFacts({ sale, hasLinks }: { sale: Sale; hasLinks: boolean }): ReactNode {
  const currency = useCurrency();
  const { boxOffice, code, discount, bookingFee, taxRate, tax = 0, invoices = [], extras = [] } = sale;
  const kept = extras.filter(({ status }) => status === 'valid' || status === 'unpaid');
  const extraText = (name: string): string => {
    const same = kept.filter((each) => each.name === name);
    return `${same.length} × ${name} (${money(same.reduce((sum, { price }) => sum + price, 0), currency)})`;
  };
  const facts: Fact[] = [
    [t`Extras`, [...new Set(kept.map(({ name }) => name))].map(extraText).join(', ')],
    [t`Box office`, boxOffice && paymentNames()[boxOffice]],
    [t`Gift card code`, sale.giftCard?.code],
    [t`Promo code`, code],
    [t`Discount`, discount && money(discount, currency)],
    [t`Included booking fee`, bookingFee && money(bookingFee, currency)],
    [extras.some((each) => each.taxRate !== taxRate) ? t`Included tax` : t`Included tax (${{ rate: percentText(taxRate ?? 0) }})`, taxRate !== undefined && money(tax, currency)],
  ];
  return (
    <>
      <Facts facts={facts} />
      {(invoices.length > 0 || sale.invoicePending) && (
        <ul className={css.actions} aria-live="polite">
          {invoices.map(({ kind, number, url }) => {
            const name = kind === 'invoice' ? t`Invoice ${number}` : t`Credit note ${number}`;
            return <li key={url}>{hasLinks ? <FileLink href={url}>{name}</FileLink> : name}</li>;
          })}
          {sale.invoicePending && <li className="soft">{t`An invoice or credit note is being issued.`}</li>}
        </ul>
      )}
    </>
  );
}

// The saved prices of a show or a production, where buyers see something other than what the seller typed.
import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { Section } from '@/components/Page';
import { inOwnOrder } from '@/lib/categories';
import { money } from '@/lib/format';
import { useCurrency } from '@/lib/session';
import type { Staged } from '../api';
import { fullPriceOf, includedText } from '../prices';
import css from '../shows.module.css';

export function CategoryName({ name, hidden }: { name: string; hidden: boolean | undefined }): ReactNode {
  return (
    <>
      <bdi>{name}</bdi> {hidden && <span className={css.tag}>{t`Hidden`}</span>}
    </>
  );
}

export function PriceList({ show }: { show: Staged }): ReactNode {
  const currency = useCurrency();
  if (!show.categories.some((category) => category.hidden || fullPriceOf(category) !== category.price)) return null;
  const included = includedText(show, currency);
  return (
    <Section title={t`What buyers pay`} beside={included && <p className={css.small}>{included}</p>}>
      <table className={css.table}>
        <thead>
          <tr>
            <th scope="col">{t`Category`}</th>
            <th scope="col">{t`Price`}</th>
            <th scope="col">{t`Buyers pay`}</th>
          </tr>
        </thead>
        <tbody>
          {inOwnOrder(show.categories).map((category) => (
            <tr key={category.name}>
              <th scope="row">
                <CategoryName name={category.name} hidden={category.hidden} />
              </th>
              <td>{money(category.price, currency)}</td>
              <td>{money(fullPriceOf(category), currency)}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </Section>
  );
}

// Refunds of the sales that have no tickets of their own: baskets and gift cards.
import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { CommandForm, type Question } from '@/components/CommandForm';
import { Disclosure } from '@/components/Disclosure';
import { announce } from '@/lib/announce';
import { money } from '@/lib/format';
import { readPrice, signOf } from '@/lib/price';
import type { Sale } from '@/lib/schema';
import { useSeller } from '@/lib/seller';
import { useCurrency } from '@/lib/session';
import { refundBasket, refundSale } from './api';
import { isDisputed } from './refundable';
import { RefundSource } from './SaleActions';
import css from './sales.module.css';
import { useSaleCommand } from './useSaleCommand';

interface Props {
  sale: Sale;
  operatorToken?: string;
}

export function BasketRefund({ sale, operatorToken }: Props): ReactNode {
  const command = useSaleCommand();
  if (!useSeller().may('manage') && operatorToken === undefined) return null;
  if (
    !sale.basket?.parts.some(({ kind, amount, returned }) => kind === 'order' && returned < amount)
  )
    return null;
  const confirm = {
    question: t`Refund all that this basket bought?`,
    consequence: isDisputed(sale)
      ? t`Its tickets stop being valid, and get credit notes. The buyer is not paid again what the bank takes back. This cannot be undone.`
      : t`Its tickets stop being valid, and the money goes back the way it came. This cannot be undone.`,
    yes: t`Yes, refund all`,
    no: t`Do not refund`,
  };
  const run = async (): Promise<void> => {
    await command(() => refundBasket(sale, operatorToken));
    announce(t`The refund is recorded.`);
  };
  return (
    <div className={css.narrow}>
      <CommandForm
        label={t`Refund all that it bought`}
        look="danger"
        fields={[]}
        confirm={confirm}
        run={run}
      />
    </div>
  );
}

export function GiftCardRefund(props: Props): ReactNode {
  const { sale, operatorToken } = props;
  const command = useSaleCommand();
  const currency = useCurrency();
  const most = sale.giftCard?.balance ?? 0;
  if (most === 0 || isDisputed(sale)) return null;
  const amountOf = (text = ''): number => (text.trim() ? Number(readPrice(text, currency)) : most);
  const check = (text: string): string | undefined =>
    amountOf(text) > 0 && amountOf(text) <= most
      ? undefined
      : t`Enter an amount above zero and up to ${{ most: money(most, currency) }}.`;
  const ask = (amount: string): Question => ({
    question: t`Refund ${amount}?`,
    consequence: t`The card loses this amount. A refund cannot be undone.`,
    yes: t`Yes, refund ${amount}`,
    no: t`Do not refund`,
  });
  const run = async ({ amount }: Record<string, string>): Promise<void> => {
    await command(() => refundSale(sale, { amount: amountOf(amount) }, operatorToken));
    announce(t`The refund is recorded.`);
  };
  const form = (): ReactNode => (
    <>
      <RefundSource {...props} />
      <CommandForm
        label={t`Refund this amount`}
        look="danger"
        fields={[
          {
            name: 'amount',
            label: t`Amount`,
            hint: t`Empty: ${{ amount: money(most, currency) }}, which is all that is left.`,
            affix: signOf(currency),
            inputMode: 'decimal',
            autoComplete: 'off',
            check,
          },
        ]}
        confirm={({ amount }) => ask(money(amountOf(amount), currency))}
        run={run}
      />
    </>
  );
  return <Disclosure items={[{ label: t`Refund…`, form }]} />;
}

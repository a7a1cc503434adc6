// Takes tickets back for a gift card, or takes a whole season back.
import { plural, t } from '@lingui/core/macro';
import { type ReactNode, useState } from 'react';
import { Check } from '@/components/Check';
import { CommandForm } from '@/components/CommandForm';
import { ErrorNotice } from '@/components/Notice';
import { money } from '@/lib/format';
import { useReturnQuote } from '@/lib/returnQuote';
import type { Sale, Schemas } from '@/lib/schema';
import { useCurrency } from '@/lib/session';
import { returnTickets } from './api';
import { isValid } from './refundable';
import css from './sales.module.css';
import { useSaleCommand } from './useSaleCommand';
import { useTicketChoice } from './useTicketChoice';

interface Props {
  sale: Sale;
  onReturned: (result: Schemas['Return']) => void;
}

export function ReturnForGiftCard(props: Props): ReactNode {
  const { chosen, choice } = useTicketChoice(props.sale.items.filter(isValid));
  const ticketIds = chosen.map(({ ticketId }) => ticketId);
  return (
    <div className={css.stack}>
      {choice}
      {ticketIds.length > 0 && (
        <Return
          {...props}
          form={{ ticketIds, giftCard: true }}
          label={t`Issue the gift card`}
          question={t`Take these tickets back for a gift card?`}
        />
      )}
    </div>
  );
}

export function ReturnSeason({
  offersGiftCard,
  ...props
}: Props & { offersGiftCard: boolean }): ReactNode {
  const [giftCard, setGiftCard] = useState(false);
  return (
    <div className={css.stack}>
      {offersGiftCard && (
        <Check
          checked={giftCard}
          onChange={({ target }) => setGiftCard(target.checked)}
        >{t`Give a gift card instead of money`}</Check>
      )}
      <Return
        {...props}
        form={{ giftCard }}
        label={t`Take the season back`}
        question={t`Take back the remaining tickets of all dates, and any that replaced them?`}
      />
    </div>
  );
}

function Return({
  sale,
  form,
  label,
  question,
  onReturned,
}: Props & { form: Schemas['ReturnForm']; label: string; question: string }): ReactNode {
  const command = useSaleCommand();
  const [waiveFee, setWaiveFee] = useState(false);
  const currency = useCurrency();
  const { data: quote, error } = useReturnQuote(sale.orderId, { ...form, waiveFee });
  const confirm = {
    question,
    consequence: t`The tickets stop being valid, and their places go back on sale. This cannot be undone.`,
    yes: t`Yes, take them back`,
    no: t`Not yet`,
  };
  return (
    <>
      <Check
        checked={waiveFee}
        onChange={({ target }) => setWaiveFee(target.checked)}
      >{t`Waive any return fee`}</Check>
      {quote && (
        <p>
          {plural(
            { count: quote.tickets },
            { one: '# ticket goes back.', other: '# tickets go back.' },
          )}{' '}
          {t`The buyer gets ${{ amount: money(quote.amount, currency) }}.`}{' '}
          {quote.fee > 0 && t`The seller keeps a fee of ${{ fee: money(quote.fee, currency) }}.`}
        </p>
      )}
      {error ? (
        <ErrorNotice error={error} />
      ) : (
        <CommandForm
          label={label}
          look="danger"
          fields={[]}
          confirm={confirm}
          run={() =>
            command(async () => onReturned(await returnTickets(sale, { ...form, waiveFee })))
          }
        />
      )}
    </>
  );
}

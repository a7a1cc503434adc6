// The forms behind a ticket's buttons.
import { t } from '@lingui/core/macro';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { Button, ButtonLink } from '@/components/Button';
import { Field } from '@/components/Field';
import { Form } from '@/components/Form';
import { ErrorNotice, fieldErrors } from '@/components/Notice';
import { refundTickets, ReturnForm } from '@/components/ReturnForm';
import { announce } from '@/lib/announce';
import { isRefusal, send } from '@/lib/api';
import { type Currency, money } from '@/lib/format';
import { keys } from '@/lib/keys';
import { percentText } from '@/lib/percent';
import { tidyPrice } from '@/lib/price';
import type { Pass } from '@/lib/schema';
import { useCurrency } from '@/lib/session';
import css from './admission.module.css';
import { GiftForm } from './GiftForm';

const actionWords = () => ({
  resale: { submit: t`Offer for resale`, about: t`The buyer gets a new code, and yours stops working.` },
  code: { submit: t`Issue a new ticket code`, about: t`Do this if somebody has copied your code. Earlier PDFs and screenshots stop working.` },
  giveBack: { submit: t`Give the ticket back`, about: t`Your code stops working, and somebody else can have the place. This cannot be undone.` },
});

const doneMessages = () => ({
  resale: t`The ticket is offered for resale.`,
  code: t`The ticket has a new code.`,
  giveBack: t`The ticket was given back.`,
});

const paymentNotes = () => ({
  payout: t`You are paid through your payout account, less the shop’s fee. The money may be held until after the show.`,
  refund: t`The price is refunded to the card that you paid with.`,
});

function feeNote({ resaleFee, resaleCost }: Pass, currency: Currency): string {
  const fee = money(resaleFee ?? 0, currency);
  if (!resaleCost) return resaleFee ? t`The seller keeps a fee of ${fee}.` : '';
  const [percent, fixed] = [percentText(resaleCost.basisPoints / 100), money(resaleCost.fixed, currency)];
  return resaleFee ? t`The seller keeps ${percent} of the price plus ${fixed}, and at least ${fee}.` : t`The seller keeps ${percent} of the price plus ${fixed} for the cost of the card payment.`;
}

export type Action = 'gift' | 'resale' | 'code' | 'giveBack' | 'return';

interface Props {
  pass: Pass;
  label: string;
  close: () => void;
}

/** `all` are the tickets that could be given along with this one. */
export function ActionForm({ action, all, ...props }: Props & { action: Action; all: Pass[] }): ReactNode {
  if (action === 'return') return <TicketReturn {...props} />;
  return action === 'gift' ? <GiftForm pass={props.pass} all={all} /> : <ChangeForm {...props} action={action} />;
}

function TicketReturn({ pass: { id, orderId, showId, returnTerms }, close }: Props): ReactNode {
  const currency = useCurrency();
  const { refund = 0, fee = 0 } = returnTerms ?? {};
  const amount = money(refund, currency);
  return (
    <ReturnForm orderId={orderId} showId={showId} ticketIds={[id]} label={t`Return the ticket`} close={close}>
      {(isGiftCard) => (
        <>
          <p>
            {isGiftCard ? t`You get a gift card of ${amount}.` : t`${amount} goes back to the card that you paid with.`} {fee > 0 && t`The seller keeps a fee of ${{ fee: money(fee, currency) }}.`}
          </p>
          <p>{t`Your code stops working, and somebody else can have the place. This cannot be undone.`}</p>
        </>
      )}
    </ReturnForm>
  );
}

function ChangeForm({ pass, label, action, close }: Props & { action: Exclude<Action, 'gift' | 'return'> }): ReactNode {
  const client = useQueryClient();
  const currency = useCurrency();
  const [text, setText] = useState('');
  const words = actionWords()[action];
  const bodies = { resale: { price: tidyPrice(text, currency) }, code: {} };
  const { mutate, error, isPending } = useMutation({
    mutationFn: async () => {
      if (action === 'giveBack') await refundTickets(pass.orderId, [pass.id]);
      // Not retried: after a lost response, the reloaded ticket shows what happened.
      else await send('POST', `/api/tickets/${pass.id}/${action}`, { body: bodies[action] });
    },
    onSettled: () => void client.invalidateQueries({ queryKey: keys.orders }),
    onSuccess: () => {
      announce(doneMessages()[action]);
      close();
    },
  });
  const paidBy = pass.resalePaidBy ?? 'refund';
  const limit = pass.resaleLimit === undefined ? '' : t`At most ${{ price: money(pass.resaleLimit, currency) }}.`;
  const input = { value: text, onChange: (event: { target: HTMLInputElement }) => setText(event.target.value) };
  return (
    <Form label={label} error={error} onSubmit={() => mutate()}>
      <p>{words.about}</p>
      <ErrorNotice error={error} fields={['price']} actions={isRefusal(error, 'seller_not_ready', 400) && <ButtonLink to="/sales">{t`Set up payouts`}</ButtonLink>} />
      {action === 'resale' && <Field label={t`Resale price`} inputMode="decimal" hint={`${limit} ${paymentNotes()[paidBy]} ${feeNote(pass, currency)}`.trim()} errors={fieldErrors(error, 'price')} {...input} />}
      <div className={css.buttons}>
        <Button type="submit" look="primary" busy={isPending}>
          {words.submit}
        </Button>
        <Button onClick={close}>{t`Back`}</Button>
      </div>
    </Form>
  );
}

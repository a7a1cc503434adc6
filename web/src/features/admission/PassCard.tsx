// One ticket with its code, and what its holder can do with it.
import { t } from '@lingui/core/macro';
import { Trans } from '@lingui/react/macro';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { Button, ButtonLink } from '@/components/Button';
import { Field } from '@/components/Field';
import { Form } from '@/components/Form';
import { ErrorNotice, fieldErrors, Notice, outcomeProps } from '@/components/Notice';
import { announce } from '@/lib/announce';
import { isRefusal, send } from '@/lib/api';
import { formatDateTime, money, serial } from '@/lib/format';
import { once } from '@/lib/intent';
import { keys } from '@/lib/keys';
import { tidyPrice } from '@/lib/price';
import type { Pass } from '@/lib/schema';
import { seatText } from '@/lib/seat';
import { useCurrency } from '@/lib/session';
import { timeBeside, venueTime } from '@/lib/venueTime';
import css from './admission.module.css';
import { QrCode } from './QrCode';

const actionWords = () => ({
  transfer: { open: t`Give away`, submit: t`Transfer ticket`, about: t`The recipient needs an account. Your code stops working, and you cannot take the ticket back.` },
  resale: { open: t`Resell`, submit: t`Offer for resale`, about: t`The buyer gets a new code, and yours stops working.` },
  code: { open: t`Replace code`, submit: t`Issue a new code`, about: t`Do this if somebody has copied your code. Earlier PDFs and screenshots stop working.` },
  giveBack: { open: t`Give back`, submit: t`Give the ticket back`, about: t`Your code stops working, and somebody else can have the place. This cannot be undone.` },
});

const passStates = () => ({
  valid: t`Admits one person, once. Keep the code private.`,
  admitted: t`Checked in`,
  on_resale: t`Offered for resale. The code works until a buyer reserves it, so stop reselling before you go.`,
  unconfirmed: t`This ticket was given to you. Its code appears once you have confirmed your e-mail address: open the link that we mailed you.`,
  void: t`No longer valid`,
  transferred: t`Given to another account`,
  resold: t`Sold to another buyer`,
});

const doneMessages = () => ({
  transfer: t`The ticket was transferred.`,
  resale: t`The ticket is offered for resale.`,
  code: t`The ticket has a new code.`,
  giveBack: t`The ticket was given back.`,
});

const paymentNotes = () => ({
  payout: t`You are paid through your payout account, less the shop’s fee. The money may be held until after the show.`,
  refund: t`The price is refunded to the card that you paid with.`,
  giver: t`The price is refunded to the card that bought this ticket, which may not be yours.`,
});

type Action = keyof ReturnType<typeof actionWords>;

export function PassCard({ pass }: { pass: Pass }): ReactNode {
  const client = useQueryClient();
  const currency = useCurrency();
  const [action, setAction] = useState<Action | null>(null);
  const [wasChanged, setWasChanged] = useState(false);
  const endResale = useMutation({
    mutationFn: () => send('DELETE', `/api/tickets/${pass.id}/resale`),
    onSettled: () => client.invalidateQueries({ queryKey: keys.orders }),
  });
  const isOffered = pass.status === 'on_resale';
  const actions: Action[] = isOffered || pass.disputed || pass.resaleLimit === 0 ? ['transfer', 'code'] : ['transfer', 'resale', 'code'];
  if (pass.status === 'valid' && pass.price === 0) actions.push('giveBack');
  const isReserved = pass.beingResold ?? pass.withdrawalPending;
  const isHeld = isReserved ?? pass.beingRefunded;
  const { show, voidReason: reason } = pass;
  const doors = show?.doorsAt && t`Doors: ${{ time: timeBeside(show.doorsAt, show.startsAt) }}`;
  const when = show ? venueTime(show.startsAt, show.timeZone) : pass.when;
  const seat = seatText(pass);
  const facts = [doors, pass.venue, show?.address, seat && pass.category, t`No. ${{ serial: serial(pass.id) }}`].filter(Boolean);
  const close = (): void => {
    setAction(null);
    setWasChanged(true);
  };
  return (
    <li className={css.pass}>
      <div className={css.lead}>
        {when && <p>{when}</p>}
        <p className={css.name} dir="auto">
          {pass.title}
        </p>
        {(seat || pass.category) && <p dir="auto">{seat || pass.category}</p>}
      </div>
      {pass.code && <QrCode text={pass.code} label={t`QR code for ${{ title: pass.title }}`} />}
      <div className={css.stack}>
        <div>
          {facts.map((fact, index) => (
            <p key={index} className="soft">
              <bdi>{fact}</bdi>
            </p>
          ))}
          {pass.reference && <p>{t`Door reference: ${{ reference: pass.reference }}`}</p>}
        </div>
        <p {...(wasChanged ? outcomeProps : {})}>
          {isOffered && <strong>{money(pass.price, currency)} </strong>}
          {!isHeld && passStates()[pass.status]} {pass.admittedAt && formatDateTime(new Date(pass.admittedAt))}
        </p>
        {reason && (
          <p>
            <Trans>
              Voided without a refund: <bdi>{reason}</bdi>
            </Trans>
          </p>
        )}
        {pass.status === 'unconfirmed' && (
          <div className={css.buttons}>
            <ButtonLink to="/account">{t`Get a new confirmation link`}</ButtonLink>
          </div>
        )}
        {pass.beingRefunded && <Notice tone="wait">{t`A refund of this ticket is under way. Meanwhile the code does not admit, and the ticket cannot change hands.`}</Notice>}
        {pass.disputed && <Notice tone="wait">{t`Its payment is disputed, so it cannot be resold until the bank has decided.`}</Notice>}
        {isReserved && !pass.withdrawalPending && <Notice tone="wait">{t`A buyer has it on hold. Until the hold ends, the code does not admit. If they pay, the ticket is theirs.`}</Notice>}
        {pass.withdrawalPending && (
          <Notice tone="wait" outcome>
            {t`A buyer has it on hold. The resale stops when the hold ends, unless they pay first. Until then the code does not admit. The seller can end the hold sooner.`}
          </Notice>
        )}
        {pass.code && <a href={`/api/tickets/${pass.id}/ticket.pdf`}>{t`Download PDF`}</a>}
        <ErrorNotice error={endResale.error} />
        {(isOffered || pass.status === 'valid') && !pass.withdrawalPending && (
          <div className={css.buttons}>
            {isOffered && (
              <Button busy={endResale.isPending} onClick={() => endResale.mutate()}>
                {t`Stop reselling`}
              </Button>
            )}
            {!isHeld && actions.map((each) => (
              <Button key={each} aria-expanded={action === each} onClick={() => setAction(action === each ? null : each)}>
                {actionWords()[each].open}
              </Button>
            ))}
          </div>
        )}
        {action && pass.code && !isHeld && <ActionForm key={action} pass={pass} action={action} close={close} />}
      </div>
    </li>
  );
}

function ActionForm({ pass, action, close }: { pass: Pass; action: Action; close: () => void }): ReactNode {
  const client = useQueryClient();
  const currency = useCurrency();
  const [text, setText] = useState('');
  const words = actionWords()[action];
  const bodies = { transfer: { email: text.trim() }, resale: { price: tidyPrice(text, currency) }, code: {} };
  const { mutate, error, isPending } = useMutation({
    mutationFn: async () => {
      if (action === 'giveBack') await once(`give-back:${pass.orderId}:${pass.id}`, `/api/orders/${pass.orderId}/refunds`, { ticketIds: [pass.id] });
      // Not retried: after a lost response, the reloaded ticket shows what happened.
      else await send('POST', `/api/tickets/${pass.id}/${action}`, { body: bodies[action] });
    },
    onSettled: () => void client.invalidateQueries({ queryKey: keys.orders }),
    onSuccess: () => {
      announce(doneMessages()[action]);
      close();
    },
  });
  const paidBy = pass.resalePaidBy === 'payout' ? 'payout' : pass.received ? 'giver' : 'refund';
  const limit = pass.resaleLimit === undefined ? '' : t`At most ${{ price: money(pass.resaleLimit, currency) }}.`;
  const input = { value: text, onChange: (event: { target: HTMLInputElement }) => setText(event.target.value) };
  return (
    <Form label={words.open} error={error} onSubmit={() => mutate()}>
      <p>{words.about}</p>
      <ErrorNotice error={error} fields={['email', 'price']} actions={isRefusal(error, 'seller_not_ready', 400) && <ButtonLink to="/sales">{t`Set up payouts`}</ButtonLink>} />
      {action === 'transfer' && <Field label={t`Recipient’s e-mail`} inputMode="email" autoCapitalize="none" errors={fieldErrors(error, 'email')} {...input} />}
      {action === 'resale' && <Field label={t`Resale price`} inputMode="decimal" hint={`${limit} ${paymentNotes()[paidBy]}`} errors={fieldErrors(error, 'price')} {...input} />}
      <div className={css.buttons}>
        <Button type="submit" look="primary" busy={isPending}>
          {words.submit}
        </Button>
        <Button onClick={close}>{t`Back`}</Button>
      </div>
    </Form>
  );
}

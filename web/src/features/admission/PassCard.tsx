// One ticket with its code, and what its holder can do with it.
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { Button, ButtonLink } from '@/components/Button';
import { Field } from '@/components/Field';
import { Form } from '@/components/Form';
import { ErrorNotice, fieldErrors, Notice, outcomeProps } from '@/components/Notice';
import { passTexts } from '@/lib/admissionTexts';
import { announce } from '@/lib/announce';
import { isRefusal, send } from '@/lib/api';
import { formatDateTime, money, serial } from '@/lib/format';
import { once } from '@/lib/intent';
import { keys } from '@/lib/keys';
import { tidyPrice } from '@/lib/price';
import type { Pass } from '@/lib/schema';
import { useCurrency } from '@/lib/session';
import { timeBeside } from '@/lib/venueTime';
import css from './admission.module.css';
import { QrCode } from './QrCode';
import { seatText } from './saved';

type Action = keyof typeof passTexts.actions;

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
  const { show } = pass;
  const doors = show?.doorsAt && passTexts.doors(timeBeside(show.doorsAt, show.startsAt));
  const facts = [pass.when, doors, pass.venue, show?.address, pass.category, seatText(pass), passTexts.number(serial(pass.id))].filter(Boolean);
  const close = (): void => {
    setAction(null);
    setWasChanged(true);
  };
  return (
    <li className={css.pass}>
      {pass.code && <QrCode text={pass.code} label={passTexts.qr(pass.title)} />}
      <div className={css.stack}>
        <div>
          <p className={css.name} dir="auto">
            {pass.title}
          </p>
          {facts.map((fact, index) => (
            <p key={index} className="soft">
              <bdi>{fact}</bdi>
            </p>
          ))}
          {pass.reference && <p>{passTexts.reference(pass.reference)}</p>}
        </div>
        <p {...(wasChanged ? outcomeProps : {})}>
          {isOffered && <strong>{money(pass.price, currency)} </strong>}
          {!isHeld && passTexts.status[pass.status]} {pass.admittedAt && formatDateTime(new Date(pass.admittedAt))}
        </p>
        {pass.voidReason && (
          <p>
            {passTexts.voided}
            <bdi>{pass.voidReason}</bdi>
          </p>
        )}
        {pass.status === 'unconfirmed' && (
          <div className={css.buttons}>
            <ButtonLink to="/account">{passTexts.confirm}</ButtonLink>
          </div>
        )}
        {pass.beingRefunded && <Notice tone="wait">{passTexts.beingRefunded}</Notice>}
        {pass.disputed && <Notice tone="wait">{passTexts.disputed}</Notice>}
        {isReserved && !pass.withdrawalPending && <Notice tone="wait">{passTexts.beingResold}</Notice>}
        {pass.withdrawalPending && (
          <Notice tone="wait" outcome>
            {passTexts.withdrawalPending}
          </Notice>
        )}
        {pass.code && <a href={`/api/tickets/${pass.id}/ticket.pdf`}>{passTexts.pdf}</a>}
        <ErrorNotice error={endResale.error} />
        {(isOffered || pass.status === 'valid') && !pass.withdrawalPending && (
          <div className={css.buttons}>
            {isOffered && (
              <Button busy={endResale.isPending} onClick={() => endResale.mutate()}>
                {passTexts.endResale}
              </Button>
            )}
            {!isHeld && actions.map((each) => (
              <Button key={each} aria-expanded={action === each} onClick={() => setAction(action === each ? null : each)}>
                {passTexts.actions[each].open}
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
  const words = passTexts.actions[action];
  const bodies = { transfer: { email: text.trim() }, resale: { price: tidyPrice(text, currency) }, code: {} };
  const { mutate, error, isPending } = useMutation({
    mutationFn: async () => {
      if (action === 'giveBack') await once(`give-back:${pass.orderId}:${pass.id}`, `/api/orders/${pass.orderId}/refunds`, { ticketIds: [pass.id] });
      // Not retried: after a lost response, the reloaded ticket shows what happened.
      else await send('POST', `/api/tickets/${pass.id}/${action}`, { body: bodies[action] });
    },
    onSettled: () => void client.invalidateQueries({ queryKey: keys.orders }),
    onSuccess: () => {
      announce(passTexts.done[action]);
      close();
    },
  });
  const paidBy = pass.resalePaidBy === 'payout' ? 'payout' : pass.received ? 'giver' : 'refund';
  const limit = pass.resaleLimit === undefined ? '' : passTexts.limit(money(pass.resaleLimit, currency));
  const input = { value: text, onChange: (event: { target: HTMLInputElement }) => setText(event.target.value) };
  return (
    <Form label={words.open} error={error} onSubmit={() => mutate()}>
      <p>{words.about}</p>
      <ErrorNotice error={error} fields={['email', 'price']} actions={isRefusal(error, 'seller_not_ready', 400) && <ButtonLink to="/sales">{passTexts.setUpPayouts}</ButtonLink>} />
      {action === 'transfer' && <Field label={passTexts.recipient} inputMode="email" autoCapitalize="none" errors={fieldErrors(error, 'email')} {...input} />}
      {action === 'resale' && <Field label={passTexts.price} inputMode="decimal" hint={`${limit} ${passTexts.paidBy[paidBy]}`} errors={fieldErrors(error, 'price')} {...input} />}
      <div className={css.buttons}>
        <Button type="submit" look="primary" busy={isPending}>
          {words.submit}
        </Button>
        <Button onClick={close}>{passTexts.back}</Button>
      </div>
    </Form>
  );
}

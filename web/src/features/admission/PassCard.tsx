// One ticket with its code, and what its holder can do with it.
import { t } from '@lingui/core/macro';
import { Trans } from '@lingui/react/macro';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { lazy, type ReactNode, Suspense, useState } from 'react';
import { Button, ButtonLink } from '@/components/Button';
import { ErrorNotice, Notice, outcomeProps } from '@/components/Notice';
import { OwnFile } from '@/components/OwnFile';
import { send } from '@/lib/api';
import { formatDateTime, money, ticketNumber } from '@/lib/format';
import { guestToken } from '@/lib/guest';
import { keys } from '@/lib/keys';
import { patiently } from '@/lib/patiently';
import type { Pass } from '@/lib/schema';
import { seatText } from '@/lib/seat';
import { useCurrency } from '@/lib/session';
import { instantAtVenue, timeBeside, venueTime } from '@/lib/venueTime';
import type { Action } from './ActionForm';
import css from './admission.module.css';
import { QrCode } from '@/components/QrCode';

const ActionForm = lazy(async () => ({ default: (await patiently(() => import('./ActionForm'))).ActionForm }));

const actionLabels = () => ({ gift: t`Give away`, resale: t`Resell`, code: t`Replace ticket code`, giveBack: t`Give back`, return: t`Return for a refund` });

const passStates = () => ({
  valid: t`Admits one person, once. Keep the code private.`,
  admitted: t`Checked in`,
  on_resale: t`Offered for resale. The code works until a buyer reserves it, so stop reselling before you go.`,
  unconfirmed: t`This ticket was given to you. Its code appears once you have confirmed your e-mail address: open the link that we mailed you.`,
  void: t`No longer valid`,
  transferred: t`Given to another account`,
  resold: t`Sold to another buyer`,
});

export function PassCard({ pass, all, name }: { pass: Pass; all: Pass[]; name?: string }): ReactNode {
  const client = useQueryClient();
  const currency = useCurrency();
  const [action, setAction] = useState<Action | null>(null);
  const [wasChanged, setWasChanged] = useState(false);
  const withdraw = useMutation({
    mutationFn: (offer: 'resale' | 'gift') => send('DELETE', `/api/tickets/${pass.id}/${offer}`),
    onSuccess: () => setAction(null),
    onSettled: () => client.invalidateQueries({ queryKey: keys.orders }),
  });
  const isOffered = pass.status === 'on_resale';
  const actions: Action[] = isOffered || pass.disputed || pass.resaleLimit === 0 || (pass.received && pass.resalePaidBy === 'refund') || guestToken() ? ['gift', 'code'] : ['gift', 'resale', 'code'];
  if (pass.status === 'valid' && pass.price === 0) actions.push('giveBack');
  if (pass.returnTerms && !pass.disputed) actions.push('return');
  const isReserved = pass.beingResold ?? pass.withdrawalPending;
  const isHeld = isReserved ?? pass.beingRefunded;
  const { show, voidReason: reason } = pass;
  const doors = show?.doorsAt && t`Doors: ${{ time: timeBeside(show.doorsAt, show.startsAt) }}`;
  const when = show ? venueTime(show.startsAt, show.timeZone) : pass.when;
  const seat = seatText(pass);
  const at = (utc: string): string => instantAtVenue(utc, show?.timeZone ?? 'UTC');
  const entry = pass.entry && !pass.entry.daily && t`The ticket admits from ${{ from: at(pass.entry.from) }} until ${{ until: at(pass.entry.until) }}`;
  const isDaily = pass.entry?.daily && pass.code !== undefined && !isOffered;
  const facts = [doors, entry, pass.venue, show?.address, seat && pass.category, !pass.reference && ticketNumber(pass.id)].filter(Boolean);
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
        {name && pass.code && <p dir="auto">{name}</p>}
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
          {!isHeld && (isDaily ? t`Admits one person, once a day. Keep the code private.` : passStates()[pass.status])} {isDaily && pass.admittedAt && t`Last checked in:`} {pass.admittedAt && formatDateTime(new Date(pass.admittedAt))}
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
        {pass.test && <Notice>{t`This is a test. It is not valid once the shop takes real money.`}</Notice>}
        {pass.beingRefunded && <Notice tone="wait">{t`A refund of this ticket is under way. Meanwhile the code does not admit, and the ticket cannot change hands.`}</Notice>}
        {pass.disputed && <Notice tone="wait">{t`Its payment is disputed, so it cannot be resold until the bank has decided.`}</Notice>}
        {isReserved && !pass.withdrawalPending && <Notice tone="wait">{t`A buyer has reserved it. Until the reservation ends, the code does not admit. If they pay, the ticket is theirs.`}</Notice>}
        {pass.withdrawalPending && (
          <Notice tone="wait" outcome>
            {t`A buyer has reserved it. The resale stops when the reservation ends, unless they pay first. Until then the code does not admit. The seller can end the reservation sooner.`}
          </Notice>
        )}
        {pass.offeredAsGift && (
          <Notice tone="wait" actions={<Button busy={withdraw.isPending} onClick={() => withdraw.mutate('gift')}>{t`Withdraw the gift`}</Button>}>
            {t`Offered as a gift. Your code works until it is accepted.`}
          </Notice>
        )}
        {pass.code && <OwnFile href={`/api/tickets/${pass.id}/ticket.pdf`}>{t`Download PDF`}</OwnFile>}
        <ErrorNotice error={withdraw.error} />
        {(isOffered || pass.status === 'valid') && !pass.withdrawalPending && (
          <div className={css.buttons}>
            {isOffered && (
              <Button busy={withdraw.isPending} onClick={() => withdraw.mutate('resale')}>
                {t`Stop reselling`}
              </Button>
            )}
            {!isHeld && actions.map((each) => (
              <Button key={each} aria-expanded={action === each} onClick={() => setAction(action === each ? null : each)}>
                {actionLabels()[each]}
              </Button>
            ))}
          </div>
        )}
        <Suspense fallback={null}>{action && pass.code && !isHeld && <ActionForm key={action} pass={pass} all={all} action={action} label={actionLabels()[action]} close={close} />}</Suspense>
      </div>
    </li>
  );
}

// Leads the owner of an empty venue's shop to its first order.
import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { Badge } from '@/components/Badge';
import { ButtonLink } from '@/components/Button';
import { Panel, Section } from '@/components/Page';
import { keys } from '@/lib/keys';
import { useOwn } from '@/lib/office';
import type { SellerDate } from './dates';
import css from './overview.module.css';

/** Undefined until that is known. */
export function useHasSold(isAsked: boolean): boolean | undefined {
  const { data } = useOwn<unknown[]>(
    keys.orders,
    isAsked ? '/api/seller/orders?limit=1' : undefined,
  );
  return data && data.length > 0;
}

export function FirstSteps({ dates }: { dates: SellerDate[] }): ReactNode {
  const published = dates.find(({ status }) => status !== 'draft' && status !== 'cancelled');
  const draft = dates.find(({ status }) => status === 'draft');
  const manage = draft?.productionId
    ? `/productions/${draft.productionId}/manage`
    : `/shows/${draft?.show.id ?? ''}/manage`;
  const steps = [
    { text: t`Name your venue.`, isDone: true },
    {
      text: t`Create your first show.`,
      isDone: Boolean(published ?? draft),
      action: (
        <>
          <ButtonLink look="primary" to="/shows/new">{t`Create a show`}</ButtonLink>
          <ButtonLink to="/productions/new">{t`Create a production`}</ButtonLink>
        </>
      ),
    },
    {
      text: t`Add the hall’s seats or standing places with their prices, and publish the show.`,
      isDone: Boolean(published),
      action: <ButtonLink look="primary" to={manage}>{t`Go to the show`}</ButtonLink>,
    },
    {
      text: t`Buy a ticket with your own card, and check that its mail arrives. You can refund it under Orders.`,
      isDone: false,
      action: (
        <ButtonLink
          look="primary"
          to={`/shows/${published?.show.id ?? ''}`}
        >{t`Make a trial purchase`}</ButtonLink>
      ),
    },
  ];
  const next = steps.find(({ isDone }) => !isDone);
  return (
    <Section title={t`Set up your shop`}>
      <Panel>
        <ol className={css.steps}>
          {steps.map((step) => (
            <li key={step.text} aria-current={step === next ? 'step' : undefined}>
              {step.text} {step.isDone && <Badge tone="good">{t`Done`}</Badge>}
              {step === next && <div>{step.action}</div>}
            </li>
          ))}
        </ol>
      </Panel>
    </Section>
  );
}

// The seller's codes, each with its terms, its uses and its link for buyers.
import { plural, t } from '@lingui/core/macro';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { Button } from '@/components/Button';
import { CopyField } from '@/components/CopyField';
import { Loading, NextPage } from '@/components/Loading';
import { ErrorNotice, Notice } from '@/components/Notice';
import css from '@/components/office.module.css';
import { Section } from '@/components/Page';
import { showName } from '@/components/ShowSelect';
import { announce } from '@/lib/announce';
import { type Currency, formatCount, isolated, money } from '@/lib/format';
import { rowsIn } from '@/lib/office';
import { percentText } from '@/lib/percent';
import { useSellerZone } from '@/lib/sellerZone';
import { useCurrency } from '@/lib/session';
import { instantAtVenue } from '@/lib/venueTime';
import { ownZone } from '@/lib/zones';
import { type Code, codes_key, editCode, pageOf, useCodes, useScope } from './api';
import { CodeForm } from './CodeForm';

export function NewCode(): ReactNode {
  const [isOpen, setOpen] = useState(false);
  const zone = useSellerZone() ?? ownZone();
  const [made, setMade] = useState<Code>();
  const show = (open: boolean, code?: Code): void => {
    setOpen(open);
    setMade(code);
  };
  return (
    <div className={css.stack}>
      <div>
        <Button look={isOpen ? 'plain' : 'primary'} aria-expanded={isOpen} onClick={() => show(!isOpen)}>{t`New promo code…`}</Button>
      </div>
      {isOpen && <CodeForm zone={zone} onSaved={(code) => show(false, code)} onCancel={() => show(false)} />}
      {made && <Notice tone="good" outcome>{t`The code ${{ code: isolated(made.code) }} is ready.`}</Notice>}
    </div>
  );
}

export function CodeList(): ReactNode {
  const list = useCodes();
  const codes = rowsIn(list);
  const zone = useSellerZone() ?? ownZone();
  return (
    <Section title={t`Your promo codes`}>
      {!list.data && <Loading query={list} />}
      {list.data && codes.length === 0 && <p className="soft">{t`You have no promo codes yet.`}</p>}
      {codes.map((code) => (
        <CodeCard key={code.id} code={code} zone={zone} />
      ))}
      <NextPage list={list} />
    </Section>
  );
}

function termsOf({ percentOff, amountOff, categories, presale, validFrom, validUntil, maxTickets }: Code, currency: Currency, zone: string): string {
  const terms = [
    percentOff && t`${{ percent: percentText(percentOff) }} off`,
    amountOff && t`${{ amount: money(amountOff, currency) }} off each ticket`,
    presale && t`Presale`,
    categories.length > 0 ? categories.map(isolated).join(', ') : t`All public categories`,
    maxTickets && t`At most ${plural({ count: maxTickets }, { one: '# ticket', other: '# tickets' })} per order`,
    validFrom && t`Valid from ${{ time: instantAtVenue(validFrom, zone) }}`,
    validUntil && t`Valid until ${{ time: instantAtVenue(validUntil, zone) }}`,
  ];
  return terms.filter(Boolean).join(' · ');
}

function usesOf({ maxUses, used = 0, reserved = 0 }: Code): string {
  if (maxUses === null) return t`No limit on uses`;
  const uses = t`Used: ${{ used: formatCount(used) }} of ${{ most: formatCount(maxUses) }}`;
  return reserved > 0 ? `${uses} · ${t`Reserved by orders: ${{ count: formatCount(reserved) }}`}` : uses;
}

function CodeCard({ code, zone }: { code: Code; zone: string }): ReactNode {
  const client = useQueryClient();
  const currency = useCurrency();
  const page = pageOf(code);
  const { data: scope } = useScope(page);
  const [step, setStep] = useState<'shown' | 'editing' | 'saved'>('shown');
  const turn = useMutation({
    mutationFn: (active: boolean) => editCode(code, { active }),
    onSuccess: async ({ active }) => {
      await client.invalidateQueries({ queryKey: codes_key });
      announce(active ? t`The code is switched on.` : t`The code is switched off.`);
    },
  });
  const scopeName = scope && ('startsAt' in scope ? showName(scope) : t`All dates of ${{ title: isolated(scope.title) }}`);
  return (
    <article className={css.card} aria-label={t`Code ${{ code: code.code }}`}>
      <header>
        <div className={css.row}>
          <h3 dir="auto">{code.code}</h3>
          {!code.active && <p className={css.lost}>{t`Switched off`}</p>}
        </div>
        <p>{page ? scopeName : t`All shows`}</p>
        <p>{termsOf(code, currency, zone)}</p>
        <p className={css.small}>{usesOf(code)}</p>
      </header>
      {code.active && page && <CopyField label={t`Link for buyers`} hint={t`It opens the page with the code applied.`} value={`${window.location.origin}${page}#code=${encodeURIComponent(code.code)}`} />}
      {code.active && !page && <p className={css.small}>{t`Buyers enter this code on the page of any of your shows.`}</p>}
      <div className={css.row}>
        <Button aria-expanded={step === 'editing'} onClick={() => setStep(step === 'editing' ? 'shown' : 'editing')}>{t`Edit…`}</Button>
        <Button busy={turn.isPending} onClick={() => turn.mutate(!code.active)}>
          {code.active ? t`Switch off` : t`Switch on`}
        </Button>
      </div>
      <ErrorNotice error={turn.error} />
      {step === 'editing' && <CodeForm code={code} zone={zone} onSaved={() => setStep('saved')} onCancel={() => setStep('shown')} />}
      {step === 'saved' && <Notice tone="good" outcome>{t`The code is saved. Orders that have used it keep their prices.`}</Notice>}
    </article>
  );
}

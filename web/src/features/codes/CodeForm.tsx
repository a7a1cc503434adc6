// Creates or edits a code.
import { t } from '@lingui/core/macro';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useRef, useState } from 'react';
import { binder } from '@/components/bind';
import { Button } from '@/components/Button';
import { Check } from '@/components/Check';
import { Field } from '@/components/Field';
import { Form } from '@/components/Form';
import { ErrorNotice } from '@/components/Notice';
import css from '@/components/office.module.css';
import { Select } from '@/components/Select';
import { ZoneField } from '@/components/ZoneField';
import { signOf } from '@/lib/price';
import { atField, refusal } from '@/lib/refusals';
import { useSeller } from '@/lib/seller';
import { useCurrency } from '@/lib/session';
import { isZone } from '@/lib/zones';
import { type Code, codes_key, createCode, editCode } from './api';
import { bodyOf, changesOf, type Draft, draftOf } from './draft';
import { ReachFields } from './ReachFields';

const always_shown = ['showId', 'productionId', 'categories', 'validFrom', 'validUntil', 'timeZone', 'maxUses', 'maxTickets'];
const discount_fields = { percent: 'percentOff', amount: 'amountOff', none: undefined } as const;

/** Throws for the faults that the server would read as “no limit” or “no discount”. */
function check({ texts, reach, discount }: Draft, form: HTMLElement | null): void {
  if (reach.kind !== 'all' && !reach.id) throw refusal('showId', t`Choose what the code is for.`);
  const field = discount_fields[discount];
  if (field && !texts[field].trim()) throw refusal(field, t`Enter the discount, or choose “No discount”.`);
  // The browser reports a half-typed time as empty.
  const unfinished = [...(form?.querySelectorAll('input') ?? [])].find(({ validity }) => validity.badInput);
  if (unfinished) throw refusal(unfinished.name, t`Enter both a date and a time, or neither.`);
  if (!isZone(texts.timeZone.trim())) throw refusal('timeZone', t`Enter a time zone such as Europe/Berlin.`);
}

export function CodeForm({ code, zone, onSaved, onCancel }: { code?: Code; zone: string; onSaved: (saved: Code) => void; onCancel: () => void }): ReactNode {
  const client = useQueryClient();
  const currency = useCurrency();
  const { organisation } = useSeller();
  const frame = useRef<HTMLDivElement>(null);
  const [initial] = useState(() => draftOf(code, currency, zone));
  const [draft, setDraft] = useState(initial);
  const { mutate, error, isPending } = useMutation<Code, unknown>({
    mutationFn: async () => {
      check(draft, frame.current);
      const body = bodyOf(draft, currency);
      try {
        return await (code ? editCode(code, changesOf(bodyOf(initial, currency), body)) : createCode(body, organisation));
      } catch (refused) {
        throw atField(refused, 'code', ['code_exists']);
      }
    },
    onSuccess: () => client.invalidateQueries({ queryKey: codes_key }),
  });
  const bind = binder(draft.texts, (texts) => setDraft({ ...draft, texts }), error);
  const discounts = { percent: t`Percentage`, amount: t`Fixed amount`, none: t`No discount` };
  const isUncounted = code?.maxUses === null;
  return (
    <div ref={frame} className={css.narrow}>
      <Form label={code ? t`Edit the code` : t`New promo code`} error={error} onSubmit={() => mutate(undefined, { onSuccess: onSaved })}>
        {!code && <Field label={t`Promo code`} hint={t`At least four characters. Leave it empty to get one that is hard to guess.`} dir="auto" {...bind('code')} />}
        <ReachFields reach={draft.reach} error={error} onChange={(reach) => setDraft({ ...draft, reach })} />
        <div className={css.fields}>
          <Select label={t`Discount`} value={draft.discount} options={Object.entries(discounts)} onChange={(value) => setDraft({ ...draft, discount: value as Draft['discount'] })} />
          {draft.discount === 'percent' && <Field label={t`Percent off`} inputMode="numeric" affix="%" {...bind('percentOff')} />}
          {draft.discount === 'amount' && <Field label={t`Amount off each ticket`} inputMode="decimal" affix={signOf(currency)} {...bind('amountOff')} />}
        </div>
        <Check checked={draft.presale} onChange={({ target }) => setDraft({ ...draft, presale: target.checked })}>{t`Presale: buyers can order before the sale opens`}</Check>
        <div className={css.fields}>
          <Field type="datetime-local" label={t`Valid from`} hint={t`Optional.`} {...bind('validFrom')} />
          <Field type="datetime-local" label={t`Valid until`} hint={t`Optional.`} {...bind('validUntil')} />
          <ZoneField hint={t`Of these two times.`} {...bind('timeZone')} />
        </div>
        <div className={css.fields}>
          <Field label={t`Maximum uses`} inputMode="numeric" readOnly={isUncounted} hint={isUncounted ? t`This code does not count its uses, so it cannot get a limit.` : t`One order is one use. A code without a limit cannot get one later.`} {...bind('maxUses')} />
          <Field label={t`Maximum tickets per order`} inputMode="numeric" hint={t`Optional.`} {...bind('maxTickets')} />
        </div>
        <ErrorNotice error={error} fields={[...always_shown, discount_fields[draft.discount] ?? [], code ? [] : 'code'].flat()} />
        <div className={css.row}>
          <Button type="submit" look="primary" busy={isPending}>
            {code ? t`Save the code` : t`Create the code`}
          </Button>
          <Button onClick={onCancel}>{t`Discard`}</Button>
        </div>
      </Form>
    </div>
  );
}

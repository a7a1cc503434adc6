// Creates or edits a show. An edit sends only what was typed, and times stay text in the venue's zone.
import { t } from '@lingui/core/macro';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { type InputHTMLAttributes, useId, useMemo, useState } from 'react';
import { Button } from '@/components/Button';
import controls from '@/components/controls.module.css';
import { Field } from '@/components/Field';
import { Form } from '@/components/Form';
import { ErrorNotice, fieldErrors } from '@/components/Notice';
import { command } from '@/lib/api';
import type { Currency } from '@/lib/format';
import { once } from '@/lib/intent';
import { inField, tidyPrice } from '@/lib/price';
import { navigate } from '@/lib/router';
import { useCurrency } from '@/lib/session';
import { type Show, showKey } from '../api';
import css from '../shows.module.css';
import { type CategoryDraft, CategoryFields } from './CategoryFields';
import { withTimeFields } from './timeErrors';
import { type OnUnsaved, useUnsaved } from './useUnsaved';

const fieldLabels = () => ({
  title: t`Title`,
  venue: t`Venue`,
  address: t`Address`,
  organizer: t`Organizer`,
  description: t`Description`,
  startsAt: t`Start`,
  doorsAt: t`Doors open`,
  endsAt: t`End`,
  timeZone: t`Time zone`,
  saleOpensAt: t`Sale opens`,
  saleClosesAt: t`Sale closes`,
  limitPerBuyer: t`Limit per buyer`,
  waitingRoom: t`Waiting room`,
  offerMinutes: t`Waiting-list offers`,
  resaleCapPercent: t`Resale cap`,
});

const fieldHints = () => ({
  address: t`Optional. Street and town of the venue.`,
  doorsAt: t`Optional. Moves with the start.`,
  endsAt: t`Empty: three hours after the start.`,
  organizer: t`Optional. Printed on the tickets.`,
  timeZone: t`Of the venue. All times are in this zone.`,
  saleOpensAt: t`Empty: when you publish.`,
  saleClosesAt: t`Empty: at the start of the show.`,
  limitPerBuyer: t`Tickets. Empty: no limit.`,
  waitingRoom: t`How many may shop at once. Empty: no waiting room.`,
  offerMinutes: t`Minutes for which an offer is held. Empty: a day.`,
  resaleCapPercent: t`Percent of the original price. Empty: no cap. 0 forbids resale.`,
} as Record<string, string>);

type Name = keyof ReturnType<typeof fieldLabels>;
type Edits = Partial<Record<Name, string>> & { categories?: CategoryDraft[] };

const draftsOf = (show: Show, currency: Currency): CategoryDraft[] =>
  show.categories.map(({ name, price, capacity, sharesWith = '', seats }) => ({
    name,
    price: inField(price.toFixed(currency.decimals)),
    capacity: capacity?.toString() ?? null,
    sharesWith,
    isFixed: show.status !== 'draft' || (Boolean(seats) && !sharesWith),
  }));

export function ShowForm({ show, onUnsaved }: { show?: Show; onUnsaved?: OnUnsaved }) {
  const client = useQueryClient();
  const currency = useCurrency();
  const id = useId();
  const [edits, setEdits] = useState<Edits>(show ? {} : { timeZone: Intl.DateTimeFormat().resolvedOptions().timeZone });
  useUnsaved(Object.keys(edits).length > 0, onUnsaved);
  const categories = edits.categories ?? (show ? draftsOf(show, currency) : []);
  const save = useMutation({
    mutationFn: (sent: Edits) => {
      const body = { ...sent, categories: sent.categories?.map(({ name, price, capacity, sharesWith }) => ({ name, price: tidyPrice(price, currency), capacity, sharesWith })) };
      return show ? command<Show>('PUT', `/api/shows/${show.id}`, { body }) : once<Show>('create-show', '/api/shows', body);
    },
  });
  const error = useMemo(() => withTimeFields(save.error), [save.error]);
  const onSuccess = (saved: Show, sent: Edits) => {
    client.setQueryData(showKey(saved.id), saved);
    if (show) setEdits((now) => (now === sent ? {} : now));
    else navigate(`/shows/${saved.id}/manage`);
  };

  const valueOf = (name: Name) => edits[name] ?? (name === 'endsAt' && show?.hasDefaultEnd ? '' : String(show?.[name] ?? ''));
  const field = (name: Name, input: InputHTMLAttributes<HTMLInputElement> = {}) => (
    <Field label={fieldLabels()[name]} hint={fieldHints()[name]} value={valueOf(name)} errors={fieldErrors(error, name)} onChange={(event) => setEdits({ ...edits, [name]: event.target.value })} {...input} />
  );
  // A time that occurs twice needs its UTC offset, which the browser's picker cannot hold.
  const time = (name: Name) => {
    const needsOffset = /T.*[+Z-]/.test(valueOf(name) + fieldErrors(error, name).map((message) => /T\d\S+/.exec(message)).join());
    return field(name, { type: needsOffset ? 'text' : 'datetime-local' });
  };
  const shownAtFields = [...Object.keys(fieldLabels()).filter((name) => name !== 'description'), ...categories.flatMap((_, i) => ['name', 'price', 'capacity'].map((name) => `categories[${i}].${name}`))];

  return (
    <Form label={t`Details`} error={error} onSubmit={() => save.mutate(edits, { onSuccess })}>
      <div className={css.fields}>
        {field('title', { dir: 'auto' })}
        {field('venue', { dir: 'auto' })}
        {field('address', { dir: 'auto' })}
        {field('organizer', { dir: 'auto' })}
      </div>
      <div className={controls.field}>
        <label className={controls.label} htmlFor={id}>
          {fieldLabels().description}
        </label>
        <textarea id={id} className={controls.input} rows={3} dir="auto" value={valueOf('description')} onChange={(event) => setEdits({ ...edits, description: event.target.value })} />
      </div>
      <div className={css.fields}>
        {time('startsAt')}
        {time('doorsAt')}
        {time('endsAt')}
        {field('timeZone', { list: `${id}-zones` })}
        {time('saleOpensAt')}
        {time('saleClosesAt')}
        {field('limitPerBuyer', { inputMode: 'numeric' })}
        {field('waitingRoom', { inputMode: 'numeric' })}
        {field('offerMinutes', { inputMode: 'numeric' })}
        {field('resaleCapPercent', { inputMode: 'numeric' })}
      </div>
      <datalist id={`${id}-zones`}>
        {Intl.supportedValuesOf('timeZone').map((zone) => (
          <option key={zone} value={zone} />
        ))}
      </datalist>
      <CategoryFields categories={categories} error={error} onChange={(changed) => setEdits({ ...edits, categories: changed })} />
      {show && show.status !== 'draft' && <p className={css.small}>{t`If you change the title, place or times, ticket holders get a mail with a new PDF.`}</p>}
      <ErrorNotice error={error} fields={shownAtFields} />
      <div className={css.row}>
        <Button type="submit" look="primary" busy={save.isPending}>
          {show ? t`Save changes` : t`Create draft`}
        </Button>
        <p role="status">{save.isSuccess && Object.keys(edits).length === 0 && t`Saved.`}</p>
      </div>
    </Form>
  );
}

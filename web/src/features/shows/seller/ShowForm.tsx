// Creates or edits a show. An edit sends only what was typed, and times stay text in the venue's zone.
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
import { tidyPrice } from '@/lib/price';
import { navigate } from '@/lib/router';
import { useCurrency } from '@/lib/session';
import { type Show, showKey } from '../api';
import css from '../shows.module.css';
import { type CategoryDraft, CategoryFields } from './CategoryFields';
import { sellerTexts } from './texts';
import { withTimeFields } from './timeErrors';
import { type OnUnsaved, useUnsaved } from './useUnsaved';

const words = sellerTexts.form;
type Name = keyof typeof words.labels;
type Edits = Partial<Record<Name, string>> & { categories?: CategoryDraft[] };

const draftsOf = (show: Show, currency: Currency): CategoryDraft[] =>
  show.categories.map(({ name, price, capacity, sharesWith = '', seats }) => ({
    name,
    price: price.toFixed(currency.decimals),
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
    <Field label={words.labels[name]} hint={words.hints[name]} value={valueOf(name)} errors={fieldErrors(error, name)} onChange={(event) => setEdits({ ...edits, [name]: event.target.value })} {...input} />
  );
  // A time that occurs twice needs its UTC offset, which the browser's picker cannot hold.
  const time = (name: Name) => {
    const needsOffset = /T.*[+Z-]/.test(valueOf(name) + fieldErrors(error, name).map((message) => /T\d\S+/.exec(message)).join());
    return field(name, { type: needsOffset ? 'text' : 'datetime-local' });
  };
  const shownAtFields = [...Object.keys(words.labels).filter((name) => name !== 'description'), ...categories.flatMap((_, i) => ['name', 'price', 'capacity'].map((name) => `categories[${i}].${name}`))];

  return (
    <Form label={words.title} error={error} onSubmit={() => save.mutate(edits, { onSuccess })}>
      <div className={css.fields}>
        {field('title', { dir: 'auto' })}
        {field('venue', { dir: 'auto' })}
        {field('address', { dir: 'auto' })}
        {field('organizer', { dir: 'auto' })}
      </div>
      <div className={controls.field}>
        <label className={controls.label} htmlFor={id}>
          {words.labels.description}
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
      {show && show.status !== 'draft' && <p className={css.small}>{words.holdersTold}</p>}
      <ErrorNotice error={error} fields={shownAtFields} />
      <div className={css.row}>
        <Button type="submit" look="primary" busy={save.isPending}>
          {show ? words.save : words.create}
        </Button>
        <p role="status">{save.isSuccess && Object.keys(edits).length === 0 && words.saved}</p>
      </div>
    </Form>
  );
}

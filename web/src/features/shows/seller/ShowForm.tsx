// Creates or edits a show or a production. An edit sends only what was typed, and times stay text in the venue's zone.
import { t } from '@lingui/core/macro';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { type InputHTMLAttributes, useId, useState } from 'react';
import { approvalAction } from '@/components/Approval';
import { Button } from '@/components/Button';
import { Check } from '@/components/Check';
import { Field } from '@/components/Field';
import { Form } from '@/components/Form';
import { ErrorNotice, fieldErrors } from '@/components/Notice';
import { TextArea } from '@/components/TextArea';
import type { Question } from '@/lib/answers';
import { command } from '@/lib/api';
import { inOwnOrder } from '@/lib/categories';
import type { Currency } from '@/lib/format';
import { once } from '@/lib/intent';
import { inField, tidyPrice } from '@/lib/price';
import { navigate } from '@/lib/router';
import { useSeller } from '@/lib/seller';
import { useSellerZone } from '@/lib/sellerZone';
import { useConfig, useCurrency } from '@/lib/session';
import { ownZone } from '@/lib/zones';
import { keyOf, pathOf, type Staged } from '../api';
import { dateFieldNames, DateFields } from '../productions/DateFields';
import css from '../shows.module.css';
import { type CategoryDraft, CategoryFields } from './CategoryFields';
import { extra_fields, extraBody, type ExtraDraft, extraDraftsOf, ExtraFields } from './ExtraFields';
import { pricing_fields, type PricingEdits, PricingFields } from './PricingFields';
import { question_fields, questionBody, QuestionEditor } from './QuestionEditor';
import { timeInputType } from './timeErrors';
import { type_fields } from './TypeFields';
import { type OnUnsaved, useUnsaved } from './useUnsaved';

const fieldLabels = () => ({
  title: t`Title`,
  venue: t`Venue`,
  address: t`Address`,
  organizer: t`Organiser`,
  description: t`Description`,
  startsAt: t`Start`,
  doorsAt: t`Doors open`,
  endsAt: t`End`,
  timeZone: t`Time zone`,
  saleOpensAt: t`Sale opens`,
  saleClosesAt: t`Sale closes`,
  doorsMinutesBefore: t`Doors open`,
  durationMinutes: t`Duration`,
  saleClosesMinutesBefore: t`Sale closes`,
  limitPerBuyer: t`Limit per buyer`,
  waitingRoom: t`Waiting room`,
  offerMinutes: t`Waiting-list offers`,
  resaleCapPercent: t`Resale cap`,
  returnHoursBefore: t`Returns close`,
  returnFee: t`Return fee`,
  exchangeHoursBefore: t`Exchanges close`,
  exchangeFee: t`Exchange fee`,
  resaleFee: t`Resale fee`,
  payLaterDays: t`Time to pay later`,
  payLaterPlaces: t`Limit on paying later`,
  addressAbove: t`Ask for an address above`,
});

const fieldHints = () => ({
  address: t`Optional. Street and town of the venue.`,
  doorsAt: t`Optional. Moves with the start.`,
  endsAt: t`Empty: three hours after the start.`,
  organizer: t`Optional. Printed on the tickets.`,
  timeZone: t`Of the venue. All times are in this zone.`,
  saleOpensAt: t`Empty: when you publish.`,
  saleClosesAt: t`Empty: at the start of the show.`,
  doorsMinutesBefore: t`Optional. Minutes before the start.`,
  durationMinutes: t`Minutes. Empty: three hours.`,
  saleClosesMinutesBefore: t`Minutes before the start. Empty: at the start.`,
  limitPerBuyer: t`Tickets. Empty: no limit.`,
  waitingRoom: t`How many may shop at once. Empty: no waiting room.`,
  offerMinutes: t`Minutes for which an offer is reserved. Empty: a day.`,
  resaleCapPercent: t`Percent of the original price. Empty: no cap. 0 forbids resale.`,
  returnHoursBefore: t`Hours before the start. Empty: buyers cannot return paid tickets themselves.`,
  returnFee: t`What you keep of each returned ticket. Empty: nothing.`,
  exchangeHoursBefore: t`Hours before the start. Empty: only the box office exchanges tickets.`,
  exchangeFee: t`What you keep of each exchanged ticket. Empty: nothing.`,
  resaleFee: t`What you keep of the reseller’s refund. You keep at least the cost of the new card payment.`,
  payLaterDays: t`Days. Empty: online buyers pay at once.`,
  payLaterPlaces: t`How many tickets online buyers may have reserved at a time.`,
  addressAbove: t`Larger orders are asked for an invoice address. Empty: it is optional.`,
} as Record<string, string>);

type Name = keyof ReturnType<typeof fieldLabels>;
type Edits = Partial<Record<Name, string>> & PricingEdits & { categories?: CategoryDraft[]; extras?: ExtraDraft[]; questions?: Question[]; dates?: string[]; needsAccount?: boolean };

const minute_fields = ['doorsMinutesBefore', 'durationMinutes', 'saleClosesMinutesBefore'] as const;
const amount_fields = ['returnFee', 'exchangeFee', 'resaleFee', 'addressAbove'] as const;

const draftsOf = (show: Staged, currency: Currency): CategoryDraft[] =>
  inOwnOrder(show.categories).map(({ name, price, capacity, sharesWith = '', hidden = false, seats }) => ({
    name,
    price: inField(price.toFixed(currency.decimals)),
    capacity: capacity?.toString() ?? null,
    sharesWith,
    hidden,
    storedName: name,
    stored: show.categories.find((each) => each.name === name),
    isFixed: show.status !== 'draft' || (Boolean(seats) && !sharesWith),
  }));

function bodyOf(edits: Edits, show: Staged | undefined, currency: Currency): object {
  // What is not a number goes as it was typed, and the server names the field.
  const minutes = minute_fields.map((name) => [name, edits[name]?.trim()] as const).map(([name, text]) => [name, text === '' ? null : /^\d+$/.test(text ?? '') ? Number(text) : text] as const);
  const categories = edits.categories?.map(({ name, price, capacity, sharesWith, hidden, storedName, rules }) => {
    const isRenamed = storedName !== name && show?.categories.some((each) => each.name === storedName);
    return { name, price: tidyPrice(price, currency), capacity, sharesWith, hidden, ...rules, formerName: isRenamed ? storedName : undefined };
  });
  const pricing = { taxRate: edits.taxRate?.trim(), bookingFee: edits.bookingFee && tidyPrice(edits.bookingFee, currency) };
  const amounts = amount_fields.map((name) => [name, edits[name] && tidyPrice(edits[name], currency)] as const);
  const additions = { extras: edits.extras?.map((each) => extraBody(each, currency)), questions: edits.questions?.map(questionBody) };
  return { ...edits, ...Object.fromEntries([...minutes, ...amounts]), ...pricing, ...additions, categories };
}

export type ShowFormPart = 'details' | 'rules' | 'prices' | 'extras';

const rule_fields: readonly string[] = ['saleOpensAt', 'saleClosesAt', 'saleClosesMinutesBefore', 'limitPerBuyer', 'waitingRoom', 'offerMinutes', 'resaleCapPercent', 'returnHoursBefore', 'exchangeHoursBefore', 'payLaterDays', 'payLaterPlaces', ...amount_fields];

/** Without `part`, it has all fields but the extras and questions. */
export function ShowForm({ kind, show, part, onUnsaved }: { kind: 'show' | 'production'; show?: Staged; part?: ShowFormPart; onUnsaved?: OnUnsaved }) {
  const { organisation } = useSeller();
  const client = useQueryClient();
  const currency = useCurrency();
  const { connect } = useConfig();
  const id = useId();
  const zone = useSellerZone(!show) ?? ownZone();
  const [changes, setEdits] = useState<Edits>({});
  const edits: Edits = show ? changes : { timeZone: zone, ...changes };
  useUnsaved(Object.keys(edits).length > 0, onUnsaved);
  const categories = edits.categories ?? (show ? draftsOf(show, currency) : []);
  const extras = edits.extras ?? (show ? extraDraftsOf(show, currency) : []);
  const questions = edits.questions ?? show?.questions ?? [];
  const save = useMutation({
    mutationFn: (sent: Edits) => {
      const body = bodyOf(sent, show, currency);
      return show ? command<Staged>('PUT', pathOf(show), { body }) : once<Staged>(`create-${kind}`, `/api/${kind}s`, body, { organisation });
    },
  });
  const { error } = save;
  const onSuccess = (saved: Staged, sent: Edits) => {
    client.setQueryData(keyOf(saved), saved);
    if (show) setEdits((now) => (now === sent ? {} : now));
    else navigate(`/${kind}s/${saved.id}/manage?tab=seats`);
  };

  const stored: Partial<Record<Name, string | number | null>> & { hasDefaultEnd?: boolean } = show ?? {};
  const valueOf = (name: Name) => edits[name] ?? (name === 'endsAt' && stored.hasDefaultEnd ? '' : String(stored[name] ?? ''));
  const field = (name: Name, input: InputHTMLAttributes<HTMLInputElement> = {}) => (
    <Field label={fieldLabels()[name]} hint={fieldHints()[name]} value={valueOf(name)} errors={fieldErrors(error, name)} onChange={(event) => setEdits({ ...edits, [name]: event.target.value })} {...input} />
  );
  const time = (name: Name) => field(name, { type: timeInputType(valueOf(name), fieldErrors(error, name)) });
  const minutes = (name: Name) => field(name, { inputMode: 'numeric' });
  const amount = (name: (typeof amount_fields)[number]) => field(name, { inputMode: 'decimal', value: edits[name] ?? (show?.[name] ? inField(show[name].toFixed(currency.decimals)) : '') });
  const isShow = kind === 'show';
  const absent: readonly string[] = isShow ? minute_fields : ['startsAt', 'doorsAt', 'endsAt', 'saleClosesAt'];
  const has = (wanted: ShowFormPart): boolean => (part ?? wanted) === wanted;
  const fieldsOf = (list: string, rows: unknown[], names: string[]) => rows.flatMap((_, i) => names.map((name) => `${list}[${i}].${name}`));
  const price_fields = [...pricing_fields, ...fieldsOf('categories', categories, ['name', 'price', 'capacity', ...type_fields])];
  const addition_fields = [...fieldsOf('extras', extras, extra_fields), ...fieldsOf('questions', questions, question_fields)];
  const shownAtFields = [...Object.keys(fieldLabels()).filter((name) => !absent.includes(name) && has(rule_fields.includes(name) ? 'rules' : 'details')), ...dateFieldNames(save.variables?.dates), ...(has('prices') ? price_fields : []), ...(part === 'extras' ? addition_fields : [])];

  const details = (
    <>
      <div className={css.fields}>
        {field('title', { dir: 'auto' })}
        {field('venue', { dir: 'auto' })}
        {field('address', { dir: 'auto' })}
        {field('organizer', { dir: 'auto' })}
      </div>
      <TextArea label={fieldLabels().description} hint={t`You can use Markdown: **bold**, *italic*, # heading, - list, [link](https://example.com).`} rows={5} value={valueOf('description')} errors={fieldErrors(error, 'description')} onChange={(event) => setEdits({ ...edits, description: event.target.value })} />
      {!isShow && !show && <DateFields dates={edits.dates ?? []} timeZone={edits.timeZone ?? ''} onChange={(dates) => setEdits({ ...edits, dates })} error={error} sent={save.variables?.dates} />}
      <div className={css.fields}>
        {isShow && time('startsAt')}
        {isShow ? time('doorsAt') : minutes('doorsMinutesBefore')}
        {isShow ? time('endsAt') : minutes('durationMinutes')}
        {field('timeZone', show && !isShow ? { readOnly: true } : { list: `${id}-zones` })}
      </div>
      <datalist id={`${id}-zones`}>
        {Intl.supportedValuesOf('timeZone').map((zone) => (
          <option key={zone} value={zone} />
        ))}
      </datalist>
      {show && show.status !== 'draft' && <p className={css.small}>{t`If you change the title, place or times, ticket holders get a mail with a new PDF.`}</p>}
    </>
  );
  const rules = (
    <>
      {!part && <h2>{t`Sale rules`}</h2>}
      <div className={css.fields}>
        {time('saleOpensAt')}
        {isShow ? time('saleClosesAt') : minutes('saleClosesMinutesBefore')}
        {field('limitPerBuyer', { inputMode: 'numeric' })}
        {field('waitingRoom', { inputMode: 'numeric' })}
        {field('offerMinutes', { inputMode: 'numeric' })}
        {field('resaleCapPercent', { inputMode: 'numeric' })}
        {field('returnHoursBefore', { inputMode: 'numeric' })}
        {amount('returnFee')}
        {field('exchangeHoursBefore', { inputMode: 'numeric' })}
        {amount('exchangeFee')}
        {(!connect || show?.resaleFee !== undefined) && amount('resaleFee')}
        {(!connect || show?.payLaterDays !== undefined) && field('payLaterDays', { inputMode: 'numeric' })}
        {valueOf('payLaterDays') && field('payLaterPlaces', { inputMode: 'numeric' })}
        {amount('addressAbove')}
      </div>
      <Check checked={edits.needsAccount ?? show?.needsAccount ?? false} onChange={({ target }) => setEdits({ ...edits, needsAccount: target.checked })}>{t`Sell only to accounts with a confirmed e-mail address`}</Check>
    </>
  );
  const prices = (
    <>
      <CategoryFields categories={categories} error={error} onChange={(changed) => setEdits({ ...edits, categories: changed })} />
      <PricingFields show={show} edits={edits} error={error} onChange={(change) => setEdits({ ...edits, ...change })} />
    </>
  );
  return (
    <Form label={part === 'prices' ? t`Prices` : part === 'rules' ? t`Sale rules` : part === 'extras' ? t`Extras and questions` : t`Details`} error={error} onSubmit={() => save.mutate(edits, { onSuccess })}>
      {has('details') && details}
      {has('prices') && prices}
      {has('rules') && rules}
      {part === 'extras' && <ExtraFields extras={extras} isDraft={show?.status === 'draft'} error={error} onChange={(changed) => setEdits({ ...edits, extras: changed })} />}
      {part === 'extras' && <QuestionEditor questions={questions} error={error} onChange={(changed) => setEdits({ ...edits, questions: changed })} />}
      <ErrorNotice error={error} fields={shownAtFields} actions={approvalAction(error)} />
      <div className={css.row}>
        <Button type="submit" look="primary" busy={save.isPending}>
          {show ? t`Save changes` : t`Create draft`}
        </Button>
        <p role="status">{save.isSuccess && Object.keys(edits).length === 0 && t`Saved.`}</p>
      </div>
    </Form>
  );
}

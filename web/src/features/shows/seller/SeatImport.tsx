// Gives a draft its seats: choose a source, look at the preview, price new categories, import.
import { plural, t } from '@lingui/core/macro';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { useMemo, useState } from 'react';
import { Button, ButtonLink } from '@/components/Button';
import { Field } from '@/components/Field';
import { Form } from '@/components/Form';
import { ErrorNotice, fieldErrors, outcomeProps } from '@/components/Notice';
import { command } from '@/lib/api';
import { inOwnOrder } from '@/lib/categories';
import { money } from '@/lib/format';
import { signOf } from '@/lib/price';
import { useCurrency } from '@/lib/session';
import { isProduction, isSameName, keyOf, pathOf, type SeatPreview, type Staged } from '../api';
import { type SeatState, unpack } from '../map/hall';
import { SeatMap } from '../map/SeatMap';
import { priceField, withPrices } from '../newPrices';
import css from '../shows.module.css';
import { AisleChoices, ColumnChoices, UnsoldChoices } from './SeatChoices';
import { confirmed, type Reading, readSeats, type SeatFile, seatsPath } from './seatFile';
import { upload } from './upload';
import { type OnUnsaved, useUnsaved } from './useUnsaved';

const allFree = (): SeatState => 'free';

export function SeatImport({ show, onUnsaved }: { show: Staged; onUnsaved?: OnUnsaved }) {
  const [share, setShare] = useState(0);
  const [source, setSource] = useState<SeatFile>();
  // The last reading stays on the page while a changed choice is previewed.
  const [{ found, columns, error }, setReading] = useState<Reading>({});
  const preview = useMutation({ mutationFn: (next: SeatFile) => readSeats(pathOf(show), next, setShare) });
  useUnsaved(found !== undefined || preview.isPending, onUnsaved);
  const change = (next: SeatFile) => {
    setSource(next);
    preview.mutate(next, { onSuccess: setReading });
  };
  const close = () => {
    preview.reset();
    setReading({});
  };
  const choose = (input: HTMLInputElement) => {
    const file = input.files?.[0];
    if (!file) return;
    setReading({});
    change({ file, mapping: {}, aisles: [], unsold: [] });
    input.value = ''; // so that the corrected file can be chosen again
  };
  return (
    <div className={css.stack}>
      {source && columns && <ColumnChoices columns={columns} source={source} onChange={change} />}
      {source && found && <Preview show={show} source={source} found={found} isStale={preview.isPending} onChange={change} onClose={close} />}
      {!found && (
        <>
          <p role="status">{seatsText(show)}</p>
          <div>
            <ButtonLink to={`${pathOf(show).replace('/api', '')}/manage?tab=hall`}>{t`Draw the hall`}</ButtonLink>
          </div>
          <Field type="file" accept=".csv,.tsv,.txt,.json" label={t`CSV file or pretix seating plan`} hint={t`CSV needs the columns row and seat, and can have section, category and price. You can map columns with other names. List each row from left to right. At most 250,000 seats.`} onChange={(event) => choose(event.target)} />
          {preview.isPending && <Progress share={share} />}
          <ErrorNotice error={error} />
        </>
      )}
    </div>
  );
}

function seatsText(show: Staged): string {
  const count = show.seats;
  if (count === 0) return t`There are no numbered seats yet. General admission needs none.`;
  return isProduction(show)
    ? t`Each date has ${plural(count, { one: '# seat', other: '# seats' })}. Another import replaces them, and clears all house seats and marks.`
    : t`This show has ${plural(count, { one: '# seat', other: '# seats' })}. Another import replaces them, and clears all house seats and marks.`;
}

function PlanMap({ found: { plan, seatKinds } }: { found: SeatPreview }) {
  const hall = useMemo(() => unpack(plan, seatKinds), [plan, seatKinds]);
  return <SeatMap hall={hall} legend={hall.categories} stateOf={allFree} />;
}

function Progress({ share }: { share: number }) {
  return (
    <label>
      {share < 1 ? t`Uploading: ${{ percent: Math.floor(share * 100) }}%` : t`Processing the seats`}
      <progress key={Math.floor(share)} className={css.progress} value={share < 1 ? share : undefined} />
    </label>
  );
}

interface PreviewProps {
  show: Staged;
  source: SeatFile;
  found: SeatPreview;
  /** The preview does not show the latest choice yet. */
  isStale: boolean;
  onChange: (source: SeatFile) => void;
  onClose: () => void;
}

function Preview({ show, source, found, isStale, onChange, onClose }: PreviewProps) {
  const client = useQueryClient();
  const currency = useCurrency();
  const [share, setShare] = useState(0);
  const [typed, setTyped] = useState<ReadonlyMap<string, string>>(new Map());
  const known = found.categories.map(({ name, price }) => price ?? show.categories.find((each) => isSameName(each.name, name))?.price);
  const store = useMutation({
    mutationFn: async () => {
      const unknown = found.categories.flatMap(({ name }, i) => (known[i] === undefined ? { name } : []));
      const added = withPrices(unknown, typed, currency);
      if (added.length > 0) await command('PUT', pathOf(show), { body: { categories: [...inOwnOrder(show.categories), ...added] } });
      return upload<Staged>(seatsPath(pathOf(show), confirmed(source, found.columns)), source.file, setShare);
    },
    onSuccess: (stored) => {
      client.setQueryData(keyOf(show), stored);
      void client.invalidateQueries({ queryKey: [...keyOf(show), 'marks'] }); // also the same plan ends them
      onClose();
    },
  });
  return (
    <Form label={t`Preview`} error={store.error} onSubmit={() => !isStale && store.mutate()}>
      <h3 {...outcomeProps}>{t`Preview: ${plural({ seats: found.seats }, { one: '# seat', other: '# seats' })} in ${plural({ rows: found.plan.rows.length }, { one: '# row', other: '# rows' })}`}</h3>
      <AisleChoices found={found} source={source} onChange={onChange} />
      <PlanMap found={found} />
      <UnsoldChoices found={found} source={source} onChange={onChange} />
      <div className={css.fields}>
        {found.categories.map(({ name, seats }, i) =>
          known[i] === undefined ? (
            <Field
              key={name}
              label={t`Price of ${{ category: name }}`}
              hint={plural(seats, { one: '# seat', other: '# seats' })}
              affix={signOf(currency)}
              inputMode="decimal"
              value={typed.get(name) ?? ''}
              errors={fieldErrors(store.error, priceField(name))}
              onChange={(event) => setTyped(new Map(typed).set(name, event.target.value))}
            />
          ) : (
            <div key={name}>
              <strong>{t`Price of ${{ category: name }}`}</strong>
              <p>{money(known[i], currency)}</p>
              <p className={css.small}>{t`${plural(seats, { one: '# seat', other: '# seats' })}. You can change the price in the details after the import.`}</p>
            </div>
          ),
        )}
      </div>
      {store.isPending && <Progress share={share} />}
      <ErrorNotice error={store.error} fields={found.categories.map(({ name }) => priceField(name))} />
      <div className={css.row}>
        <Button type="submit" look="primary" busy={store.isPending || isStale}>
          {t`Import ${plural({ count: found.seats }, { one: '# seat', other: '# seats' })}`}
        </Button>
        <Button disabled={store.isPending} onClick={onClose}>
          {t`Discard`}
        </Button>
      </div>
    </Form>
  );
}

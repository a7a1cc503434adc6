// Draws the plan of a show or a production, also during its sale.
import { t } from '@lingui/core/macro';
import { keepPreviousData, useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useMemo, useState } from 'react';
import { Field } from '@/components/Field';
import { Form } from '@/components/Form';
import { Loading } from '@/components/Loading';
import { fieldErrors, Notice } from '@/components/Notice';
import { command, send } from '@/lib/api';
import { signOf } from '@/lib/price';
import { useCurrency } from '@/lib/session';
import {
  isProduction,
  keyOf,
  pathOf,
  planQuery,
  type SeatMarks,
  type Show,
  type Staged,
} from '../api';
import { isSet, useAvailability } from '../availability';
import { type Hall, indexOf, unpack } from '../map/hall';
import { priceField } from '../newPrices';
import { type OnUnsaved, useUnsaved } from '../seller/useUnsaved';
import css from '../shows.module.css';
import { drawn_seats_max, type Lock, tooManySeats } from './checks';
import { HallEditor } from './HallEditor';
import { drawingOf, fileOf } from './planFile';
import { categorySteps, newNeeds, withCategories } from './prices';
import { KeepHall, UseSavedHall } from './Reuse';
import { requireSeats, Saving } from './Saving';
import { useDrawing } from './useDrawing';

interface Props {
  show: Staged;
  onUnsaved: OnUnsaved;
  bits?: Uint8Array; // the seats that are for sale
}

interface Stored {
  tag: string;
  hall?: Hall;
  house: Set<number>; // house seats that no order has
}

export function ShowHall({ show, onUnsaved }: Props): ReactNode {
  if (show.seats > drawn_seats_max)
    return <Notice title={tooManySeats()}>{t`Import a file to change a larger one.`}</Notice>;
  return isProduction(show) ? (
    <WithPlan show={show} onUnsaved={onUnsaved} />
  ) : (
    <WithSales show={show} onUnsaved={onUnsaved} />
  );
}

function WithSales({ show, onUnsaved }: Props & { show: Show }): ReactNode {
  const live = useAvailability(show, 'idle');
  const bits = live && live.version <= show.version ? live.bits : undefined;
  return <WithPlan show={show} onUnsaved={onUnsaved} bits={bits} />;
}

function WithPlan(props: Props): ReactNode {
  const { show } = props;
  const client = useQueryClient();
  const query = useQuery({
    queryKey: [...keyOf(show), 'marks', show.planTag, 'drawing'],
    queryFn: async ({ signal }): Promise<Stored> => {
      if (show.seats === 0) return { tag: '', house: new Set() };
      const [plan, { data: marks }] = await Promise.all([
        client.fetchQuery(planQuery(show)),
        send<SeatMarks>('GET', `${pathOf(show)}/seat-marks`, { own: true, fresh: true, signal }),
      ]);
      const hall = unpack(plan, marks.seatKinds);
      const house = marks.held.filter((id) => !marks.taken.includes(id));
      return {
        tag: show.planTag ?? '',
        hall,
        house: new Set(house.map((id) => indexOf(hall, id))),
      };
    },
    placeholderData: keepPreviousData,
    structuralSharing: false,
    gcTime: 0,
  });
  return query.data ? <Editor {...props} stored={query.data} /> : <Loading query={query} />;
}

function locksOf({ hall, house }: Stored, bits: Uint8Array | undefined): Lock[] {
  if (!hall || !bits) return [];
  return hall.seats
    .filter(
      ({ index, kind }) =>
        index < 8 * bits.length && !isSet(bits, index) && kind !== 'unsold' && !house.has(index),
    )
    .map(({ row, label, category, index }) => ({
      section: row.section.name,
      row: row.label,
      seat: label,
      category: hall.categories[category] ?? '',
      place: index,
    }));
}

function Editor({ show, onUnsaved, bits, stored }: Props & { stored: Stored }): ReactNode {
  const client = useQueryClient();
  const currency = useCurrency();
  const { categories } = show;
  const before = useMemo(
    () => (stored.hall ? withCategories(drawingOf(stored.hall, true), categories) : []),
    [stored, categories],
  );
  const locks = useMemo(() => locksOf(stored, bits), [stored, bits]);
  const editing = useDrawing(pathOf(show), { drawing: before, tag: stored.tag }, locks);
  const { drawing } = editing;
  useUnsaved(editing.isChanged, onUnsaved);
  const known = useMemo(
    () =>
      categories
        .filter((each) => each.seats !== undefined && !each.sharesWith)
        .map(({ name }) => name),
    [categories],
  );
  const [prices, setPrices] = useState<ReadonlyMap<string, string>>(new Map());
  const unpriced = newNeeds(drawing, categories).map(({ name }) => name);
  const save = useMutation({
    mutationFn: async (overwrites: boolean) => {
      requireSeats(drawing);
      const { beforePlan, afterPlan } = categorySteps(
        show,
        { before: editing.opened, drawing },
        prices,
        currency,
      );
      const put = (list: object[]): Promise<Staged> =>
        command('PUT', pathOf(show), { body: { categories: list } });
      if (beforePlan) client.setQueryData(keyOf(show), await put(beforePlan));
      const path = `${pathOf(show)}/seats?drawn=true${overwrites ? '' : `&replaces=${editing.tag}`}`;
      const { data: changed } = await send<Staged>('PUT', path, { body: fileOf(drawing) });
      editing.rebase(changed.planTag ?? ''); // so that the next step can be tried again
      return afterPlan ? put(afterPlan) : changed;
    },
    onSuccess: (changed) => {
      editing.markSaved();
      client.setQueryData(keyOf(show), changed);
    },
    onSettled: () => void client.invalidateQueries({ queryKey: keyOf(show) }),
  });
  return (
    <div className={css.stack}>
      {show.status !== 'draft' && (
        <p className="soft">{t`You can change the hall during the sale. Seats that are sold or reserved can move, but keep their names and categories.`}</p>
      )}
      <UseSavedHall editing={editing} />
      <div inert={save.isPending}>
        <HallEditor editing={editing} known={known} />
      </div>
      <Form label={t`Save the hall`} error={save.error} onSubmit={() => save.mutate(false)}>
        {unpriced.length > 0 && (
          <div className={css.dateFields}>
            {unpriced.map((name) => (
              <Field
                key={name}
                label={t`Price of ${{ category: name }}`}
                affix={signOf(currency)}
                inputMode="decimal"
                value={prices.get(name) ?? ''}
                errors={fieldErrors(save.error, priceField(name))}
                onChange={({ target }) => setPrices(new Map(prices).set(name, target.value))}
              />
            ))}
          </div>
        )}
        <Saving
          label={isProduction(show) ? t`Save for all dates` : t`Save the hall`}
          editing={editing}
          save={save}
          fields={unpriced.map(priceField)}
        />
      </Form>
      {drawing.length > 0 && <KeepHall editing={editing} />}
    </div>
  );
}

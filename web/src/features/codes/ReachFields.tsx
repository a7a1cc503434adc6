// Chooses the shows and the categories that a code is for.
import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { Check } from '@/components/Check';
import { NextPage } from '@/components/Loading';
import { ErrorNotice, fieldErrors } from '@/components/Notice';
import css from '@/components/office.module.css';
import { Select } from '@/components/Select';
import { hasEnded, type ListedShow, ShowSelect } from '@/components/ShowSelect';
import { isolated } from '@/lib/format';
import { keys } from '@/lib/keys';
import { rowsIn, type Schemas, useOwnPages } from '@/lib/office';
import { pageOf, type Scope, useScope } from './api';
import { type Reach, scopeOf } from './draft';

interface Props {
  reach: Reach;
  error: unknown;
  onChange: (reach: Reach) => void;
}

const isCurrent = (show: ListedShow): boolean => show.status !== 'cancelled' && !hasEnded(show);

function Errors({ error, fields }: { error: unknown; fields: string[] }): ReactNode {
  const messages = fields.flatMap((field) => fieldErrors(error, field));
  return messages.length > 0 && <p role="alert" className={css.lost}>{messages.join(' ')}</p>;
}

export function ReachFields({ reach, error, onChange }: Props): ReactNode {
  const { data: scope, failureReason } = useScope(pageOf(scopeOf(reach)));
  const shows = rowsIn(useOwnPages<Schemas['Show']>(keys.shows, '/api/shows/mine?group=production')).filter(isCurrent);
  const known = (reach.kind === 'all' ? shows : scope ? [scope] : []).flatMap(({ categories = [], extras = [] }) => [...categories, ...extras.filter(({ donation }) => !donation)]);
  const names = [...new Set([...known.map(({ name }) => name), ...reach.categories])];
  const isHidden = (name: string): boolean => known.some((each) => each.name === name && each.hidden);
  const toggle = (name: string, isOn: boolean): void => onChange({ ...reach, categories: isOn ? [...reach.categories, name] : reach.categories.filter((each) => each !== name) });
  const choose = (id: string): void => onChange({ ...reach, id });
  const kinds = { all: t`All shows`, production: t`One production`, show: t`One show` };
  return (
    <>
      <div className={css.stack}>
        <Select label={t`Valid for`} value={reach.kind} options={Object.entries(kinds)} onChange={(kind) => onChange({ ...reach, kind: kind as Reach['kind'], id: '' })} />
        {reach.kind === 'show' && <ShowSelect label={t`Show and date`} none={t`Choose a show`} value={reach.id} chosen={scope && 'startsAt' in scope ? scope : undefined} offers={isCurrent} onChange={choose} />}
        {reach.kind === 'production' && <ProductionSelect value={reach.id} chosen={scope} onChange={choose} />}
        <Errors error={error} fields={['showId', 'productionId']} />
        <ErrorNotice error={failureReason} />
      </div>
      <fieldset className={css.group}>
        <legend>{t`Categories`}</legend>
        <div className={css.row}>
          {names.map((name) => (
            <Check key={name} checked={reach.categories.includes(name)} onChange={({ target }) => toggle(name, target.checked)}>
              <bdi>{isHidden(name) ? t`${name} (hidden)` : name}</bdi>
            </Check>
          ))}
        </div>
        <p className={css.small}>{t`If you choose none, the code is for all public categories, and for no extra. It opens the hidden ones that you choose.`}</p>
        <Errors error={error} fields={['categories']} />
      </fieldset>
    </>
  );
}

function ProductionSelect({ value, chosen, onChange }: { value: string; chosen: Scope | undefined; onChange: (id: string) => void }): ReactNode {
  const list = useOwnPages<Schemas['ProductionSummary']>(keys.shows, '/api/productions/mine');
  const titles = new Map([...rowsIn(list), ...(chosen ? [chosen] : [])].map(({ id, title }) => [id, isolated(title)]));
  return (
    <>
      <Select label={t`Production`} value={value} options={[['', t`Choose a production`], ...titles]} onChange={onChange} />
      {!list.data && <ErrorNotice error={list.failureReason} />}
      <NextPage list={list} />
    </>
  );
}

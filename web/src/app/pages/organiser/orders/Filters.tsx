// The controls that filter the table of orders.
import { t } from '@lingui/core/macro';
import { useQuery } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { Button } from '@/components/Button';
import { Field } from '@/components/Field';
import { fieldErrors } from '@/components/Notice';
import { Select } from '@/components/Select';
import { showName, ShowSelect } from '@/components/ShowSelect';
import { showQuery } from '@/features/shows/api';
import { type Desk, standingNames } from './desk';
import type { Filter } from './filter';
import css from './orders.module.css';

interface Props {
  desk: Desk;
  filter: Filter;
  error: unknown;
  onChange: (change: Filter) => void;
  /** A further control, which comes first. */
  children?: ReactNode;
}

export function Filters({ desk, filter, error, onChange, children }: Props): ReactNode {
  const { show = '', standing = '', channel = '', from = '', to = '' } = filter;
  const [isOpen, setOpen] = useState(Object.keys(filter).length > 0);
  const chosen = useQuery({ ...showQuery(show), enabled: show !== '', retry: false }).data;
  // The table lists paid orders. Others are found only by a search.
  const standings = Object.entries(standingNames()).filter(
    ([name]) => name !== 'unpaid' && name !== 'cancelled',
  );
  return (
    <>
      <Button
        className={css.toggle}
        aria-expanded={isOpen}
        onClick={() => setOpen(!isOpen)}
      >{t`Filters`}</Button>
      <div className={css.filters} role="group" aria-label={t`Filters`} data-open={isOpen}>
        {children}
        <div className={css.wide} hidden={desk.operator && !show}>
          {desk.operator ? (
            <Select
              label={t`Show and date`}
              value={show}
              options={[
                ['', t`All shows`],
                [show, chosen ? showName(chosen) : show],
              ]}
              onChange={(id) => onChange({ show: id })}
            />
          ) : (
            <ShowSelect
              label={t`Show and date`}
              none={t`All shows`}
              value={show}
              chosen={chosen}
              offers={({ status }) => status !== 'draft'}
              onChange={(id) => onChange({ show: id })}
            />
          )}
        </div>
        <Select
          label={t`Status`}
          value={standing}
          options={[['', t`Any`], ...standings]}
          onChange={(value) => onChange({ standing: value })}
        />
        <Select
          label={t`Bought`}
          value={channel}
          options={[
            ['', t`Anywhere`],
            ['online', t`Online`],
            ['box_office', t`Box office`],
          ]}
          onChange={(value) => onChange({ channel: value })}
        />
        <Field
          type="date"
          label={t`First day`}
          value={from}
          errors={fieldErrors(error, 'from')}
          onChange={({ target }) => onChange({ from: target.value })}
        />
        <Field
          type="date"
          label={t`Last day`}
          value={to}
          errors={fieldErrors(error, 'to')}
          onChange={({ target }) => onChange({ to: target.value })}
        />
      </div>
    </>
  );
}

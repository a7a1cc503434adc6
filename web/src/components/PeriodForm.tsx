// Chooses the days of a report.
import { t } from '@lingui/core/macro';
import { type ReactNode, useState } from 'react';
import { binder } from './bind';
import { Button } from './Button';
import { Field } from './Field';
import { Form } from './Form';
import { ErrorNotice } from './Notice';
import css from './office.module.css';

export type Period = Record<'from' | 'to', string>;

/** `error` is that of the report for `period`. */
export function PeriodForm({ period, error, onChoose }: { period: Period; error: unknown; onChoose: (period: Period) => void }): ReactNode {
  const [typed, setTyped] = useState(period);
  const bind = binder(typed, setTyped, error);
  return (
    <div className={css.narrow}>
      <Form label={t`Period`} error={error} onSubmit={() => onChoose(typed)}>
        <div className={css.inline}>
          <Field type="date" label={t`First day`} {...bind('from')} />
          <Field type="date" label={t`Last day`} {...bind('to')} />
          <Button type="submit">{t`Show the report`}</Button>
        </div>
        <ErrorNotice error={error} fields={['from', 'to']} />
      </Form>
    </div>
  );
}

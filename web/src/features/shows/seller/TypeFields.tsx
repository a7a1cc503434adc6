// The sale window of a category or an extra, and a category's rule of entry.
import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { Field } from '@/components/Field';
import office from '@/components/office.module.css';
import { Select } from '@/components/Select';
import type { ShowCategory } from '../api';
import css from '../shows.module.css';
import { timeInputType } from './timeErrors';

export const type_fields = [
  'saleOpensAt',
  'saleClosesAt',
  'entry',
  'entryMinutesBefore',
  'entryMinutesAfter',
] as const;
type Name = (typeof type_fields)[number];
export type TypeEdits = Partial<Record<Name, string>>;

interface Props {
  stored: ShowCategory | undefined;
  edits: TypeEdits | undefined;
  hasEntry: boolean;
  errors: (field: string) => string[];
  onChange: (edits: TypeEdits) => void;
}

export function TypeFields({ stored, edits, hasEntry, errors, onChange }: Props): ReactNode {
  const valueOf = (name: Name): string => edits?.[name] ?? String(stored?.[name] ?? '');
  const field = (name: Name, label: string, hint: string): ReactNode => (
    <Field
      label={label}
      hint={hint}
      value={valueOf(name)}
      errors={errors(name)}
      {...(name.startsWith('sale')
        ? { type: timeInputType(valueOf(name), errors(name)) }
        : { inputMode: 'numeric' })}
      onChange={({ target }) => onChange({ ...edits, [name]: target.value })}
    />
  );
  const rules = { once: t`Once`, daily: t`Once a day`, window: t`Once, around the start` };
  const isOpen = type_fields.some((name) => Boolean(stored?.[name]) || edits?.[name] !== undefined);
  return (
    <details className={`${office.details} ${css.wide}`} open={isOpen}>
      <summary>{hasEntry ? t`Sale window and entry` : t`Sale window`}</summary>
      <div className={css.fields}>
        {field('saleOpensAt', t`On sale from`, t`Empty: as the show.`)}
        {field('saleClosesAt', t`On sale until`, t`The box office can sell it at any time.`)}
        {hasEntry && (
          <Select
            label={t`Admits`}
            hint={
              valueOf('entry') === 'daily'
                ? t`On each day from the start of the show to its end. A day begins at 4 in the morning.`
                : undefined
            }
            value={valueOf('entry') || 'once'}
            options={Object.entries(rules)}
            onChange={(entry) => onChange({ ...edits, entry })}
          />
        )}
        {valueOf('entry') === 'window' &&
          field('entryMinutesBefore', t`Entry from`, t`Minutes before the start.`)}
        {valueOf('entry') === 'window' &&
          field('entryMinutesAfter', t`Entry until`, t`Minutes after the start.`)}
      </div>
    </details>
  );
}

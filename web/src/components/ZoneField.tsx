// A field for a time zone, which suggests the names that the browser knows.
import { t } from '@lingui/core/macro';
import { type ReactNode, useId } from 'react';
import type { Bound } from './bind';
import { Field } from './Field';

export function ZoneField(props: Bound & { hint: string; placeholder?: string }): ReactNode {
  const id = useId();
  return (
    <>
      <Field label={t`Time zone`} list={id} {...props} />
      <datalist id={id}>
        {Intl.supportedValuesOf('timeZone').map((zone) => (
          <option key={zone} value={zone} />
        ))}
      </datalist>
    </>
  );
}

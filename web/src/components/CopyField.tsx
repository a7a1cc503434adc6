// A link or a token that is there to be copied.
import type { ReactNode } from 'react';
import { Field } from './Field';

export function CopyField(props: { label: string; hint: string; value: string }): ReactNode {
  return <Field {...props} readOnly onFocus={(event) => event.target.select()} />;
}

// Connects the text fields of a form to its values and to the errors of its command.
import type { ChangeEvent } from 'react';
import { fieldErrors } from './Notice';

export interface Bound {
  name: string;
  value: string;
  errors: string[];
  autoComplete: string;
  onChange: (event: ChangeEvent<HTMLInputElement | HTMLTextAreaElement>) => void;
}

export function binder<Name extends string>(values: Record<Name, string>, change: (values: Record<Name, string>) => void, error: unknown): (name: Name) => Bound {
  return (name) => ({ name, value: values[name], errors: fieldErrors(error, name), autoComplete: 'off', onChange: ({ target }) => change({ ...values, [name]: target.value }) });
}

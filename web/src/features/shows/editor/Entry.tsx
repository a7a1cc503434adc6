// A field of the editor. Its text is applied on Enter or on leaving it, so that "12" never is "1".
import { t } from '@lingui/core/macro';
import { type ComponentProps, type ReactNode, useState } from 'react';
import { Field } from '@/components/Field';
import { formatCount, hasDecimalComma } from '@/lib/format';
import { labelFault } from './checks';

/** Returns why the value was refused. */
export type Apply<T> = (value: T) => string | undefined;

type Props = Pick<ComponentProps<typeof Field>, 'label' | 'hint' | 'inputMode'>;

export function Entry({
  value,
  apply,
  ...field
}: Props & { value: string; apply: Apply<string> }): ReactNode {
  const [typed, setTyped] = useState<{ over: string; text: string; error?: string }>();
  const own = typed?.over === value ? typed : undefined;
  const finish = (): void => {
    const error =
      own && own.text !== value ? apply(own.text.trim().replace(/\s+/g, ' ')) : undefined;
    setTyped(own && error ? { ...own, error } : undefined);
  };
  return (
    <Field
      {...field}
      value={own?.text ?? value}
      errors={own?.error ? [own.error] : []}
      onChange={({ target }) => setTyped({ ...own, over: value, text: target.value })}
      onBlur={finish}
      onKeyDown={({ key }) => {
        if (key === 'Enter') finish();
        if (key === 'Escape') setTyped(undefined);
      }}
    />
  );
}

type NameProps = ComponentProps<typeof Entry> & { mayBeEmpty?: boolean };

export function NameEntry({ apply, mayBeEmpty, ...entry }: NameProps): ReactNode {
  const check: Apply<string> = (text) =>
    text === '' && !mayBeEmpty ? t`Enter a name.` : (labelFault(text) ?? apply(text));
  return <Entry {...entry} apply={check} />;
}

interface NumberProps extends Props {
  value: number;
  range: [least: number, most: number];
  hasFraction?: boolean;
  apply: Apply<number>;
}

export function NumberEntry({
  value,
  range,
  hasFraction,
  apply,
  ...field
}: NumberProps): ReactNode {
  const [least, most] = range.map(formatCount) as [string, string];
  const check: Apply<string> = (text) => {
    const number = Number(text.replace('−', '-').replace(',', '.') || NaN);
    if (number >= range[0] && number <= range[1] && (hasFraction || /^-?\d+$/.test(text)))
      return apply(number);
    return hasFraction
      ? t`Enter a number from ${least} to ${most}.`
      : t`Enter a whole number from ${least} to ${most}.`;
  };
  const shown = String(Number(value.toFixed(hasFraction ? 1 : 0))).replace(
    '.',
    hasDecimalComma() ? ',' : '.',
  );
  return (
    <Entry {...field} inputMode={range[0] < 0 ? 'text' : 'decimal'} value={shown} apply={check} />
  );
}

// One choice among a few, as radio buttons in a row.
import { type ReactNode, useId } from 'react';
import { Check } from './Check';
import css from './office.module.css';

interface Props<Value extends string> {
  legend: string;
  names: Partial<Record<NoInfer<Value>, string>>;
  value: Value;
  onChange: (value: NoInfer<Value>) => void;
}

export function RadioGroup<Value extends string>({
  legend,
  names,
  value,
  onChange,
}: Props<Value>): ReactNode {
  const group = useId();
  return (
    <fieldset className={css.group}>
      <legend>{legend}</legend>
      <div className={css.row}>
        {(Object.keys(names) as Value[]).map((each) => (
          <Check
            key={each}
            type="radio"
            name={group}
            checked={each === value}
            onChange={() => onChange(each)}
          >
            {names[each]}
          </Check>
        ))}
      </div>
    </fieldset>
  );
}

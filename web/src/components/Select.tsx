// A labelled select, styled like Field.
import { useId } from 'react';
import controls from './controls.module.css';

interface Props {
  label: string;
  hideLabel?: boolean;
  hint?: string;
  disabled?: boolean;
  value: string | number;
  options: [value: string | number, text: string][];
  onChange: (value: string) => void;
}

export function Select({ label, hideLabel, hint, options, onChange, ...select }: Props) {
  const id = useId();
  return (
    <div className={controls.field}>
      <label className={hideLabel ? 'visually-hidden' : controls.label} htmlFor={id}>
        {label}
      </label>
      <select id={id} className={controls.input} aria-describedby={hint && `${id}-hint`} onChange={(event) => onChange(event.target.value)} {...select}>
        {options.map(([value, text]) => (
          <option key={value} value={value}>
            {text}
          </option>
        ))}
      </select>
      {hint && (
        <p className={controls.hint} id={`${id}-hint`}>
          {hint}
        </p>
      )}
    </div>
  );
}

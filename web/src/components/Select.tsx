// A labelled select, styled like Field.
import { useId } from 'react';
import controls from './controls.module.css';

interface Props {
  label: string;
  hideLabel?: boolean;
  hint?: string;
  disabled?: boolean;
  errors?: string[];
  value: string | number;
  options: [value: string | number, text: string][];
  onChange: (value: string) => void;
}

export function Select({ label, hideLabel, hint, errors = [], options, onChange, ...select }: Props) {
  const id = useId();
  const described = [hint && `${id}-hint`, errors.length > 0 && `${id}-error`].filter(Boolean).join(' ');
  return (
    <div className={controls.field}>
      <label className={hideLabel ? 'visually-hidden' : controls.label} htmlFor={id}>
        {label}
      </label>
      <select id={id} className={controls.input} aria-invalid={errors.length > 0 || undefined} aria-describedby={described || undefined} onChange={(event) => onChange(event.target.value)} {...select}>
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
      {errors.length > 0 && (
        <p className={controls.error} id={`${id}-error`}>
          {errors.join(' ')}
        </p>
      )}
    </div>
  );
}

// A labelled text of several lines, with its errors below it as in Field.
import { type ReactNode, type TextareaHTMLAttributes, useId } from 'react';
import css from './controls.module.css';

interface Props extends TextareaHTMLAttributes<HTMLTextAreaElement> {
  label: string;
  hint?: string;
  errors: string[];
}

export function TextArea({ label, hint, errors, ...area }: Props): ReactNode {
  const id = useId();
  const described = [hint && `${id}-hint`, errors.length > 0 && `${id}-error`].filter(Boolean).join(' ');
  return (
    <div className={css.field}>
      <label className={css.label} htmlFor={id}>
        {label}
      </label>
      <textarea id={id} className={css.input} rows={3} dir="auto" aria-invalid={errors.length > 0} aria-describedby={described || undefined} {...area} />
      {hint && (
        <p className={css.hint} id={`${id}-hint`}>
          {hint}
        </p>
      )}
      {errors.length > 0 && (
        <p className={css.error} id={`${id}-error`}>
          {errors.join(' ')}
        </p>
      )}
    </div>
  );
}

// A checkbox or a radio button with its label.
import type { InputHTMLAttributes, ReactNode } from 'react';
import css from './office.module.css';

export function Check({ children, ...input }: InputHTMLAttributes<HTMLInputElement>): ReactNode {
  return (
    <label className={css.check}>
      <input type="checkbox" {...input} />
      <span>{children}</span>
    </label>
  );
}

// Buttons that each open one form below them, so a double click sends nothing.
import { type ReactNode, useState } from 'react';
import { Button } from './Button';
import css from './controls.module.css';

export interface Disclosed {
  label: string;
  form: (close: () => void) => ReactNode;
}

/** `about` tells a screen reader which row of a list the buttons belong to. */
export function Disclosure({ about, items }: { about?: string; items: (Disclosed | false)[] }): ReactNode {
  const [open, setOpen] = useState<string>();
  const offered = items.filter((item) => item !== false);
  const shown = offered.find(({ label }) => label === open);
  if (offered.length === 0) return null;
  return (
    <>
      <div className={css.actions}>
        {offered.map(({ label }) => (
          <Button key={label} aria-expanded={open === label} aria-label={about && `${label} ${about}`} onClick={() => setOpen(open === label ? undefined : label)}>
            {label}
          </Button>
        ))}
      </div>
      {shown && (
        <div key={open} className={css.disclosed}>
          {shown.form(() => setOpen(undefined))}
        </div>
      )}
    </>
  );
}

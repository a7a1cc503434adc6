// The first and the last day of the shows to list.
import { t } from '@lingui/core/macro';
import { type ReactNode, useState } from 'react';
import { Field } from '@/components/Field';
import css from './posters.module.css';

interface Props {
  from: string;
  to: string;
  onChange: (change: Record<string, string>) => void;
}

export function Period({ from, to, onChange }: Props): ReactNode {
  return (
    <div className={css.period}>
      <Day label={t`From`} value={from} onChange={(day) => onChange({ from: day })} />
      <Day label={t`Until`} value={to} onChange={(day) => onChange({ to: day })} />
    </div>
  );
}

function Day({ label, value, onChange }: { label: string; value: string; onChange: (day: string) => void }): ReactNode {
  const [unfinished, setUnfinished] = useState('');
  const type = (day: string): void => {
    const isWhole = !day.startsWith('0'); // a year that is still being typed begins with zeros
    setUnfinished(isWhole ? '' : day);
    if (isWhole) onChange(day);
  };
  return <Field type="date" max="9999-12-31" label={label} value={unfinished || value} onChange={(event) => type(event.target.value)} />;
}

import { t } from '@lingui/core/macro';
import type { ComponentProps, ReactNode } from 'react';
import { useLiveState } from '@/lib/liveState';
import { Link } from '@/lib/router';
import css from './controls.module.css';

export type ButtonLook = 'primary' | 'plain' | 'danger' | 'stamped' | 'quiet';

interface Props extends ComponentProps<'button'> {
  look?: ButtonLook;
  busy?: boolean; // its command is on the way: it takes no further click, but keeps the focus
  wide?: boolean;
}

export function Button({ look = 'plain', busy = false, wide, className, children, onClick, ...rest }: Props) {
  const isAway = useLiveState() === 'offline'; // then nothing is being done yet, whatever it says
  return (
    <button
      type="button"
      className={[css.button, css[look], wide && css.wide, className].filter(Boolean).join(' ')}
      aria-busy={busy}
      aria-disabled={busy || undefined}
      onClick={(event) => (busy ? event.preventDefault() : onClick?.(event))}
      {...rest}
    >
      {busy && <span className={css.spinner} aria-hidden="true" />}
      <span>{busy && isAway ? t`Waiting for the connection` : children}</span>
    </button>
  );
}

export function ButtonLink(props: { to: string; look?: ButtonLook; onClick?: () => void; children: ReactNode }) {
  return (
    <Link to={props.to} onClick={props.onClick} className={`${css.button} ${css[props.look ?? 'plain']}`}>
      {props.children}
    </Link>
  );
}

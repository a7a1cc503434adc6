// Asks for a code. Most buyers have none, so the form is loaded on demand.
import { t } from '@lingui/core/macro';
import { lazy, type ReactNode, Suspense, useState } from 'react';
import { Button } from '@/components/Button';
import { patiently } from '@/lib/patiently';
import css from '../shows.module.css';
import type { CodeUse } from './useCode';

const CodeForm = lazy(async () => ({ default: (await patiently(() => import('./CodeForm'))).CodeForm }));

export function CodeEntry({ code }: { code: CodeUse }): ReactNode {
  const [isAsked, setAsked] = useState(false);
  const opener = (
    <Button look="quiet" onClick={() => setAsked(true)}>
      {t`Have a promo code?`}
    </Button>
  );
  return <div className={css.code}>{isAsked || code.text ? <Suspense fallback={opener}><CodeForm code={code} takesFocus={isAsked} /></Suspense> : opener}</div>;
}

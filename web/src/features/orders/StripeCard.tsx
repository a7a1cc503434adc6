import { t } from '@lingui/core/macro';
import { useEffect, useRef, useState } from 'react';
import { Button } from '@/components/Button';
import { Notice } from '@/components/Notice';
import { useCurrency, useCurrentUser } from '@/lib/session';
import { useShop } from '@/lib/shop';
import css from './OrderView.module.css';
import { type CardForm, mountCard, mountPayment } from './stripe';

interface Props {
  publishableKey: string;
  total: number;
  onReady: (form: CardForm | null) => void;
}

export function StripeCard({ publishableKey, total, onReady }: Props) {
  const target = useRef<HTMLDivElement>(null);
  const [state, setState] = useState<'loading' | 'ready' | 'failed'>('loading');
  const [attempt, setAttempt] = useState(0);
  const email = useCurrentUser()?.email;
  const methods = useShop().paymentMethods;
  const { code, decimals } = useCurrency();
  const ready = useRef(onReady);
  useEffect(() => {
    ready.current = onReady;
  });
  useEffect(() => {
    let form: CardForm | null = null;
    let gone = false;
    const element = target.current;
    if (!element) return;
    const mounting = methods ? mountPayment(publishableKey, element, total, { code, decimals }, methods) : mountCard(publishableKey, element, email);
    mounting.then(
      (mounted) => {
        if (gone) return mounted.remove();
        form = mounted;
        setState('ready');
        ready.current(form);
      },
      () => !gone && setState('failed'),
    );
    return () => {
      gone = true;
      form?.remove();
      ready.current(null);
    };
  }, [publishableKey, email, attempt, methods, total, code, decimals]);

  const again = () => {
    setState('loading');
    setAttempt(attempt + 1);
  };
  return (
    <div>
      <div ref={target} className={css.stripe} role="group" aria-label={t`Card`} hidden={state === 'failed'} />
      {state === 'loading' && <p className="soft">{t`Loading Stripe’s card form`}</p>}
      {state === 'failed' && (
        <Notice tone="bad" actions={<Button onClick={again}>{t`Try again`}</Button>}>
          {t`Stripe’s card form could not be loaded. Check that nothing blocks js.stripe.com.`}
        </Notice>
      )}
    </div>
  );
}

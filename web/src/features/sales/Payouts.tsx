// The seller's payout account and its onboarding. Nothing is shown in a shop without payouts.
import { useMutation } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { Button } from '@/components/Button';
import { Field } from '@/components/Field';
import { Form } from '@/components/Form';
import { ErrorNotice, fieldErrors, Notice } from '@/components/Notice';
import { language } from '@/lib/format';
import { payoutTexts } from '@/lib/payoutTexts';
import { useConfig } from '@/lib/session';
import { startOnboarding, usePayoutAccount } from './api';
import css from './sales.module.css';

const words = payoutTexts.payouts;

/** `whenActive` are the actions of a seller whose account is ready. */
export function Payouts({ whenActive }: { whenActive?: ReactNode }): ReactNode {
  const { connect = false, platformFeeBasisPoints = 0 } = useConfig();
  const account = usePayoutAccount(connect);
  const status = account.data?.status;
  if (!status || status === 'disabled') return <ErrorNotice error={account.failureReason} />;
  const percent = (platformFeeBasisPoints / 10_000).toLocaleString(language, { style: 'percent', maximumFractionDigits: 2 });
  const fee = platformFeeBasisPoints > 0 && <p>{words.fee(percent)}</p>;
  if (status === 'active') return <Notice tone="good" title={words.active} actions={whenActive}>{fee}</Notice>;
  return (
    <Notice tone="wait" title={words[status].title}>
      <p>{words[status].body}</p>
      {fee}
      <Onboarding status={status} />
    </Notice>
  );
}

function Onboarding({ status }: { status: 'none' | 'pending' }): ReactNode {
  const [country, setCountry] = useState('');
  const start = useMutation({ mutationFn: startOnboarding });
  const submit = (): void => start.mutate(country.trim().toLowerCase(), { onSuccess: (url) => window.location.assign(url) });
  return (
    <div className={css.narrow}>
      <Form label={words[status].action} error={start.error} onSubmit={submit}>
        <ErrorNotice error={start.error} fields={status === 'none' ? ['country'] : []} />
        {status === 'none' && (
          <Field
            label={words.country}
            hint={words.countryHint}
            errors={fieldErrors(start.error, 'country')}
            autoComplete="country"
            value={country}
            onChange={(event) => setCountry(event.target.value)}
          />
        )}
        <Button look="primary" type="submit" busy={start.isPending}>
          {words[status].action}
        </Button>
      </Form>
    </div>
  );
}

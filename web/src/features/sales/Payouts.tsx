// The seller's payout account and its onboarding. Nothing is shown in a shop without payouts.
import { t } from '@lingui/core/macro';
import { useMutation } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { Button } from '@/components/Button';
import { Field } from '@/components/Field';
import { Form } from '@/components/Form';
import { ErrorNotice, fieldErrors, Notice } from '@/components/Notice';
import { locale } from '@/lib/format';
import { useSeller } from '@/lib/seller';
import { useConfig } from '@/lib/session';
import { startOnboarding, usePayoutAccount } from './api';
import css from './sales.module.css';

const onboardingSteps = () => ({
  none: { title: t`Set up payouts before you sell`, body: t`Stripe verifies who you are and asks where to send your money.`, action: t`Set up payouts` },
  pending: { title: t`Your payout account is not ready yet`, body: t`Stripe needs more details, or is still checking them.`, action: t`Continue setup` },
});

/** `whenActive` are the actions of a seller whose account is ready. With `false`, such a seller is shown nothing. */
export function Payouts({ whenActive }: { whenActive?: ReactNode }): ReactNode {
  const { connect = false, platformFeeBasisPoints = 0 } = useConfig();
  const { may } = useSeller();
  const account = usePayoutAccount(connect);
  const status = account.data?.status;
  if (!status || status === 'disabled') return <ErrorNotice error={account.failureReason} />;
  const percent = (platformFeeBasisPoints / 10_000).toLocaleString(locale(), { style: 'percent', maximumFractionDigits: 2 });
  const fee = platformFeeBasisPoints > 0 && <p>{t`The platform fee is ${percent} of each sale.`}</p>;
  if (status === 'active') return whenActive !== false && <Notice tone="good" title={t`Payouts are set up`} actions={whenActive}>{fee}</Notice>;
  return (
    <Notice tone="wait" title={onboardingSteps()[status].title}>
      <p>{onboardingSteps()[status].body}</p>
      {fee}
      {may('own') ? <Onboarding status={status} /> : <p>{t`Only an owner of the organisation can do this.`}</p>}
    </Notice>
  );
}

function Onboarding({ status }: { status: 'none' | 'pending' }): ReactNode {
  const [country, setCountry] = useState('');
  const { organisation } = useSeller();
  const start = useMutation({ mutationFn: (code: string) => startOnboarding(code, organisation) });
  const submit = (): void => start.mutate(country.trim().toLowerCase(), { onSuccess: (url) => window.location.assign(url) });
  return (
    <div className={css.narrow}>
      <Form label={onboardingSteps()[status].action} error={start.error} onSubmit={submit}>
        <ErrorNotice error={start.error} fields={status === 'none' ? ['country'] : []} />
        {status === 'none' && (
          <Field
            label={t`Country`}
            hint={t`Its two-letter code, such as DE. Leave it empty for the shop’s country. It cannot be changed later.`}
            errors={fieldErrors(start.error, 'country')}
            autoComplete="country"
            value={country}
            onChange={(event) => setCountry(event.target.value)}
          />
        )}
        <Button look="primary" type="submit" busy={start.isPending}>
          {onboardingSteps()[status].action}
        </Button>
      </Form>
    </div>
  );
}

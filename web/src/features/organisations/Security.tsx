// The organisation's rule on second factors.
import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { ButtonLink } from '@/components/Button';
import { CommandForm } from '@/components/CommandForm';
import { Notice } from '@/components/Notice';
import { Empty, Section } from '@/components/Page';
import { useAccount } from '@/lib/account';
import { announce } from '@/lib/announce';
import { useSeller } from '@/lib/seller';
import { type Team, useChange } from './api';
import css from './organisations.module.css';

function SetUpLink(): ReactNode {
  return <ButtonLink to="/account">{t`Set up your own second factor`}</ButtonLink>;
}

export function Security({ team }: { team: Team }): ReactNode {
  const change = useChange();
  const account = useAccount();
  const isRequired = team.requiresSecondFactor === true;
  const toggle = async (): Promise<void> => {
    await change('PUT', '/second-factor', { required: !isRequired });
    announce(isRequired ? t`A second factor is optional.` : t`Every member needs a second factor.`);
  };
  return (
    <Section title={t`Second factor`}>
      <p className={css.about}>
        {isRequired
          ? t`Every member needs a second factor.`
          : t`You can require a second factor. Members without one then cannot work for the organisation until they have set one up.`}
      </p>
      <div className={css.narrow}>
        {account &&
          (account.secondFactor ? (
            <CommandForm
              label={isRequired ? t`Stop requiring it` : t`Require a second factor`}
              look="plain"
              fields={[]}
              run={toggle}
            />
          ) : (
            <SetUpLink />
          ))}
      </div>
    </Section>
  );
}

/** Whether the chosen organisation requires a second factor that the user does not have. */
export function useLacksSecondFactor(): boolean {
  const isRequired = useSeller().requiresSecondFactor === true;
  const account = useAccount(isRequired);
  return isRequired && account !== undefined && !account.secondFactor;
}

export function MissingSecondFactor({ isPage }: { isPage: boolean }): ReactNode {
  const title = t`This organisation requires a second factor`;
  return isPage ? (
    <Empty page name={title} title={title} action={<SetUpLink />} />
  ) : (
    <Notice tone="wait" title={title} actions={<SetUpLink />} />
  );
}

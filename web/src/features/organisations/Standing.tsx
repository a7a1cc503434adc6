// Naming, founding and leaving an organisation.
import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { CommandForm } from '@/components/CommandForm';
import { Section } from '@/components/Page';
import { announce } from '@/lib/announce';
import { isolated } from '@/lib/format';
import { once } from '@/lib/intent';
import { useEnter } from '@/lib/organisations';
import type { Organisation } from '@/lib/schema';
import { useSeller } from '@/lib/seller';
import { useConfig, useCurrentUser } from '@/lib/session';
import { useChange } from './api';
import css from './organisations.module.css';

type Values = Record<string, string>;

export function Naming(): ReactNode {
  const { name, approved } = useSeller();
  const change = useChange();
  const { sellersNeedApproval, singleVenue } = useConfig();
  const losesApproval = sellersNeedApproval && !singleVenue && approved && name !== '';
  const question = { question: t`Rename the organisation?`, consequence: t`The new name needs a new approval. Until then you cannot publish drafts or list tickets.`, yes: t`Yes, rename it`, no: t`Keep the name` };
  return (
    <Section title={name ? t`Rename` : t`Name your own organisation`}>
      {!name && <p className={css.about}>{t`With a name, you can invite members and create API keys. Members see what you sell, including your private resales.`}</p>}
      <div className={css.narrow}>
        <CommandForm
          label={t`Save the name`}
          look={name ? 'plain' : 'primary'}
          fields={[{ name: 'name', label: name ? t`New name` : t`Name`, dir: 'auto', autoComplete: 'organization' }]}
          confirm={losesApproval ? question : undefined}
          run={(values: Values) => change('PUT', '', { name: values.name ?? '' }).then(() => announce(t`The name is saved.`))}
        />
      </div>
    </Section>
  );
}

export function Founding(): ReactNode {
  const enter = useEnter();
  const found = async ({ name = '' }: Values): Promise<void> => {
    const founded = await once<Organisation>('found', '/api/organisations', { name });
    enter(founded);
    announce(t`You now work for ${{ name: isolated(founded.name) }}.`);
  };
  return (
    <Section title={t`Found a separate organisation`}>
      <p className={css.about}>{t`This suits a venue or a company. It has its own shows and money, and can change owners.`}</p>
      <div className={css.narrow}>
        <CommandForm label={t`Found the organisation`} look="plain" fields={[{ name: 'name', label: t`Name of the new organisation`, dir: 'auto', autoComplete: 'off' }]} run={found} />
      </div>
    </Section>
  );
}

export function Leaving(): ReactNode {
  const change = useChange();
  const userId = useCurrentUser()?.id ?? '';
  const question = { question: t`Leave this organisation?`, consequence: t`You need a new invitation to come back. The API keys and invitations that you made will end.`, yes: t`Yes, leave`, no: t`Stay` };
  return (
    <Section title={t`Leave`}>
      <div className={css.narrow}>
        <CommandForm label={t`Leave the organisation`} look="danger" fields={[]} confirm={question} run={() => change('DELETE', `/members/${encodeURIComponent(userId)}`)} />
      </div>
    </Section>
  );
}

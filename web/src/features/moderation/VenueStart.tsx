// In a venue's shop that has no organisation yet: the first step, which is its name.
import { useQueryClient } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { CommandForm } from '@/components/CommandForm';
import { Notice } from '@/components/Notice';
import { Panel, Section } from '@/components/Page';
import { as_operator, command } from '@/lib/api';
import { once } from '@/lib/intent';
import { keys } from '@/lib/keys';
import { useEnter } from '@/lib/organisations';
import { navigate } from '@/lib/router';
import type { Organisation, Schemas } from '@/lib/schema';
import { applyShop, type ShopIdentity, useShop } from '@/lib/shop';
import { useAdmin } from './useAdmin';

export function VenueStart({ token }: { token: string }): ReactNode {
  const client = useQueryClient();
  const enter = useEnter();
  const { colour, email, phone } = useShop();
  const known = useAdmin<Schemas['OperatorOrganisation'][]>('organisations?limit=1', token).data;
  if (known?.length !== 0) return null;
  if (token !== as_operator)
    return <Notice>Sign in with an operator’s account to set up the venue.</Notice>;

  // The organisation comes last, because this form is gone once it exists.
  async function found({ name = '' }: Record<string, string>): Promise<void> {
    const shop = await command<ShopIdentity>('PUT', '/api/admin/shop', {
      body: { name, colour, email, phone },
      bearer: token,
    });
    client.setQueryData(keys.shop, applyShop(shop));
    enter(await once<Organisation>('venue', '/api/organisations', { name }, { bearer: token }));
    navigate('/office');
  }
  return (
    <Section title="Set up your venue">
      <Panel>
        <CommandForm
          label="Continue"
          fields={[
            {
              name: 'name',
              label: 'Name of the venue',
              hint: 'Buyers see it on the shop’s pages, tickets and mail.',
              autoComplete: 'organization',
            },
          ]}
          run={found}
        />
      </Panel>
    </Section>
  );
}

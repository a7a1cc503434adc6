// Where the link of a gift leads. Its token is kept in the tab while the recipient signs in.
import { t } from '@lingui/core/macro';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { ButtonLink } from '@/components/Button';
import { CommandForm } from '@/components/CommandForm';
import { ErrorNotice, Notice } from '@/components/Notice';
import { Page, PageHead, Panel } from '@/components/Page';
import { send } from '@/lib/api';
import { once } from '@/lib/intent';
import { keys } from '@/lib/keys';
import { useLinkToken } from '@/lib/linkToken';
import { occasionText } from '@/lib/occasion';
import { navigate, wayIn } from '@/lib/router';
import type { Schemas } from '@/lib/schema';
import { seatText } from '@/lib/seat';
import { useCurrentUser } from '@/lib/session';
import { readStored, writeStored } from '@/lib/storage';

const storage_name = 'usher:gift';
const keep = (token: string): void => writeStored('session', storage_name, token);

export function GiftPage(): ReactNode {
  useLinkToken('token', keep);
  const user = useCurrentUser();
  const client = useQueryClient();
  const body = { token: readStored<string>('session', storage_name) ?? '' };
  const { data: tickets, failureReason } = useQuery({
    queryKey: ['gift', body],
    queryFn: async () => (await send<Schemas['GiftTicket'][]>('POST', '/api/gifts/preview', { body, actsFor: null })).data.sort((a, b) => a.id.localeCompare(b.id)),
    gcTime: 0,
  });
  async function accept(): Promise<void> {
    await once('accept-gift', '/api/gifts/accept', body).finally(() => client.invalidateQueries({ queryKey: keys.orders }));
    navigate('/wallet', { replace: true });
  }
  return (
    <Page title={t`A gift for you`} narrow>
      <PageHead title={t`A gift for you`} />
      <ErrorNotice error={failureReason} />
      {tickets && (
        <Panel>
          {tickets.map((ticket) => (
            <p key={ticket.id} dir="auto">
              <strong>{ticket.show?.title ?? ticket.title}</strong>
              <br />
              {[occasionText(ticket.show), seatText(ticket)].filter(Boolean).join(' · ')}
            </p>
          ))}
          {tickets.some(({ test }) => test) && <Notice>{t`This is a test. It is not valid once the shop takes real money.`}</Notice>}
          {user ? (
            <CommandForm label={t`Accept the gift`} fields={[]} run={accept} />
          ) : (
            <>
              <ButtonLink look="primary" to={wayIn('signup')}>{t`Create an account to accept it`}</ButtonLink>
              <ButtonLink to={wayIn()}>{t`Sign in`}</ButtonLink>
            </>
          )}
        </Panel>
      )}
    </Page>
  );
}

// Shows an invitation, and accepts it once the visitor is signed in.
import { t } from '@lingui/core/macro';
import { useMutation, useQuery } from '@tanstack/react-query';
import { type ReactNode, useEffect, useState } from 'react';
import { Button, ButtonLink } from '@/components/Button';
import { ErrorNotice, Notice } from '@/components/Notice';
import { LoadFailure, Panel, TicketSkeletons } from '@/components/Page';
import { ProofOffer, useProofHelps } from '@/components/ProveAddress';
import { announce } from '@/lib/announce';
import { command, hasStatus, send } from '@/lib/api';
import { isolated } from '@/lib/format';
import { useEnter } from '@/lib/organisations';
import { navigate, wayIn } from '@/lib/router';
import type { Organisation } from '@/lib/schema';
import { useCurrentUser } from '@/lib/session';
import { readStored, removeStored, writeStored } from '@/lib/storage';
import { roleNames, roleRights } from './roles';

// The token waits in the browser while the visitor signs in. In the return address it would reach the server's log.
const storage_name = 'usher:invitation';
const findToken = (): string => new URLSearchParams(window.location.hash.slice(1)).get('token') ?? readStored<string>('local', storage_name) ?? '';

function useToken(): string {
  const [token, setToken] = useState(findToken);
  useEffect(() => writeStored('local', storage_name, token), [token]);
  useEffect(() => {
    const follow = (): void => setToken(findToken());
    window.addEventListener('hashchange', follow);
    return () => window.removeEventListener('hashchange', follow);
  }, []);
  return token;
}

export function Join(): ReactNode {
  const user = useCurrentUser();
  const token = useToken();
  const enter = useEnter();
  const { data: offer, failureReason, refetch } = useQuery({
    queryKey: ['invitation', token],
    queryFn: async () => (await send<Pick<Organisation, 'name' | 'role'>>('POST', '/api/invitations/look-up', { body: { token }, actsFor: null })).data,
    gcTime: 0,
  });
  const accept = useMutation({ mutationFn: () => command<Organisation>('POST', '/api/invitations/accept', { body: { token } }) });
  const needsProof = useProofHelps(accept.error);
  const onSuccess = (joined: Organisation): void => {
    removeStored('local', storage_name);
    enter(joined);
    navigate('/office', { replace: true });
    announce(t`You now work for ${{ name: isolated(joined.name) }}.`);
  };
  if (hasStatus(failureReason, 400)) return <Notice tone="bad">{t`This invitation is incomplete, has expired or was already used. Ask for a new one.`}</Notice>;
  if (!offer) return failureReason ? <LoadFailure error={failureReason} retry={() => void refetch()} /> : <TicketSkeletons count={1} />;
  return (
    <Panel>
      <h2 dir="auto">{offer.name}</h2>
      <p>
        <strong>{t`Your role: ${{ role: roleNames()[offer.role] }}.`}</strong> <span>{roleRights()[offer.role]}</span>
      </p>
      <ErrorNotice error={accept.error} />
      <ProofOffer error={accept.error} />
      {user ? (
        <Button look={needsProof ? 'plain' : 'primary'} busy={accept.isPending} onClick={() => accept.mutate(undefined, { onSuccess })}>
          {t`Accept the invitation`}
        </Button>
      ) : (
        <>
          <ButtonLink look="primary" to={wayIn('signup')}>
            {t`Sign up to accept`}
          </ButtonLink>
          <ButtonLink to={wayIn()}>{t`Sign in to accept`}</ButtonLink>
        </>
      )}
    </Panel>
  );
}

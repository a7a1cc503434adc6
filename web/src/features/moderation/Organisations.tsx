// The organisations that have a name, which the operator can approve, block and unblock.
import { useQueryClient } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { Button } from '@/components/Button';
import { CommandForm, type Question } from '@/components/CommandForm';
import { type Disclosed, Disclosure } from '@/components/Disclosure';
import { ErrorNotice } from '@/components/Notice';
import { Section } from '@/components/Page';
import { announce } from '@/lib/announce';
import type { components } from '@/lib/api-types';
import { formatDateTime, isolated } from '@/lib/format';
import { once } from '@/lib/intent';
import { useConfig } from '@/lib/session';
import css from './moderation.module.css';
import { reason_field, type Tools } from './Offers';
import { Row } from './Row';
import { useAdminList } from './useAdmin';

type Organisation = components['schemas']['OperatorOrganisation'];

const blocking: Question = {
  question: 'Block this organisation?',
  consequence: 'Its sales stop, its payouts are frozen, and its members and API keys are locked out. Its staff links end, and unblocking does not bring those back.',
  yes: 'Yes, block it',
  no: 'Do not block',
};

const giving_back: Question = {
  question: 'Replace all owners?',
  consequence: 'This account becomes the only owner. Every API key, invitation and staff link ends.',
  yes: 'Yes, give it back',
  no: 'Keep the owners',
};

const rulings = {
  owner: { label: 'Give back…', submit: 'Give back', done: 'The organisation has its new owner.', confirm: giving_back },
  approve: { label: 'Approve…', submit: 'Approve', done: 'The organisation is approved.', confirm: undefined },
  block: { label: 'Block…', submit: 'Block', done: 'The organisation is blocked.', confirm: blocking },
  unblock: { label: 'Unblock…', submit: 'Unblock', done: 'The organisation is unblocked. Its members resume the shows.', confirm: undefined },
};

export function Organisations({ tools }: { tools: Tools }): ReactNode {
  const list = useAdminList<Organisation>('organisations', tools.token, 10);
  const all = list.data?.pages.flatMap((page) => page.data);
  return (
    <Section title="Organisations">
      <ErrorNotice error={list.failureReason} />
      {all?.length === 0 && !list.hasNextPage && <p className="soft">No organisation has a name yet.</p>}
      <ul className={css.rows}>
        {/* A renamed organisation gets a new row, so an open form never approves a name that came later. */}
        {all?.map((organisation) => <Entry key={`${organisation.id} ${organisation.name}`} organisation={organisation} tools={tools} />)}
      </ul>
      {list.hasNextPage && (
        <Button busy={list.isFetchingNextPage} onClick={() => void list.fetchNextPage()}>
          Show more
        </Button>
      )}
    </Section>
  );
}

function Entry({ organisation: { id, name, approved, blocked, personal, members, createdAt }, tools: { token, statements } }: { organisation: Organisation; tools: Tools }): ReactNode {
  const client = useQueryClient();
  const { sellersNeedApproval } = useConfig();
  const offer = (ruling: keyof typeof rulings): Disclosed => {
    const { label, submit, done, confirm } = rulings[ruling];
    const path = `/api/admin/organisations/${encodeURIComponent(id)}/${ruling}`;
    const run = async ({ reason = '', email }: Record<string, string>, close: () => void): Promise<void> => {
      try {
        await once(path, path, ruling === 'approve' ? { reason, name } : { reason, email }, { bearer: token, own: false });
        announce(done);
        close();
      } finally {
        void client.invalidateQueries({ queryKey: ['admin'] });
      }
    };
    const fields = [...(ruling === 'owner' ? [{ name: 'email', label: 'Address of the new owner’s account', type: 'email', autoComplete: 'off' }] : []), reason_field];
    return { label, form: (close) => <CommandForm label={submit} look={confirm ? 'danger' : 'primary'} fields={fields} confirm={confirm} run={(values) => run(values, close)} /> };
  };
  const standing = [blocked ? 'Blocked' : undefined, approved ? 'Approved' : sellersNeedApproval ? 'Waits for approval' : 'Not approved'];
  const owners = members.filter(({ role }) => role === 'owner').map(({ userId }) => `Owner\u00a0${userId}`);
  return (
    <Row text={name} details={[...standing, members.length === 1 ? '1 member' : `${members.length} members`, formatDateTime(new Date(createdAt)), personal ? 'A user’s own' : id, ...owners]}>
      <Disclosure about={isolated(name)} items={[!approved && offer('approve'), offer(blocked ? 'unblock' : 'block'), offer('owner'), { label: 'Statements', form: () => statements(id) }]} />
    </Row>
  );
}

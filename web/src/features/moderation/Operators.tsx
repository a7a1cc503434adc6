// The accounts that operate the shop.
import { useQueryClient } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { CommandForm } from '@/components/CommandForm';
import { Disclosure } from '@/components/Disclosure';
import { ErrorNotice } from '@/components/Notice';
import { Section } from '@/components/Page';
import type { Account } from '@/lib/account';
import { send } from '@/lib/api';
import css from './moderation.module.css';
import { Row } from './Row';
import { useAdmin } from './useAdmin';

const reason = {
  name: 'reason',
  label: 'Reason',
  hint: 'Kept in the audit log.',
  autoComplete: 'off',
};
const address = {
  name: 'email',
  label: 'Address of the account',
  hint: 'Its owner must have signed in with a link once.',
  type: 'email',
  autoComplete: 'off',
};
const removal = {
  question: 'Remove this operator?',
  consequence: 'The account loses the control room at once, and stays open otherwise.',
  yes: 'Yes, remove',
  no: 'Keep',
};

function standingOf({ closed, blocked, secondFactor }: Account): string {
  if (closed) return 'Closed';
  if (blocked) return 'Blocked';
  return secondFactor ? 'Has a second factor' : 'Needs a second factor';
}

export function Operators({ token }: { token: string }): ReactNode {
  const client = useQueryClient();
  const list = useAdmin<Account[]>('operators', token);
  async function change(method: 'POST' | 'DELETE', below: string, body: object): Promise<void> {
    await send(method, `/api/admin/operators${below}`, { body, bearer: token, own: false });
    await client.invalidateQueries({ queryKey: ['admin'] });
  }
  return (
    <div className={css.tools}>
      <Section title="Operators">
        <ErrorNotice error={list.failureReason} />
        {list.data?.length === 0 && <p className="soft">No account is an operator yet.</p>}
        <ul className={css.rows}>
          {list.data?.map((account) => (
            <Row
              key={account.id}
              text={account.email ?? account.id}
              details={[standingOf(account)]}
            >
              <Disclosure
                about={account.email}
                items={[
                  {
                    label: 'Remove…',
                    form: () => (
                      <CommandForm
                        label="Remove this operator"
                        look="danger"
                        fields={[reason]}
                        confirm={removal}
                        run={(values) => change('DELETE', `/${account.id}`, values)}
                      />
                    ),
                  },
                ]}
              />
            </Row>
          ))}
        </ul>
      </Section>
      <Section title="Add an operator">
        <CommandForm
          label="Add operator"
          fields={[address, reason]}
          run={(values) => change('POST', '', values)}
          done="The account can open the control room once it has a second factor."
        />
      </Section>
    </div>
  );
}

// An organisation's API keys. A key's token is shown only after it was created.
import { t } from '@lingui/core/macro';
import { type ReactNode, useState } from 'react';
import { CommandForm } from '@/components/CommandForm';
import { CopyField } from '@/components/CopyField';
import { Disclosure } from '@/components/Disclosure';
import { Notice } from '@/components/Notice';
import { Section } from '@/components/Page';
import { announce } from '@/lib/announce';
import { formatDateTime } from '@/lib/format';
import type { Role } from '@/lib/schema';
import { useSeller } from '@/lib/seller';
import { type ApiKey, type Team, useChange } from './api';
import css from './organisations.module.css';
import { roleNames, RoleSelect } from './roles';

export function ApiKeys({ team: { keys } }: { team: Team }): ReactNode {
  const isOwner = useSeller().may('own');
  const change = useChange();
  const [role, setRole] = useState<Role>('box_office');
  const [created, setCreated] = useState<ApiKey>();
  const create = async ({ label = '' }: Record<string, string>, close: () => void): Promise<void> => {
    setCreated(await change<ApiKey>('POST', '/keys', { label: label.trim(), role }));
    close();
  };
  const revoke = async (id: string): Promise<void> => {
    await change('DELETE', `/keys/${id}`);
    if (id === created?.id) setCreated(undefined);
    announce(t`The key is revoked.`);
  };
  const creation = (close: () => void): ReactNode => (
    <>
      <RoleSelect value={role} onChange={setRole} />
      <CommandForm label={t`Create the key`} fields={[{ name: 'label', label: t`What is the key for?`, autoComplete: 'off' }]} run={(values) => create(values, close)} />
    </>
  );
  const revocation = (id: string): ReactNode => (
    <>
      <p>{t`Every program that uses this key stops working. This cannot be undone.`}</p>
      <CommandForm label={t`Revoke this key`} look="danger" fields={[]} run={() => revoke(id)} />
    </>
  );
  if (!isOwner && keys.length === 0) return null;
  return (
    <Section title={t`API keys`}>
      <p className={css.about}>{t`A key lets a program, such as your website, work for the organisation. It ends when the member who made it is no longer an owner.`}</p>
      {isOwner && <Disclosure items={[{ label: t`New key…`, form: creation }]} />}
      {created?.token && (
        <Notice key={created.id} tone="good" outcome title={<bdi>{created.label}</bdi>}>
          <CopyField label={t`Token`} hint={t`Copy it now. It is shown only once.`} value={created.token} />
        </Notice>
      )}
      {keys.length > 0 && (
        <ul className={css.rows}>
          {keys.map(({ id, label, role: held, createdAt }) => (
            <li key={id}>
              <p>
                <bdi>{label}</bdi>
                <small>{`${roleNames()[held]} · ${formatDateTime(new Date(createdAt))}`}</small>
              </p>
              {isOwner && <Disclosure about={label} items={[{ label: t`Revoke…`, form: () => revocation(id) }]} />}
            </li>
          ))}
        </ul>
      )}
    </Section>
  );
}

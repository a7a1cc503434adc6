// The seller creates and revokes links for door staff.
import { t } from '@lingui/core/macro';
import { useMutation, useQuery } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { Button } from '@/components/Button';
import { Field } from '@/components/Field';
import { Form } from '@/components/Form';
import { ErrorNotice } from '@/components/Notice';
import { Section } from '@/components/Page';
import { send } from '@/lib/api';
import type { StaffLink } from '@/lib/schema';
import css from './admission.module.css';
import { QrCode } from '@/components/QrCode';
import { Row } from './Scanner';

const scopeNames = () => ({ all: t`All your tickets`, here: t`This show`, other: t`One show` });

const path = '/api/staff-links';

export function StaffLinks({ userId, organisation, showId }: { userId: string; organisation: string | undefined; showId: string | undefined }): ReactNode {
  const [label, setLabel] = useState('');
  const links = useQuery({ queryKey: ['staff-links', userId, organisation], queryFn: async () => (await send<StaffLink[]>('GET', path, { own: true, organisation })).data });
  const onSettled = (): void => void links.refetch();
  const create = useMutation({ mutationFn: async () => (await send<StaffLink>('POST', path, { body: { label: label.trim(), showId }, organisation })).data, onSettled });
  const revoke = useMutation({ mutationFn: (id: string) => send('DELETE', `${path}/${id}`, { organisation }), onSettled });
  const address = create.data?.path && create.data.id !== revoke.variables ? window.location.origin + create.data.path : null;
  return (
    <Section title={t`Staff links`}>
      <p className="soft">{t`A link opens this scanner without an account, and can do nothing else. It ends when whoever made it leaves the team or loses the role.`}</p>
      <div className={css.inline}>
        <Form label={t`Create link`} error={null} onSubmit={() => create.mutate()}>
          <Field label={t`Who or where is it for?`} maxLength={60} value={label} onChange={(event) => setLabel(event.target.value)} />
          <Button type="submit" busy={create.isPending}>
            {t`Create link`}
          </Button>
        </Form>
      </div>
      <ErrorNotice error={create.error ?? revoke.error} />
      {address && (
        <div className={css.stack}>
          <Field label={t`Copy this link or scan it with the staff’s phone. It is shown only once.`} readOnly value={address} onFocus={(event) => event.target.select()} />
          <QrCode text={address} label={t`Staff links`} />
        </div>
      )}
      <ul className={css.rows}>
        {links.data?.map((link) => (
          <Row key={link.id} lines={[link.label || t`Unnamed link`, scopeNames()[!link.showId ? 'all' : link.showId === showId ? 'here' : 'other']]}>
            <Button look="danger" busy={revoke.isPending && revoke.variables === link.id} onClick={() => revoke.mutate(link.id)}>
              {t`Revoke`}
            </Button>
          </Row>
        ))}
      </ul>
    </Section>
  );
}

// The seller creates and revokes links for door staff.
import { useMutation, useQuery } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { Button } from '@/components/Button';
import { Field } from '@/components/Field';
import { Form } from '@/components/Form';
import { ErrorNotice } from '@/components/Notice';
import { Section } from '@/components/Page';
import { doorTexts } from '@/lib/admissionTexts';
import { send } from '@/lib/api';
import type { StaffLink } from '@/lib/schema';
import css from './admission.module.css';
import { QrCode } from './QrCode';
import { Row } from './Scanner';

const path = '/api/staff-links';

export function StaffLinks({ userId, showId }: { userId: string; showId: string | undefined }): ReactNode {
  const [label, setLabel] = useState('');
  const links = useQuery({ queryKey: ['staff-links', userId], queryFn: async () => (await send<StaffLink[]>('GET', path, { own: true })).data });
  const onSettled = (): void => void links.refetch();
  const create = useMutation({ mutationFn: async () => (await send<StaffLink>('POST', path, { body: { label: label.trim(), showId } })).data, onSettled });
  const revoke = useMutation({ mutationFn: (id: string) => send('DELETE', `${path}/${id}`), onSettled });
  const address = create.data?.path && create.data.id !== revoke.variables ? window.location.origin + create.data.path : null;
  return (
    <Section title={doorTexts.links}>
      <p className="soft">{doorTexts.linksLead}</p>
      <div className={css.inline}>
        <Form label={doorTexts.create} error={null} onSubmit={() => create.mutate()}>
          <Field label={doorTexts.label} maxLength={60} value={label} onChange={(event) => setLabel(event.target.value)} />
          <Button type="submit" busy={create.isPending}>
            {doorTexts.create}
          </Button>
        </Form>
      </div>
      <ErrorNotice error={create.error ?? revoke.error} />
      {address && (
        <div className={css.stack}>
          <Field label={doorTexts.created} readOnly value={address} onFocus={(event) => event.target.select()} />
          <QrCode text={address} label={doorTexts.links} />
        </div>
      )}
      <ul className={css.rows}>
        {links.data?.map((link) => (
          <Row key={link.id} lines={[link.label || doorTexts.unnamed, doorTexts.scope[!link.showId ? 'all' : link.showId === showId ? 'here' : 'other']]}>
            <Button look="danger" busy={revoke.isPending && revoke.variables === link.id} onClick={() => revoke.mutate(link.id)}>
              {doorTexts.revoke}
            </Button>
          </Row>
        ))}
      </ul>
    </Section>
  );
}

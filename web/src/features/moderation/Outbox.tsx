// Mail that waits to be sent, and failed mail, which the operator can send again.
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { Button } from '@/components/Button';
import { ErrorNotice, Notice } from '@/components/Notice';
import { Section } from '@/components/Page';
import { announce } from '@/lib/announce';
import { send } from '@/lib/api';
import type { components } from '@/lib/api-types';
import { formatCount, formatDateTime } from '@/lib/format';
import css from './moderation.module.css';
import { Row } from './Row';
import { useAdmin, useAdminList } from './useAdmin';

const transports = { smtp: 'Sent by SMTP.', folder: 'Written to a folder.', off: 'Mail is off.' };

const outcomes: Record<string, string> = {
  rejected: 'Recipient refused',
  expired: 'Not delivered in time',
  suppressed: 'Held back by the limit on mail to one address',
};

type Summary = components['schemas']['Outbox'];
type Mail = NonNullable<Summary['failed']>[number];

const nameOf = ({ kind, title }: Pick<Mail, 'kind' | 'title'>): string => [kind.replaceAll('_', ' '), title].filter(Boolean).join(' · ');
const when = (at: string): string => formatDateTime(new Date(at));

export function Outbox({ token }: { token: string }): ReactNode {
  const { data: outbox } = useAdmin<Summary>('mail', token);
  // The section stays when its last mail has been sent again, because it says so.
  const [hadFailures, setHadFailures] = useState(false);
  if (!hadFailures && outbox?.failed?.length) setHadFailures(true);
  if (!outbox) return null;
  return (
    <>
      <Section title="Outgoing mail">
        <p>{transports[outbox.transport]} {`Waiting: ${formatCount(outbox.waiting)}.`}</p>
        <ul className={css.rows}>
          {outbox.next.map((mail) => (
            <Row key={mail.id} text={nameOf(mail)} details={[`To ${mail.userId}`, mail.about && `About ${mail.about}`, when(mail.queuedAt), mail.error && `Attempt ${mail.attempts}: ${mail.error}`]} />
          ))}
        </ul>
      </Section>
      {hadFailures && <FailedMail token={token} />}
    </>
  );
}

function FailedMail({ token }: { token: string }): ReactNode {
  const client = useQueryClient();
  const list = useAdminList<Mail>('mail/failed', token, 20);
  const resend = useMutation({
    mutationFn: ({ id }: Mail) => send('POST', `/api/admin/mail/${id}/resend`, { bearer: token, own: false }),
    onSuccess: (_, mail) => announce(`Queued again: ${nameOf(mail)}`),
    onSettled: () => client.invalidateQueries({ queryKey: ['admin'] }),
  });
  return (
    <Section title="Failed mail">
      <ErrorNotice error={resend.error ?? list.failureReason} />
      {resend.isSuccess && <Notice tone="good">{`Queued again: ${nameOf(resend.variables)}`}</Notice>}
      <ul className={css.rows}>
        {list.data?.pages.flatMap((page) => page.data).map((mail) => (
          <Row key={mail.id} text={nameOf(mail)} details={[`To ${mail.userId}`, mail.about && `About ${mail.about}`, when(mail.failedAt ?? mail.queuedAt), mail.outcome && outcomes[mail.outcome], mail.error]}>
            {mail.canResend ? (
              <Button busy={resend.isPending && resend.variables.id === mail.id} onClick={() => resend.mutate(mail)}>
                Send again
              </Button>
            ) : (
              <small>It cannot be sent again, because its link or offer has expired.</small>
            )}
          </Row>
        ))}
      </ul>
      {list.hasNextPage && (
        <Button busy={list.isFetchingNextPage} onClick={() => void list.fetchNextPage()}>
          Show more
        </Button>
      )}
    </Section>
  );
}

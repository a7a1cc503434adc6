// The node's health list. Failures are shown at once, and the rest on request.
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { Button } from '@/components/Button';
import { ErrorNotice, Notice } from '@/components/Notice';
import { as_operator, send } from '@/lib/api';
import type { Schemas } from '@/lib/schema';
import css from './operator.module.css';

const poll_ms = 10_000;
const queryKey = ['admin', 'health'];
const marks = { ok: 'OK', warning: 'Warning', failed: 'Failed' };

export function Health({ token }: { token: string }): ReactNode {
  const client = useQueryClient();
  const read = async (query = ''): Promise<Schemas['HealthItem'][]> =>
    (
      await send<Schemas['HealthItem'][]>('GET', `/api/admin/health${query}`, {
        bearer: token,
        fresh: true,
      })
    ).data;
  const { data } = useQuery({
    queryKey,
    queryFn: () => read(),
    refetchInterval: poll_ms,
    gcTime: 0,
  });
  const check = useMutation({
    mutationFn: () => read('?fresh=true'),
    onSuccess: (found) => client.setQueryData(queryKey, found),
  });
  if (!data) return null;
  // The node counts the operators only now and then, so it may not know this one yet.
  const items = data.filter(
    ({ name, status }) => name !== 'operators' || status === 'ok' || token !== as_operator,
  );
  const count = (wanted: keyof typeof marks): number =>
    items.filter(({ status }) => status === wanted).length;
  return (
    <>
      {items.map(
        ({ name, status, text, advice }) =>
          status === 'failed' && (
            <Notice key={name} tone="bad" title={text}>
              {advice}
            </Notice>
          ),
      )}
      {count('failed') > 0 && (
        <p className="soft">
          The package has its settings and secrets in <code>/etc/usher</code>. After a change, run{' '}
          <code>sudo systemctl restart usher</code> on the server.
        </p>
      )}
      <details className={css.health}>
        <summary>{`Health: ${count('failed')} failed, ${count('warning')} to look at, ${count('ok')} fine`}</summary>
        <ul>
          {items.map(
            ({ name, status, text, advice }) =>
              status !== 'failed' && (
                <li key={name}>
                  <strong>{marks[status]}:</strong> {text} {advice}
                </li>
              ),
          )}
        </ul>
        <ErrorNotice error={check.error} />
        <Button busy={check.isPending} onClick={() => check.mutate()}>
          Try the services now
        </Button>
      </details>
    </>
  );
}

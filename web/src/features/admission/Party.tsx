// Admits the other tickets of the holder who has just been scanned, once staff have counted the people.
import { plural, t } from '@lingui/core/macro';
import { useMutation } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { Button } from '@/components/Button';
import { Notice } from '@/components/Notice';
import { Select } from '@/components/Select';
import type { DoorTicket } from '@/lib/schema';
import css from './admission.module.css';
import type { Door, Scan } from './door';

export function Party({ door, scan }: { door: Door; scan: Scan }): ReactNode {
  const party = door.partyOf(scan.ticketId);
  const [chosen, setChosen] = useState(Infinity);
  const count = Math.min(chosen, party.length);
  const admit = useMutation({
    mutationFn: (tickets: DoorTicket[]) =>
      Promise.all(
        tickets.map(({ id, codeId }) =>
          door.check({ ticketId: id, codeId, late: scan.late }, scan.device),
        ),
      ),
    networkMode: 'always',
  });
  const refused = admit.data?.filter(({ state }) => state === 'refused') ?? [];
  const admitted = (admit.data?.length ?? 0) - refused.length;
  return (
    <>
      {admit.data && (
        <Notice
          tone={refused.length > 0 ? 'bad' : 'good'}
          title={plural(admitted, {
            one: '# more person is admitted',
            other: '# more people are admitted',
          })}
        >
          {refused.map(({ scanId, label, reason }) => (
            <p key={scanId} dir="auto">
              {[label, reason].filter(Boolean).join(': ')}
            </p>
          ))}
        </Notice>
      )}
      {party.length > 0 && (
        <div className={css.stack}>
          <Select
            label={plural(
              { count: party.length },
              {
                one: 'This holder has # more ticket. How many more people are here?',
                other: 'This holder has # more tickets. How many more people are here?',
              },
            )}
            value={count}
            options={party.map((_, i) => [i + 1, String(i + 1)])}
            onChange={(value) => setChosen(Number(value))}
          />
          <Button
            busy={admit.isPending}
            onClick={() => admit.mutate(party.slice(0, count))}
          >{t`Admit ${count} more`}</Button>
        </div>
      )}
    </>
  );
}

// Admits the other tickets of the holder who has just been scanned, once staff have counted the people.
import { plural, t } from '@lingui/core/macro';
import { useMutation } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { Button } from '@/components/Button';
import { Check } from '@/components/Check';
import { Notice } from '@/components/Notice';
import { Select } from '@/components/Select';
import { ticketNumber } from '@/lib/format';
import type { DoorTicket } from '@/lib/schema';
import css from './admission.module.css';
import type { Door, Scan } from './door';

export function Party({ door, scan }: { door: Door; scan: Scan }): ReactNode {
  const party = door.partyOf(scan.ticketId);
  const [chosen, setChosen] = useState(Infinity);
  const [absent, setAbsent] = useState<string[]>([]);
  const isNamed = party.some((each) => door.ownAnswersOf(each));
  const present = isNamed ? party.filter(({ id }) => !absent.includes(id)) : party.slice(0, chosen);
  const count = present.length;
  const admit = useMutation({
    mutationFn: ({ tickets, late }: { tickets: DoorTicket[]; late: Scan['late'] }) =>
      Promise.all(
        tickets.map(({ id, codeId }) => door.check({ ticketId: id, codeId, late }, scan.device)),
      ),
    networkMode: 'always',
  });
  const refused = admit.data?.filter(({ state }) => state === 'refused') ?? [];
  const untimely = party.filter(({ id }) =>
    refused.some((each) => each.isUntimely && each.ticketId === id),
  );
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
          {untimely.length > 0 && (
            <Button
              onClick={() => admit.mutate({ tickets: untimely, late: true })}
            >{t`Admit anyway`}</Button>
          )}
        </Notice>
      )}
      {party.length > 0 && (
        <div className={css.stack}>
          {isNamed && <p>{t`This holder has more tickets. Who else is here?`}</p>}
          {isNamed &&
            party.map((each) => (
              <Check
                key={each.id}
                checked={present.includes(each)}
                onChange={({ target }) =>
                  setAbsent(
                    target.checked ? absent.filter((id) => id !== each.id) : [...absent, each.id],
                  )
                }
              >
                <bdi>{door.ownAnswersOf(each) || ticketNumber(each.id)}</bdi>
              </Check>
            ))}
          {!isNamed && (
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
          )}
          <Button
            busy={admit.isPending}
            disabled={count === 0}
            onClick={() => admit.mutate({ tickets: present, late: scan.late })}
          >{t`Admit ${count} more`}</Button>
        </div>
      )}
    </>
  );
}

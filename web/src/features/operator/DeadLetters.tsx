// The events of one subscription that nobody could deal with, and what an operator does about them.
import { useEffect, useState } from 'react';
import { Button } from '@/components/Button';
import { CommandForm } from '@/components/CommandForm';
import { Notice } from '@/components/Notice';
import { errorEntries, send } from '@/lib/api';
import type { DeadLetter } from '@/lib/schema';
import css from './operator.module.css';

const dismissal = { question: 'Dismiss this dead letter?', consequence: 'The subscriber never gets this event. This cannot be undone.', yes: 'Yes, dismiss it', no: 'Keep it' };

interface Props {
  token: string;
  service: string; // empty: the operator's own
  name: string;
  count: number; // as the figures say
}

export function DeadLetters({ token, service, name, count }: Props) {
  const [letters, setLetters] = useState<DeadLetter[]>([]);
  const [sent, setSent] = useState<ReadonlySet<string>>(new Set()); // it stays one until somebody has dealt with it
  const [error, setError] = useState<unknown>(null);
  const path = `/api/subscriptions/${name}/letters`;
  const query = service && `?${new URLSearchParams({ service }).toString()}`;

  useEffect(() => {
    const stop = new AbortController();
    send<DeadLetter[]>('GET', path + query, { bearer: token, fresh: true, signal: stop.signal }).then(
      ({ data }) => setLetters(data),
      (failure: unknown) => stop.signal.aborted || setError(failure),
    );
    return () => stop.abort();
  }, [path, query, token, count]);

  const tell = async (what: 'resend' | 'settle', event: string) => {
    setError(null);
    try {
      await send('POST', `${path}/${what}${query}`, { bearer: token, own: false, body: { event } });
      if (what === 'resend') setSent((before) => new Set(before).add(event));
      else setLetters((before) => before.filter((letter) => letter.id !== event));
    } catch (failure) {
      setError(failure);
    }
  };
  const title = `Dead letters of ${[service, name].filter(Boolean).join(' / ')}`;
  return (
    <section className={css.section} aria-label={title}>
      <h2>{title}</h2>
      {error !== null && <Notice tone="bad">{errorEntries(error)[0]?.message}</Notice>}
      <ul className={css.letters}>
        {letters.map(({ id, subject, data, deliveries }) => (
          <li key={id}>
            <span className={css.subject}>{subject}</span>
            <span className={css.data} dir="auto">
              {JSON.stringify(data)}
            </span>
            <span>{`Delivery failed ${deliveries} times`}</span>
            <Button disabled={sent.has(id)} onClick={() => void tell('resend', id)}>
              {sent.has(id) ? 'Sent again' : 'Send again'}
            </Button>
            <CommandForm label="Dismiss" look="plain" fields={[]} confirm={dismissal} run={() => tell('settle', id)} />
          </li>
        ))}
      </ul>
    </section>
  );
}

// The answers of an order, and the form that changes them.
import { t } from '@lingui/core/macro';
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { announce } from '@/lib/announce';
import { answersBody, keyOf, type Question } from '@/lib/answers';
import { command, send } from '@/lib/api';
import { ticketNumber } from '@/lib/format';
import { newKey } from '@/lib/intent';
import { keys } from '@/lib/keys';
import { answerText } from '@/lib/office';
import type { Sale, Schemas } from '@/lib/schema';
import { Button } from './Button';
import { Disclosure } from './Disclosure';
import { Form } from './Form';
import { ErrorNotice } from './Notice';
import css from './office.module.css';
import { QuestionFields } from './QuestionFields';

interface Props {
  sale: Sale;
  showId: string;
  mayChange: boolean;
  isForStaff?: boolean; // only their page shows the tickets' numbers
}

export function SaleAnswers({ sale, showId, mayChange, isForStaff }: Props): ReactNode {
  const { data: show } = useQuery({
    queryKey: keys.show(showId),
    queryFn: async ({ signal }) =>
      (await send<Schemas['Show']>('GET', `/api/shows/${showId}`, { signal })).data,
    enabled: mayChange,
  });
  const { answers = [], items } = sale;
  const questions = mayChange && sale.orderStatus !== 'cancelled' ? show?.questions : undefined;
  if (answers.length === 0 && !questions) return null;
  const lineOf = (ticketId: string | undefined): string =>
    answers
      .filter((each) => each.ticketId === ticketId)
      .map(answerText)
      .join(' · ');
  return (
    <section className={css.card}>
      <h2>{t`Names and answers`}</h2>
      <ul>
        {items.map(
          ({ ticketId, status }, i) =>
            (status === 'valid' || status === 'unpaid') &&
            lineOf(ticketId) && (
              <li
                key={ticketId}
                dir="auto"
              >{`${isForStaff ? ticketNumber(ticketId) : t`Ticket ${{ number: i + 1 }}`} · ${lineOf(ticketId)}`}</li>
            ),
        )}
        {lineOf(undefined) && <li dir="auto">{lineOf(undefined)}</li>}
      </ul>
      {questions && (
        <Disclosure
          items={[
            {
              label: t`Change the answers…`,
              form: (close) => <AnswersForm sale={sale} questions={questions} onDone={close} />,
            },
          ]}
        />
      )}
    </section>
  );
}

function AnswersForm({
  sale,
  questions,
  onDone,
}: {
  sale: Sale;
  questions: Question[];
  onDone: () => void;
}): ReactNode {
  const client = useQueryClient();
  const [given, setGiven] = useState(() =>
    Object.fromEntries(
      (sale.answers ?? []).map(({ questionId, ticketId, answer }) => [
        keyOf(questionId, ticketId),
        answer,
      ]),
    ),
  );
  const tickets = sale.items.map(({ ticketId, title }) => ({ key: ticketId, label: title }));
  const save = useMutation({
    mutationFn: async () => {
      await command('PUT', `/api/orders/${sale.orderId}/answers`, {
        body: answersBody(questions, tickets, given),
        idempotencyKey: newKey(),
      });
      await client.invalidateQueries({ queryKey: keys.orders });
      announce(t`Saved.`);
      onDone();
    },
  });
  return (
    <Form label={t`Names and answers`} error={save.error} onSubmit={() => save.mutate()}>
      <QuestionFields
        questions={questions}
        tickets={tickets}
        given={given}
        error={save.error}
        onChange={setGiven}
      />
      <ErrorNotice error={save.error} />
      <Button type="submit" look="primary" busy={save.isPending}>{t`Save the answers`}</Button>
    </Form>
  );
}

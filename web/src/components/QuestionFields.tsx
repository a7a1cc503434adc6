// A show's questions: first those for each ticket, then those for the whole order.
import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { type AskedTicket, type Given, keyOf, type Question } from '@/lib/answers';
import { Check } from './Check';
import { Field } from './Field';
import { fieldErrors } from './Notice';
import css from './office.module.css';
import { Select } from './Select';

interface Props {
  questions: Question[];
  tickets: AskedTicket[];
  given: Given;
  error: unknown;
  onChange: (given: Given) => void;
}

export function QuestionFields({ questions, tickets, given, error, onChange }: Props): ReactNode {
  const field = (question: Question, position?: number): ReactNode => {
    const { id, kind, text, required, options = [] } = question;
    const key = keyOf(id, position === undefined ? undefined : tickets[position]?.key);
    const value = given[key] ?? '';
    const set = (answer: string): void => onChange({ ...given, [key]: answer });
    const errors = fieldErrors(
      error,
      position === undefined ? `answers.${id}` : `ticketAnswers[${position}].${id}`,
    );
    const label = required ? text : t`${{ question: text }} (optional)`;
    if (kind === 'consent')
      return (
        <Check
          key={id}
          checked={value === 'yes'}
          onChange={({ target }) => set(target.checked ? 'yes' : 'no')}
        >
          <bdi>{text}</bdi>
        </Check>
      );
    if (kind === 'text' || kind === 'name')
      return (
        <Field
          key={id}
          label={label}
          dir="auto"
          autoComplete="off"
          value={value}
          errors={errors}
          onChange={({ target }) => set(target.value)}
        />
      );
    // An earlier answer stays valid after the seller has removed its option.
    const choices: [string, string][] =
      kind === 'yes_no'
        ? [
            ['yes', t`Yes`],
            ['no', t`No`],
          ]
        : [...new Set([...options, value])].filter(Boolean).map((each) => [each, each]);
    return (
      <Select
        key={id}
        label={label}
        value={value}
        errors={errors}
        options={[['', t`Please choose`], ...choices]}
        onChange={set}
      />
    );
  };
  const perTicket = questions.filter((each) => each.perTicket);
  return (
    <>
      {perTicket.length > 0 &&
        tickets.map(({ key, label }, position) => (
          <fieldset key={key} className={css.group}>
            <legend>
              <bdi>{t`Ticket ${{ number: position + 1 }}: ${label}`}</bdi>
            </legend>
            <div className={css.stack}>{perTicket.map((each) => field(each, position))}</div>
          </fieldset>
        ))}
      {questions.filter((each) => !each.perTicket).map((each) => field(each))}
    </>
  );
}

// The questions in the form of a show.
import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { Button } from '@/components/Button';
import { Check } from '@/components/Check';
import { Field } from '@/components/Field';
import { fieldErrors } from '@/components/Notice';
import { Select } from '@/components/Select';
import { TextArea } from '@/components/TextArea';
import type { Question } from '@/lib/answers';
import { newKey } from '@/lib/intent';
import css from '../shows.module.css';

export const question_fields = ['text', 'options'];

export const questionBody = (question: Question): Question => ({
  ...question,
  required: question.required && question.kind !== 'consent',
  options: question.options?.map((each) => each.trim()).filter(Boolean),
});

interface Props {
  questions: Question[];
  error: unknown;
  onChange: (questions: Question[]) => void;
}

export function QuestionEditor({ questions, error, onChange }: Props): ReactNode {
  const kinds = {
    text: t`A text`,
    choice: t`One of several options`,
    yes_no: t`Yes or no`,
    name: t`The name on the ticket`,
    consent: t`A consent, which is not ticked`,
  };
  const add = (question: Partial<Question>): void =>
    onChange([
      ...questions,
      {
        id: newKey().slice(0, 8),
        kind: 'text',
        text: '',
        perTicket: false,
        required: false,
        ...question,
      },
    ]);
  const lacks = (wanted: Question['kind']): boolean =>
    !questions.some(({ kind }) => kind === wanted);
  return (
    <div className={css.stack}>
      <h2>{t`Names and questions`}</h2>
      <p
        className={css.small}
      >{t`Buyers answer them when they order. The answers appear at the door and in the export, so ask only for what you need.`}</p>
      {questions.map((question, i) => {
        const { id, kind, text, options = [], perTicket, required } = question;
        const set = (change: Partial<Question>): void =>
          onChange(questions.map((each) => (each === question ? { ...each, ...change } : each)));
        return (
          <fieldset key={id} className={css.group}>
            <legend>{t`Question ${{ number: i + 1 }}`}</legend>
            <div className={`${css.fields} ${css.wide}`}>
              <Field
                label={t`Question`}
                dir="auto"
                value={text}
                errors={fieldErrors(error, `questions[${i}].text`)}
                onChange={({ target }) => set({ text: target.value })}
              />
              <Select
                label={t`Answer`}
                value={kind}
                options={Object.entries(kinds)}
                onChange={(chosen) => set({ kind: chosen as Question['kind'] })}
              />
              {kind === 'choice' && (
                <TextArea
                  label={t`Options`}
                  hint={t`One on each line.`}
                  value={options.join('\n')}
                  errors={fieldErrors(error, `questions[${i}].options`)}
                  onChange={({ target }) => set({ options: target.value.split('\n') })}
                />
              )}
            </div>
            {kind !== 'name' && (
              <Check
                checked={perTicket}
                onChange={({ target }) => set({ perTicket: target.checked })}
              >{t`For each ticket`}</Check>
            )}
            {kind !== 'consent' && (
              <Check
                checked={required}
                onChange={({ target }) => set({ required: target.checked })}
              >{t`Required`}</Check>
            )}
            <Button
              look="quiet"
              onClick={() => onChange(questions.filter((each) => each !== question))}
            >{t`Remove`}</Button>
          </fieldset>
        );
      })}
      <div className={css.row}>
        <Button onClick={() => add({})}>{t`Add a question`}</Button>
        {lacks('name') && (
          <Button
            onClick={() => add({ kind: 'name', text: t`Name`, perTicket: true, required: true })}
          >{t`Ask for names`}</Button>
        )}
        {lacks('consent') && (
          <Button
            onClick={() => add({ kind: 'consent', text: t`Send me news by e-mail` })}
          >{t`Ask for a consent to news`}</Button>
        )}
      </div>
    </div>
  );
}

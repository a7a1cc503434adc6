// A form of text fields that sends one command and shows its errors at those fields.
import { useMutation } from '@tanstack/react-query';
import { type ComponentProps, type ReactNode, useRef, useState } from 'react';
import { Button, type ButtonLook } from './Button';
import { Field } from './Field';
import { Form } from './Form';
import { ErrorNotice, fieldErrors, Notice } from './Notice';
import { useCodeField } from './useCodeField';

/** `check` says what is wrong with a text. Such a form is neither confirmed nor sent. */
export type CommandField = ComponentProps<typeof Field> & { name: string; check?: (text: string) => string | undefined };

export interface Question {
  question: string;
  consequence: string;
  yes: string;
  no: string;
}

type Values = Record<string, string>;

interface Props {
  label: string; // of the form and its button
  fields: CommandField[];
  run: (values: Values) => Promise<unknown>;
  done?: string; // shown after success
  look?: ButtonLook;
  keepsValues?: boolean; // for a command that is often repeated
  confirm?: Question | ((values: Values) => Question); // asked before a command that cannot be undone
}

export function CommandForm({ label, fields, run, done, look = 'primary', keepsValues = false, confirm }: Props): ReactNode {
  const [values, setValues] = useState<Values>({});
  const [faults, setFaults] = useState<Record<string, string | undefined>>();
  const { mutate, error, isPending, isSuccess } = useMutation({ mutationFn: run, onSuccess: () => setValues(keepsValues ? values : {}) });
  const code = useCodeField(error, isSuccess);
  const [isAsking, setAsking] = useState(false);
  const submit = useRef<HTMLButtonElement>(null);
  const answer = (isSure: boolean): void => {
    setAsking(false);
    submit.current?.focus(); // the answered question disappears
    if (isSure) mutate(values);
  };
  const change = (name: string, value: string): void => {
    setAsking(false);
    setValues({ ...values, [name]: value });
  };
  const start = (): void => {
    const found = Object.fromEntries(fields.map(({ name, check }) => [name, check?.(values[name] ?? '')]));
    const isWrong = Object.values(found).some(Boolean);
    setFaults(isWrong ? found : undefined);
    if (isWrong) return;
    if (confirm) setAsking(true);
    else mutate(values);
  };
  const asked = isAsking && (typeof confirm === 'function' ? confirm(values) : confirm);
  return (
    <Form label={label} error={faults ?? error} onSubmit={start}>
      <ErrorNotice error={error} fields={[...fields.map(({ name }) => name), 'secondFactor']} />
      {isSuccess && done && !isAsking && <Notice tone="good">{done}</Notice>}
      {fields.map(({ check: _check, ...field }) => (
        <Field
          key={field.name}
          {...field}
          errors={faults ? [faults[field.name] ?? []].flat() : fieldErrors(error, field.name)}
          value={values[field.name] ?? ''}
          onChange={(event) => change(field.name, event.target.value)}
        />
      ))}
      {code && <Field {...code} value={values.secondFactor ?? ''} onChange={(event) => change(code.name, event.target.value)} />}
      <Button ref={submit} type="submit" look={look} busy={isPending}>
        {label}
      </Button>
      {asked && (
        <Notice
          tone="bad"
          title={asked.question}
          actions={
            <>
              <Button look="danger" onClick={() => answer(true)}>
                {asked.yes}
              </Button>
              <Button onClick={() => answer(false)}>{asked.no}</Button>
            </>
          }
        >
          {asked.consequence}
        </Notice>
      )}
    </Form>
  );
}

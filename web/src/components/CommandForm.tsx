// A form of text fields that sends one command and shows its errors at those fields.
import { useMutation } from '@tanstack/react-query';
import { type ComponentProps, type ReactNode, useRef, useState } from 'react';
import { Button, type ButtonLook } from './Button';
import { Field } from './Field';
import { Form } from './Form';
import { ErrorNotice, fieldErrors, Notice } from './Notice';

export type CommandField = ComponentProps<typeof Field> & { name: string };

interface Props {
  label: string; // of the form and its button
  fields: CommandField[];
  run: (values: Record<string, string>) => Promise<unknown>;
  done?: string; // shown after success
  look?: ButtonLook;
  confirm?: { question: string; consequence: string; yes: string; no: string }; // asked before a command that cannot be undone
}

export function CommandForm({ label, fields, run, done, look = 'primary', confirm }: Props): ReactNode {
  const [values, setValues] = useState<Record<string, string>>({});
  const { mutate, error, isPending, isSuccess } = useMutation({ mutationFn: run, onSuccess: () => setValues({}) });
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
  return (
    <Form label={label} error={error} onSubmit={() => (confirm ? setAsking(true) : mutate(values))}>
      <ErrorNotice error={error} fields={fields.map(({ name }) => name)} />
      {isSuccess && done && !isAsking && <Notice tone="good">{done}</Notice>}
      {fields.map((field) => (
        <Field
          key={field.name}
          {...field}
          errors={fieldErrors(error, field.name)}
          value={values[field.name] ?? ''}
          onChange={(event) => change(field.name, event.target.value)}
        />
      ))}
      <Button ref={submit} type="submit" look={look} busy={isPending}>
        {label}
      </Button>
      {confirm && isAsking && (
        <Notice
          tone="bad"
          title={confirm.question}
          actions={
            <>
              <Button look="danger" onClick={() => answer(true)}>
                {confirm.yes}
              </Button>
              <Button onClick={() => answer(false)}>{confirm.no}</Button>
            </>
          }
        >
          {confirm.consequence}
        </Notice>
      )}
    </Form>
  );
}

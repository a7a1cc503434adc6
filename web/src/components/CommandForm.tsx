// A form of text fields that sends one command and shows its errors at those fields.
import { useMutation } from '@tanstack/react-query';
import { type ComponentProps, type ReactNode, useState } from 'react';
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
}

export function CommandForm({ label, fields, run, done, look = 'primary' }: Props): ReactNode {
  const [values, setValues] = useState<Record<string, string>>({});
  const { mutate, error, isPending, isSuccess } = useMutation({ mutationFn: run, onSuccess: () => setValues({}) });
  return (
    <Form label={label} error={error} onSubmit={() => mutate(values)}>
      <ErrorNotice error={error} fields={fields.map(({ name }) => name)} />
      {isSuccess && done && <Notice tone="good">{done}</Notice>}
      {fields.map((field) => (
        <Field
          key={field.name}
          {...field}
          errors={fieldErrors(error, field.name)}
          value={values[field.name] ?? ''}
          onChange={(event) => setValues({ ...values, [field.name]: event.target.value })}
        />
      ))}
      <Button type="submit" look={look} busy={isPending}>
        {label}
      </Button>
    </Form>
  );
}

// Sign in and sign up: the same two fields.
import { t } from '@lingui/core/macro';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import { Button } from '@/components/Button';
import { Field } from '@/components/Field';
import { Form } from '@/components/Form';
import { ErrorNotice, fieldErrors } from '@/components/Notice';
import { useCodeField } from '@/components/useCodeField';
import { announce } from '@/lib/announce';
import { newKey } from '@/lib/intent';
import { navigate } from '@/lib/router';
import { useConfig } from '@/lib/session';
import { type Credentials, enter } from './enter';

export type AccountMode = 'signin' | 'signup';

export function AccountForm({ mode, returnTo }: { mode: AccountMode; returnTo: string }) {
  const client = useQueryClient();
  const config = useConfig();
  const [credentials, setCredentials] = useState<Credentials>({ email: '', password: '' });
  const [key, setKey] = useState(newKey);
  const [shown, setShown] = useState(false);
  const submit = useMutation({ mutationFn: () => enter(client, mode, credentials, key) });
  const code = useCodeField(submit.error);
  const change = (typed: Partial<Credentials>) => {
    setCredentials({ ...credentials, ...typed });
    setKey(newKey());
  };
  const label = mode === 'signin' ? t`Sign in` : t`Sign up`;
  const goOn = () => {
    navigate(returnTo, { replace: true });
    announce(t`Signed in as ${{ email: credentials.email }}`);
  };
  return (
    <Form onSubmit={() => submit.mutate(undefined, { onSuccess: goOn })} error={submit.error} label={label}>
      <ErrorNotice error={submit.error} fields={['email', 'password', 'secondFactor']} />
      <Field
        label={t`E-mail`}
        errors={fieldErrors(submit.error, 'email')}
        name="email"
        type="email"
        autoComplete="username"
        autoCapitalize="none"
        spellCheck={false}
        value={credentials.email}
        onChange={(event) => change({ email: event.target.value.trim() })}
      />
      <Field
        label={t`Password`}
        hint={
          mode === 'signup' && t`${{ min: config.passwordLengthMin }} to ${{ max: config.passwordLengthMax }} characters.`
        }
        errors={fieldErrors(submit.error, 'password')}
        name="password"
        type={shown ? 'text' : 'password'}
        autoComplete={mode === 'signin' ? 'current-password' : 'new-password'}
        value={credentials.password}
        onChange={(event) => change({ password: event.target.value })}
      />
      <label>
        <input type="checkbox" checked={shown} onChange={(event) => setShown(event.target.checked)} />{' '}
        {t`Show password`}
      </label>
      {code && <Field {...code} value={credentials.secondFactor ?? ''} onChange={(event) => change({ secondFactor: event.target.value })} />}
      <Button look="primary" type="submit" wide busy={submit.isPending}>
        {label}
      </Button>
    </Form>
  );
}

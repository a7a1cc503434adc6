// The field for a code, and the code once it is accepted.
import { t } from '@lingui/core/macro';
import { type ReactNode, useState } from 'react';
import { Button } from '@/components/Button';
import { Field } from '@/components/Field';
import { Form } from '@/components/Form';
import { Notice } from '@/components/Notice';
import { announce } from '@/lib/announce';
import { errorEntries } from '@/lib/api';
import { isolated } from '@/lib/format';
import { isPresale } from '../offers';
import type { CodeUse } from './useCode';

export function CodeForm({ code, takesFocus }: { code: CodeUse; takesFocus: boolean }): ReactNode {
  const { show, text, apply } = code;
  if (!show.code) return <CodeField {...code} takesFocus={takesFocus} />;
  const remove = (): void => {
    apply('');
    announce(t`The code is removed.`);
  };
  return (
    <Notice key={text} outcome tone="good" title={t`Code ${{ code: isolated(show.code.code) }} is applied`} actions={<Button onClick={remove}>{t`Remove the code`}</Button>}>
      {isPresale(show) && t`You can order before the sale opens.`}
    </Notice>
  );
}

function CodeField({ text, error, isChecking, apply, takesFocus }: CodeUse & { takesFocus: boolean }): ReactNode {
  const [typed, setTyped] = useState<string>();
  const value = typed ?? text;
  // The form has one field, so every refusal belongs to it.
  const errors = error ? errorEntries(error).map(({ message }) => message) : [];
  return (
    <Form label={t`Have a promo code?`} error={error} onSubmit={() => apply(value.trim())}>
      {/* eslint-disable-next-line jsx-a11y/no-autofocus -- it replaces the button that had the focus */}
      <Field label={t`Promo code`} autoFocus={takesFocus} autoComplete="off" autoCapitalize="characters" spellCheck={false} dir="auto" value={value} errors={errors} onChange={(event) => setTyped(event.target.value)} />
      <Button type="submit" busy={isChecking}>
        {t`Apply the code`}
      </Button>
    </Form>
  );
}

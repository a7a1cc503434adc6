// The field for a promo code at the counter.
import { plural, t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { Button } from '@/components/Button';
import { Field } from '@/components/Field';
import { Form } from '@/components/Form';
import { ErrorNotice, fieldErrors } from '@/components/Notice';
import css from '@/components/office.module.css';
import type { TypedCode } from './useCode';

export function CodeForm({
  code,
  saleError,
  onChange,
}: {
  code: TypedCode;
  saleError: unknown;
  onChange: () => void;
}): ReactNode {
  const error = code.error ?? saleError;
  const most = code.applied?.code?.maxTickets;
  const apply = (): void => {
    onChange();
    code.apply();
  };
  const type = (text: string): void => {
    onChange();
    code.type(text);
  };
  const accepted = most
    ? t`The code is applied. It is for at most ${plural(most, { one: '# ticket', other: '# tickets' })}.`
    : t`The code is applied.`;
  return (
    <Form label={t`Apply a promo code`} error={error} onSubmit={apply}>
      <div>
        <div className={css.inline}>
          <Field
            label={t`Promo code (optional)`}
            autoComplete="off"
            value={code.text}
            errors={fieldErrors(error, 'code')}
            onChange={({ target }) => type(target.value)}
          />
          <Button type="submit" busy={code.isPending}>
            {t`Apply`}
          </Button>
        </div>
        <p role="status" className={css.small}>
          {code.applied && accepted}
        </p>
      </div>
      <ErrorNotice error={code.error} fields={['code']} />
    </Form>
  );
}

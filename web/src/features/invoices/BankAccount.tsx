// The account to which buyers transfer the money for their reservations.
import { t } from '@lingui/core/macro';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { binder } from '@/components/bind';
import { Button } from '@/components/Button';
import { Field } from '@/components/Field';
import { Form } from '@/components/Form';
import { Loading } from '@/components/Loading';
import { ErrorNotice, Notice } from '@/components/Notice';
import css from '@/components/office.module.css';
import { Section } from '@/components/Page';
import { command } from '@/lib/api';
import { inFours } from '@/lib/format';
import { newKey } from '@/lib/intent';
import { keys } from '@/lib/keys';
import { type Schemas, useOwn } from '@/lib/office';
import { useSeller } from '@/lib/seller';

type Account = Required<Schemas['BankAccount']>;

const path = '/api/seller/bank-account';
const bank_key = [...keys.orders, 'bank account'];

export function BankAccount(): ReactNode {
  const client = useQueryClient();
  const { organisation, may } = useSeller();
  const query = useOwn<Account>(bank_key, path);
  const [typed, setTyped] = useState<Account>();
  const save = useMutation({
    mutationFn: async (body: Account | undefined) => {
      await command(body ? 'PUT' : 'DELETE', path, {
        body,
        organisation,
        idempotencyKey: newKey(),
      });
      await client.invalidateQueries({ queryKey: bank_key });
      setTyped(undefined);
    },
  });
  const stored = query.data;
  if (!stored) return <Loading query={query} />;
  const shown = typed ?? { ...stored, iban: inFours(stored.iban) };
  const bind = binder(shown, setTyped, save.error);
  const readOnly = !may('own');
  return (
    <Section title={t`Bank account`}>
      <div className={css.narrow}>
        <p className="soft">{t`Buyers who pay later can transfer the money to this account. Only an owner can change it, and all owners are told. Earlier reservations keep the account that they name.`}</p>
        <Form label={t`Bank account`} error={save.error} onSubmit={() => save.mutate(shown)}>
          <Field label={t`Account holder`} dir="auto" readOnly={readOnly} {...bind('holder')} />
          <Field label="IBAN" readOnly={readOnly} {...bind('iban')} />
          <Field label={t`BIC (optional)`} readOnly={readOnly} {...bind('bic')} />
          <ErrorNotice error={save.error} fields={Object.keys(shown)} />
          {!readOnly && (
            <div className={css.row}>
              <Button type="submit" busy={save.isPending}>{t`Save the bank account`}</Button>
              {stored.iban && (
                <Button
                  look="quiet"
                  onClick={() => save.mutate(undefined)}
                >{t`Remove the bank account`}</Button>
              )}
            </div>
          )}
          {save.isSuccess && !typed && <Notice tone="good">{t`Saved.`}</Notice>}
        </Form>
      </div>
    </Section>
  );
}

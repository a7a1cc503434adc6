// What the seller's invoices say about the seller.
import { t } from '@lingui/core/macro';
import { useMutation, useQueryClient, type UseQueryResult } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { CountryField } from '@/components/AddressFields';
import { binder } from '@/components/bind';
import { Button } from '@/components/Button';
import { Field } from '@/components/Field';
import { Form } from '@/components/Form';
import { ErrorNotice, Notice } from '@/components/Notice';
import css from '@/components/office.module.css';
import { Section } from '@/components/Page';
import { TextArea } from '@/components/TextArea';
import { ZoneField } from '@/components/ZoneField';
import { command } from '@/lib/api';
import { newKey } from '@/lib/intent';
import { type Schemas, useOwn } from '@/lib/office';
import { useSeller } from '@/lib/seller';
import { invoice_details_key as details_key, invoice_details_path as path } from '@/lib/sellerZone';

type Details = Schemas['InvoiceDetails'];

export const useInvoiceDetails = (): UseQueryResult<Details> => useOwn<Details>(details_key, path);

export function InvoiceDetails({ details }: { details: Details }): ReactNode {
  const client = useQueryClient();
  const { organisation } = useSeller();
  const { effectiveTimeZone, ...saved } = details;
  const [typed, setTyped] = useState(saved);
  const save = useMutation({
    mutationFn: (body: Details) => command<Details>('PUT', path, { body, organisation, idempotencyKey: newKey() }),
    onSuccess: () => client.invalidateQueries({ queryKey: details_key }),
  });
  const bind = binder<Exclude<keyof typeof saved, 'country'>>(typed, setTyped, save.error);
  return (
    <Section title={t`Invoice details`}>
      <div className={css.narrow}>
        {!details.name && <Notice tone="wait">{t`Enter these details before you give a show a tax rate.`}</Notice>}
        <Form label={t`Invoice details`} error={save.error} onSubmit={() => save.mutate(typed)}>
          <Field label={t`Legal name`} dir="auto" {...bind('name')} />
          <TextArea label={t`Postal address`} {...bind('address')} />
          <div className={css.fields}>
            <CountryField value={typed.country} onChange={(country) => setTyped({ ...typed, country })} />
            <Field label={t`Tax number`} hint={t`Such as your VAT ID.`} {...bind('taxId')} />
            <Field label={t`Number prefix`} hint={t`Each invoice number starts with it.`} {...bind('prefix')} />
            <ZoneField hint={t`For the dates of invoices and reports. Empty: the zone of your shows.`} placeholder={saved.timeZone ? '' : (effectiveTimeZone ?? '')} {...bind('timeZone')} />
          </div>
          <TextArea label={t`Footer`} hint={t`It is printed on each invoice and credit note.`} {...bind('note')} />
          <ErrorNotice error={save.error} fields={Object.keys(typed)} />
          <div>
            <Button type="submit" look="primary" busy={save.isPending}>
              {t`Save the invoice details`}
            </Button>
          </div>
          {save.isSuccess && save.variables === typed && <Notice tone="good">{t`The invoice details are saved. Invoices that were already issued do not change.`}</Notice>}
        </Form>
      </div>
    </Section>
  );
}

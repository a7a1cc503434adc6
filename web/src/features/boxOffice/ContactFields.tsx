// The name and addresses of a buyer at the counter. All of them are optional.
import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { CountryField } from '@/components/AddressFields';
import { binder } from '@/components/bind';
import { Field } from '@/components/Field';
import css from '@/components/office.module.css';
import { TextArea } from '@/components/TextArea';
import type { Schemas } from '@/lib/office';

export type Contact = Schemas['Contact'] & Required<Omit<Schemas['Contact'], 'country'>>;

export const no_contact: Contact = { name: '', email: '', address: '', taxId: '' };
export const contact_fields = Object.keys(no_contact);

export function ContactFields({ contact, error, onChange }: { contact: Contact; error: unknown; onChange: (contact: Contact) => void }): ReactNode {
  const bind = binder<Exclude<keyof Contact, 'country'>>(contact, onChange, error);
  return (
    <div className={css.stack}>
      <Field label={t`Name`} dir="auto" {...bind('name')} />
      <Field label={t`E-mail`} inputMode="email" hint={t`The tickets and messages about the show go to this address.`} {...bind('email')} />
      <TextArea label={t`Postal address`} hint={t`For the invoice.`} {...bind('address')} />
      <CountryField value={contact.country} onChange={(country) => onChange({ ...contact, country })} />
      <Field label={t`Tax number`} {...bind('taxId')} />
    </div>
  );
}

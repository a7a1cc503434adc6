// Whom an invoice names as its buyer.
import { t } from '@lingui/core/macro';
import { type ReactNode, useState } from 'react';
import { countries } from '@/lib/countries';
import { Field } from './Field';
import { fieldErrors } from './Notice';
import { Select } from './Select';
import { TextArea } from './TextArea';

export const address_fields = ['name', 'address', 'country', 'taxId'] as const;
export type Address = Partial<Record<(typeof address_fields)[number], string>>;

export function CountryField({
  value = '',
  onChange,
}: {
  value: string | undefined;
  onChange: (country: string) => void;
}): ReactNode {
  const [all] = useState(countries);
  return (
    <Select
      label={t`Country`}
      value={value}
      options={[['', t`Please choose`], ...all]}
      onChange={onChange}
    />
  );
}

export function AddressFields({
  value,
  error,
  onChange,
}: {
  value: Address;
  error: unknown;
  onChange: (address: Address) => void;
}): ReactNode {
  const { name = '', address = '', taxId = '' } = value;
  const change = (changed: Address): void => onChange({ ...value, ...changed });
  return (
    <>
      <Field
        label={t`Name or company`}
        autoComplete="billing name"
        dir="auto"
        value={name}
        errors={fieldErrors(error, 'name')}
        onChange={({ target }) => change({ name: target.value })}
      />
      <TextArea
        label={t`Address`}
        value={address}
        errors={fieldErrors(error, 'address')}
        onChange={({ target }) => change({ address: target.value })}
      />
      <CountryField value={value.country} onChange={(country) => change({ country })} />
      <Field
        label={t`Tax number`}
        autoComplete="off"
        value={taxId}
        errors={fieldErrors(error, 'taxId')}
        onChange={({ target }) => change({ taxId: target.value })}
      />
    </>
  );
}

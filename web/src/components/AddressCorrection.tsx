// Asks for the right e-mail address of a guest's order.
import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { CommandForm } from './CommandForm';

export function AddressCorrection({ run }: { run: (email: string) => Promise<unknown> }): ReactNode {
  return (
    <CommandForm
      label={t`Correct the address`}
      look="plain"
      fields={[{ name: 'email', label: t`New e-mail address`, type: 'email', autoComplete: 'off' }]}
      confirm={({ email = '' }) => ({ question: t`Send the tickets to ${email}?`, consequence: t`The old link, the old codes and the links of open gifts stop working.`, yes: t`Yes, correct it`, no: t`Back` })}
      run={({ email = '' }) => run(email.trim())}
      done={t`The address is changed.`}
    />
  );
}

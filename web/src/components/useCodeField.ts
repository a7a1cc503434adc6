// The field for a second factor, which a form shows once the server has asked for a code.
import { t } from '@lingui/core/macro';
import { type ComponentProps, useState } from 'react';
import { hasCode } from '@/lib/api';
import type { Field } from './Field';
import { fieldErrors } from './Notice';

type CodeField = ComponentProps<typeof Field> & { name: 'secondFactor' };

export function useCodeField(error: unknown, isDone = false): CodeField | undefined {
  const isAsking = hasCode(error, 'second_factor_required');
  const [wasAsked, setAsked] = useState(false);
  if (wasAsked ? isDone : isAsking) setAsked(!wasAsked);
  if (!wasAsked) return undefined;
  return {
    name: 'secondFactor',
    label: t`Code from your authenticator app`,
    hint: t`If you do not have the app, enter a recovery code.`,
    autoComplete: 'one-time-code',
    autoCapitalize: 'none',
    autoFocus: true,
    errors: isAsking ? [] : fieldErrors(error, 'secondFactor'),
  };
}

// Why a payment failed.
import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { Notice } from '@/components/Notice';
import { hasStatus } from '@/lib/api';
import { reasonText } from './declines';

export interface Declined {
  reason: string;
  code: string | undefined;
}

/** Any 402 is a decline, because each reason has a code of its own. */
export const declineIn = (error: unknown): Declined | null =>
  hasStatus(error, 402) ? { reason: error.message, code: error.errors[0]?.code } : null;

// What no other card would change is said in the words of the service alone.
const not_of_card = /^(authentication|amount|payment)_/;

export function DeclineNotice({ reason, code }: Declined): ReactNode {
  const text = reasonText({ message: reason, code });
  const sentence = /[.!?]$/.test(text) ? text : `${text}.`;
  return (
    <Notice tone="bad" outcome title={t`The payment did not go through`}>
      {not_of_card.test(code ?? '')
        ? sentence
        : t`The bank says: ${{ reason: sentence }} Nothing was charged. Try another card while your reservation lasts.`}
    </Notice>
  );
}

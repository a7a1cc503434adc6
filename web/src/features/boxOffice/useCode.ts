// The code that is typed at the counter, and the prices that it gives.
import { t } from '@lingui/core/macro';
import { useMutation } from '@tanstack/react-query';
import { useState } from 'react';
import { send } from '@/lib/api';
import type { Schemas } from '@/lib/office';
import { atField, refusal } from '@/lib/refusals';

export interface TypedCode {
  text: string;
  /** The show with the code's prices, once this text has been accepted. */
  applied: Schemas['Show'] | undefined;
  error: unknown;
  isPending: boolean;
  type: (text: string) => void;
  apply: () => void;
}

export const atCodeField = (error: unknown): unknown => atField(error, 'code', ['unknown_code', 'invalid_code', 'code_used_up']);

/** A code that is typed but not applied would change the price that the page shows. */
export function requireApplied({ text, applied }: TypedCode): void {
  if (text.trim() && !applied) throw refusal('code', t`Apply the code, or clear this field.`);
}

export function useCode(showId: string): TypedCode {
  const [text, setText] = useState('');
  const { data, error, isPending, mutate, reset } = useMutation<Schemas['Show'], unknown, string>({
    mutationFn: async (code) => {
      try {
        return (await send<Schemas['Show']>('POST', `/api/shows/${showId}/code`, { body: { code } })).data;
      } catch (refused) {
        throw atCodeField(refused);
      }
    },
  });
  const type = (typed: string): void => {
    setText(typed);
    reset();
  };
  return { text, applied: data, error, isPending, type, apply: () => text.trim() && mutate(text.trim()) };
}

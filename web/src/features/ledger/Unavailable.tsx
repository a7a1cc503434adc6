// Says that a part of the ledger could not be read. Its query keeps polling.
import type { ReactNode } from 'react';
import { Notice } from '@/components/Notice';
import { isTransient } from '@/lib/api';
import { words } from './texts';

export function Unavailable({ error }: { error: Error | null }): ReactNode {
  return error && <Notice tone="wait">{isTransient(error) ? words.unavailable : error.message}</Notice>;
}

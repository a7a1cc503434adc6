// Says that a part of the ledger could not be read. Its query keeps polling.
import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { Notice } from '@/components/Notice';
import { errorEntries, isTransient } from '@/lib/api';

export function Unavailable({ error }: { error: Error | null }): ReactNode {
  return error && <Notice tone="wait">{isTransient(error) ? t`The ledger cannot be read at the moment. During an upgrade, it opens once every node runs the new release.` : errorEntries(error)[0]?.message}</Notice>;
}

// The other pages that are about one show, as far as the user's role may open them.
import { t } from '@lingui/core/macro';
import type { Show } from '@/features/shows/api';
import { useSeller } from '@/lib/seller';
import type { Shortcut } from './Sections';

export function useShowShortcuts(show: string, status: Show['status']): Shortcut[] {
  const { organisation, may } = useSeller();
  const isRunning = status !== 'draft' && status !== 'cancelled';
  const door = new URLSearchParams({ show, ...(organisation ? { organisation } : {}) });
  return [
    status !== 'draft' && may('sales') && { to: `/office/orders?show=${show}`, label: t`Orders` },
    isRunning && may('counter') && { to: `/box-office?show=${show}`, label: t`Box office` },
    isRunning && may('admit') && { to: `/door?${door}`, label: t`Check-in` },
    isRunning && may('admit') && { to: `/door/guests?${door}`, label: t`Guest list` },
  ].filter((shortcut) => shortcut !== false);
}

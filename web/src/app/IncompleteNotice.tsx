// Shown during an outage of some shards. It asks until the lists are whole, and then reloads them.
import { t } from '@lingui/core/macro';
import { useQueryClient } from '@tanstack/react-query';
import { type ReactNode, useEffect } from 'react';
import { Notice } from '@/components/Notice';
import { send } from '@/lib/api';
import { areListsIncomplete } from '@/lib/incomplete';

const probe_ms = 10_000;

export function IncompleteNotice(): ReactNode {
  const client = useQueryClient();
  useEffect(() => {
    const timer = setInterval(() => void send('GET', '/api/shows?limit=1').catch(() => undefined), probe_ms);
    return () => {
      clearInterval(timer);
      if (!areListsIncomplete()) void client.invalidateQueries();
    };
  }, [client]);
  return (
    <Notice tone="wait" title={t`Some shows and tickets are missing`}>
      {t`A part of the shop cannot be reached, so lists are incomplete. Your account may be affected too. The rest will appear by itself.`}
    </Notice>
  );
}

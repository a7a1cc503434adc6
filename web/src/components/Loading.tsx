// What stands in for a read that has no answer yet, and the button that reads a list's next page.
import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import type { Pages } from '@/lib/office';
import { Button } from './Button';
import { ErrorNotice } from './Notice';
import { LoadFailure, TicketSkeletons } from './Page';

export function Loading({ query }: { query: { failureReason: unknown; refetch: () => unknown } }): ReactNode {
  return query.failureReason ? <LoadFailure error={query.failureReason} retry={() => void query.refetch()} /> : <TicketSkeletons count={1} />;
}

export function NextPage<Row>({ list, label }: { list: Pages<Row>; label?: string }): ReactNode {
  if (!list.hasNextPage) return null;
  return (
    <div>
      <ErrorNotice error={list.isFetchNextPageError && list.error} />
      <Button busy={list.isFetchingNextPage} onClick={() => void list.fetchNextPage()}>
        {label ?? t`Show more`}
      </Button>
    </div>
  );
}

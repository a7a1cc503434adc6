// The imprint, the terms or the privacy page. `?version` names an earlier text.
import { t } from '@lingui/core/macro';
import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { Loading } from '@/components/Loading';
import { Page, PageHead } from '@/components/Page';
import { hasStatus, send } from '@/lib/api';
import { keys } from '@/lib/keys';
import { useLocation } from '@/lib/router';
import type { Schemas } from '@/lib/schema';
import { NotFoundPage } from './NotFoundPage';

export function LegalPage(): ReactNode {
  const { path, search } = useLocation();
  const name = path.replaceAll('/', '').toLowerCase();
  const title = { imprint: t`Imprint`, terms: t`Terms` }[name] ?? t`Privacy`;
  const version = search.get('version');
  const address = `/api/shop/pages/${name}${version ? `?version=${encodeURIComponent(version)}` : ''}`;
  const query = useQuery({ queryKey: [...keys.shop, address], queryFn: async () => (await send<Schemas['LegalPage']>('GET', address)).data, staleTime: 0 });
  if (hasStatus(query.error, 404)) return <NotFoundPage />;
  return (
    <Page title={title}>
      <PageHead title={title} />
      {query.data ? <div className="prose" dir="auto" dangerouslySetInnerHTML={{ __html: query.data.html }} /> : <Loading query={query} />}
    </Page>
  );
}

import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { useLinkedCode, withCode } from '@/features/shows/code/link';
import { DateList } from '@/features/shows/productions/DateList';
import { ProductionFrame } from '@/features/shows/productions/ProductionFrame';
import { Link } from '@/lib/router';
import { earlyPages } from '../later';

export function ProductionPage({ id }: { id: string }): ReactNode {
  const code = useLinkedCode();
  return (
    // Only members are told the categories.
    <ProductionFrame id={id} isForBuyer links={({ categories }) => categories && <Link to={`/productions/${id}/manage`}>{t`Manage the production`}</Link>}>
      {(production) => <DateList production={production} to={(date) => withCode(`/shows/${date.id}`, code)} />}
    </ProductionFrame>
  );
}

earlyPages.ProductionPage = ProductionPage;

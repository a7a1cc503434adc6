import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { useLinkedCode, withCode } from '@/features/shows/code/link';
import { DateList } from '@/features/shows/productions/DateList';
import { ProductionFrame } from '@/features/shows/productions/ProductionFrame';
import css from '@/features/shows/shows.module.css';
import { Link } from '@/lib/router';

export function ProductionPage({ id }: { id: string }): ReactNode {
  const code = useLinkedCode();
  return (
    // Only members are told the categories.
    <ProductionFrame id={id} links={({ categories }) => categories && <Link to={`/productions/${id}/manage`}>{t`Manage the production`}</Link>}>
      {(production) => {
        const about = [production.description, production.organizer && t`Presented by ${{ organizer: production.organizer }}`].filter(Boolean).join('\n');
        return (
          <>
            {about && (
              <p className={css.description} dir="auto">
                {about}
              </p>
            )}
            <DateList production={production} to={(date) => withCode(`/shows/${date.id}`, code)} />
          </>
        );
      }}
    </ProductionFrame>
  );
}

import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import css from '@/components/office.module.css';
import { Page, PageHead } from '@/components/Page';
import { Messages } from '@/features/audience/Messages';
import { csvSeparator } from '@/lib/download';
import { Link } from '@/lib/router';
import { useSeller } from '@/lib/seller';
import { ChosenShow } from './ChosenShow';
import { Permitted } from './Permitted';

export function AudiencePage(): ReactNode {
  const { may } = useSeller();
  return (
    <Permitted to="sales">
      <Page title={t`Audience`}>
        <PageHead title={t`Audience`} lead={t`Reach the people who are coming to a show.`} />
        <ChosenShow offers={({ status }) => status !== 'draft'}>
          {({ id }) => (
            <>
              <p className={css.row}>
                <Link to={`/office/orders?show=${id}`}>{t`All orders of this show`}</Link>
                <a href={`/api/shows/${id}/sales.csv?separator=${csvSeparator()}`} download>{t`Export buyers and tickets (CSV)`}</a>
              </p>
              {may('edit') && <Messages showId={id} />}
            </>
          )}
        </ChosenShow>
      </Page>
    </Permitted>
  );
}

// The organisation's seasons, and the page on which one is edited and renewed.
import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { Badge } from '@/components/Badge';
import { ButtonLink } from '@/components/Button';
import { CommandForm } from '@/components/CommandForm';
import { DataTable } from '@/components/DataTable';
import { Loading } from '@/components/Loading';
import css from '@/components/office.module.css';
import { Empty, Page, PageHead } from '@/components/Page';
import { type Season, useSeason, useSeasons } from '@/features/seasons/seller/api';
import { Renewals } from '@/features/seasons/seller/Renewals';
import { SeasonForm } from '@/features/seasons/seller/SeasonForm';
import { command } from '@/lib/api';
import { formatCount, isolated, money } from '@/lib/format';
import { newKey } from '@/lib/intent';
import { Link, navigate } from '@/lib/router';
import { useSeller } from '@/lib/seller';
import { seasonPath } from '@/lib/sellerOffers';
import { useCurrency } from '@/lib/session';
import { Permitted } from '../Permitted';

const list_path = '/office/seasons';

export function SeasonsPage(): ReactNode {
  return (
    <Permitted to="edit">
      <Page title={t`Seasons`}>
        <PageHead
          title={t`Seasons`}
          lead={t`A season ticket is the same seat on several dates, at one price.`}
        >
          <ButtonLink look="primary" to={`${list_path}/new`}>{t`New season`}</ButtonLink>
        </PageHead>
        <Seasons />
      </Page>
    </Permitted>
  );
}

function Seasons(): ReactNode {
  const currency = useCurrency();
  const query = useSeasons();
  if (!query.data) return <Loading query={query} />;
  if (query.data.length === 0) return <Empty title={t`No seasons yet`} />;
  return (
    <DataTable
      label={t`Seasons`}
      rows={[...query.data].reverse()}
      idOf={({ id }) => id}
      columns={[
        {
          header: t`Season`,
          cell: ({ id, name }) => (
            <Link to={`${list_path}/${id}`}>
              <bdi>{name}</bdi>
            </Link>
          ),
        },
        { header: t`Dates`, cell: ({ showIds }) => formatCount(showIds.length), isNumber: true },
        {
          header: t`Prices`,
          cell: ({ prices }) => (
            <bdi>
              {prices
                .map(({ category, price }) => `${isolated(category)} ${money(price, currency)}`)
                .join(' · ')}
            </bdi>
          ),
        },
        {
          header: t`Status`,
          cell: (season) => <Status {...season} />,
        },
      ]}
    />
  );
}

function Status({ id, onSale }: Season): ReactNode {
  const { data, isPending } = useSeason(id);
  if (isPending) return null;
  if (data?.nights.some(({ status }) => status === 'cancelled'))
    return <Badge tone="plain">{t`Not sold: a date is cancelled`}</Badge>;
  return <Badge tone={onSale ? 'good' : 'plain'}>{onSale ? t`On sale` : t`Not sold online`}</Badge>;
}

export function SeasonPage({ id }: { id: string }): ReactNode {
  return (
    <Permitted to="edit">
      {id === 'new' ? <NewSeason /> : <SavedSeason key={id} id={id} />}
    </Permitted>
  );
}

function NewSeason(): ReactNode {
  return (
    <Page title={t`New season`}>
      <PageHead title={t`New season`}>
        <Link to={list_path}>{t`All seasons`}</Link>
      </PageHead>
      <SeasonForm onSaved={({ id }) => navigate(`${list_path}/${id}`, { replace: true })} />
    </Page>
  );
}

function SavedSeason({ id }: { id: string }): ReactNode {
  const { organisation, may } = useSeller();
  const query = useSeason(id);
  const season = query.data;
  if (!season) return <Loading query={query} />;
  const remove = async (): Promise<void> => {
    await command('DELETE', `/api/seasons/${id}`, { organisation, idempotencyKey: newKey() });
    navigate(list_path);
  };
  const question = {
    question: t`Delete this season?`,
    consequence: t`Its tickets stay valid, but you can no longer offer their holders a renewal.`,
    yes: t`Yes, delete it`,
    no: t`Keep it`,
  };
  return (
    <Page title={season.name}>
      <PageHead
        title={<bdi>{season.name}</bdi>}
        lead={t`Changes here do not reach season tickets that are already sold.`}
      >
        <p className={css.row}>
          {may('counter') && (
            <Link to={`/box-office?sell=season&season=${id}`}>{t`Sell it at the box office`}</Link>
          )}
          {season.onSale && <Link to={seasonPath(season)}>{t`See it in the shop`}</Link>}
          <Link to={list_path}>{t`All seasons`}</Link>
        </p>
      </PageHead>
      <SeasonForm season={season} />
      <Renewals season={season} />
      <div className={css.row}>
        <CommandForm
          label={t`Delete the season`}
          look="danger"
          fields={[]}
          confirm={question}
          run={remove}
        />
      </div>
    </Page>
  );
}

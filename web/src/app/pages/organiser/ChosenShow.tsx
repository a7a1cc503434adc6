// The show that a page's address names as `?show=ID`, and the control that chooses another.
import { t } from '@lingui/core/macro';
import { useQuery } from '@tanstack/react-query';
import { Fragment, type ReactNode } from 'react';
import { Loading } from '@/components/Loading';
import { Notice } from '@/components/Notice';
import css from '@/components/office.module.css';
import { type ListedShow, ShowSelect } from '@/components/ShowSelect';
import { type Show, showQuery } from '@/features/shows/api';
import { hasStatus } from '@/lib/api';
import { navigate, useLocation } from '@/lib/router';
import { useSeller } from '@/lib/seller';

interface Props {
  offers: (show: ListedShow) => boolean;
  poll_ms?: number;
  children: (show: Show) => ReactNode;
}

export function ChosenShow({ offers, poll_ms, children }: Props): ReactNode {
  const { path, search } = useLocation();
  const sellerId = useSeller().id;
  const id = /^[\da-f]{24}$/i.exec(search.get('show') ?? '')?.[0].toLowerCase() ?? '';
  const query = useQuery({ ...showQuery(id), enabled: id !== '', refetchInterval: ({ state }) => (state.data && poll_ms) ?? false });
  const show = query.data?.userId === sellerId ? query.data : undefined;
  const isForeign = !show && (query.data !== undefined || hasStatus(query.error, 404));
  return (
    <>
      <div className={css.narrow}>
        <ShowSelect label={t`Show and date`} none={t`Choose a show`} value={id} chosen={show} offers={offers} onChange={(chosen) => navigate(chosen ? `${path}?show=${chosen}` : path, { replace: true })} />
      </div>
      {isForeign && <Notice tone="wait">{t`The organisation that you work for now has no such show.`}</Notice>}
      {id && !show && !isForeign && <Loading query={query} />}
      {show && <Fragment key={show.id}>{children(show)}</Fragment>}
    </>
  );
}

// Reserves their seats in a season for the holders of an earlier one.
import { plural, t } from '@lingui/core/macro';
import { type ReactNode, useState } from 'react';
import { BuyerName } from '@/components/BuyerName';
import { CommandForm } from '@/components/CommandForm';
import { DataTable } from '@/components/DataTable';
import { Notice } from '@/components/Notice';
import css from '@/components/office.module.css';
import { Section } from '@/components/Page';
import { Select } from '@/components/Select';
import { isolated } from '@/lib/format';
import { once } from '@/lib/intent';
import { Link } from '@/lib/router';
import type { Schemas } from '@/lib/schema';
import { useSeller } from '@/lib/seller';
import { type Season, useSeasons } from './api';

type Progress = Schemas['Renewals'];

export function Renewals({ season }: { season: Season }): ReactNode {
  const { organisation } = useSeller();
  const others = (useSeasons().data ?? []).filter(({ id }) => id !== season.id);
  const [chosen, setChosen] = useState<string>();
  const [progress, setProgress] = useState<Progress>();
  const earlier = others.find(({ id }) => id === chosen) ?? others.at(-1);
  if (!earlier) return null;
  const run = async ({ payBy }: Record<string, string>): Promise<void> => {
    let sum: Progress = { reserved: 0, failed: [] };
    setProgress(undefined);
    do {
      const { reserved, failed, next } = await once<Progress>(
        `renew:${season.id}`,
        `/api/seasons/${season.id}/renewals`,
        { from: earlier.id, payBy, after: sum.next },
        { organisation },
      );
      sum = { reserved: sum.reserved + reserved, failed: [...sum.failed, ...failed], next };
      setProgress(sum);
    } while (sum.next);
  };
  const confirm = {
    question: t`Reserve for the holders of ${{ name: isolated(earlier.name) }}?`,
    consequence: t`Each holder gets the same seats and a mail with a link to pay. If you repeat this, nobody gets seats twice.`,
    yes: t`Yes, reserve`,
    no: t`Not yet`,
  };
  return (
    <Section title={t`Renewals`}>
      <div className={css.narrow}>
        <p className="soft">{t`Keep their seats for the holders of an earlier season. Seats that are not paid by the deadline go back on sale.`}</p>
        <Select
          label={t`Earlier season`}
          value={earlier.id}
          options={others.map(({ id, name }) => [id, name])}
          onChange={setChosen}
        />
        <CommandForm
          label={t`Reserve the renewals`}
          look="plain"
          fields={[
            {
              name: 'payBy',
              label: t`Pay by`,
              type: 'date',
              check: (text) => (text ? undefined : t`Choose a day.`),
            },
          ]}
          keepsValues
          confirm={confirm}
          run={run}
        />
        {progress && <Result {...progress} />}
      </div>
    </Section>
  );
}

function Result({ reserved, failed, next }: Progress): ReactNode {
  return (
    <>
      <Notice
        tone={next || failed.length > 0 ? 'wait' : 'good'}
        title={plural(
          { count: reserved },
          { one: '# holder has a reservation.', other: '# holders have a reservation.' },
        )}
      >
        {next
          ? t`More holders are still to be served.`
          : failed.length > 0 &&
            t`These holders got none. Open their orders to offer them other seats.`}
      </Notice>
      {failed.length > 0 && (
        <DataTable
          label={t`Holders without a reservation`}
          rows={failed}
          idOf={({ orderId }) => orderId}
          columns={[
            {
              header: t`Order`,
              cell: ({ orderId, orderNumber }) => (
                <Link to={`/office/orders/${orderId}`}>{orderNumber}</Link>
              ),
            },
            { header: t`Name`, cell: ({ orderId }) => <BuyerName orderId={orderId} /> },
            { header: t`Reason`, cell: ({ reason }) => <bdi>{reason}</bdi> },
          ]}
        />
      )}
    </>
  );
}

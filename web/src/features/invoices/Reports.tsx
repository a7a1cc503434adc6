// The tax report of a period, and the documents that it sums up.
import { t } from '@lingui/core/macro';
import { type ReactNode, useState } from 'react';
import { Notice } from '@/components/Notice';
import css from '@/components/office.module.css';
import { Section } from '@/components/Page';
import { type Period, PeriodForm } from '@/components/PeriodForm';
import { Table } from '@/components/Table';
import { serverNow } from '@/lib/clock';
import { formatCount, money } from '@/lib/format';
import { keys } from '@/lib/keys';
import { type Schemas, useOwn } from '@/lib/office';
import { percentText } from '@/lib/percent';
import { useCurrency } from '@/lib/session';
import { localDay, monthOf } from '@/lib/zones';
import { Documents } from './Documents';

type Line = Schemas['TaxReportLine'];

const pending_poll_ms = 3_000;

export function Reports({ timeZone }: { timeZone: string }): ReactNode {
  const [period, setPeriod] = useState<Period>(() => monthOf(localDay(new Date(serverNow()), timeZone)));
  const { data: report, failureReason, refetch } = useOwn<Schemas['TaxReport']>(keys.orders, `/api/seller/tax-report?${new URLSearchParams({ ...period, timeZone })}`, ({ pending }) => pending && pending_poll_ms);
  const choose = (chosen: Period): void => (chosen.from === period.from && chosen.to === period.to ? void refetch() : setPeriod(chosen));
  const count = report ? [...report.live, ...report.test].reduce((sum, { invoices, creditNotes }) => sum + invoices + creditNotes, 0) : 0;
  return (
    <>
      <Section title={t`Tax report`}>
        <PeriodForm period={period} error={failureReason} onChoose={choose} />
        {report && (
          <>
            {report.pending && <Notice tone="wait">{t`Some invoices or credit notes are still being issued, and are not counted yet.`}</Notice>}
            {count === 0 && <p className="soft">{t`No invoice or credit note was issued in this period.`}</p>}
            <Rates title={t`Real money`} lines={report.live} donations={report.donations?.live} />
            <Rates title={t`Test sales (no real money)`} lines={report.test} donations={report.donations?.test} />
            <p className={css.small}>{t`Days are in the time zone ${{ zone: report.timeZone }}.`}</p>
          </>
        )}
      </Section>
      {count > 0 && <Documents period={period} timeZone={timeZone} count={count} />}
    </>
  );
}

function Rates({ title, lines, donations = 0 }: { title: string; lines: Line[]; donations: number | undefined }): ReactNode {
  const currency = useCurrency();
  if (lines.length === 0 && donations === 0) return null;
  const rowOf = (name: string, some: Line[]): string[] => {
    const sumOf = (field: keyof Line): number => Number(some.reduce((sum, line) => sum + line[field], 0).toFixed(currency.decimals)) || 0;
    return [name, ...(['net', 'tax', 'total'] as const).map((field) => money(sumOf(field), currency)), ...(['invoices', 'creditNotes'] as const).map((field) => (some.length > 1 ? '' : formatCount(sumOf(field))))]; // a document may have several rates
  };
  const rows = [...lines.map((line) => rowOf(percentText(line.taxRate), [line])), ...(lines.length > 1 ? [rowOf(t`All rates`, lines)] : [])];
  return (
    <div className={css.stack}>
      <h3>{title}</h3>
      <Table label={t`Tax report: ${{ mode: title }}`} head={[t`Tax rate`, t`Net`, t`Tax`, t`Total`, t`Invoices`, t`Credit notes`]} rows={rows} />
      {donations !== 0 && <p>{t`Donations, which have no tax: ${{ amount: money(donations, currency) }}`}</p>}
    </div>
  );
}

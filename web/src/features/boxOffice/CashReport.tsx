// What the box office took and paid back, per day, member and kind of payment.
import { t } from '@lingui/core/macro';
import { type ReactNode, useState } from 'react';
import { Figures } from '@/components/Figures';
import css from '@/components/office.module.css';
import { Section } from '@/components/Page';
import { type Period, PeriodForm } from '@/components/PeriodForm';
import { Table } from '@/components/Table';
import { serverNow } from '@/lib/clock';
import { formatCount, money } from '@/lib/format';
import { keys } from '@/lib/keys';
import { type CounterPayment, paymentNames, type Schemas, useOwn } from '@/lib/office';
import { useSeller } from '@/lib/seller';
import { useCurrency } from '@/lib/session';
import { dayText, localDay } from '@/lib/zones';

type Line = Schemas['CashReportLine'];

/** `timeZone` is the seller's. The request names no zone, so the server uses the same one. */
export function CashReport({ timeZone }: { timeZone: string }): ReactNode {
  const today = localDay(new Date(serverNow()), timeZone);
  const [period, setPeriod] = useState<Period>({ from: today, to: today });
  const { data: report, failureReason, refetch } = useOwn<Schemas['CashReport']>(keys.orders, `/api/box-office/report?${new URLSearchParams(period)}`);
  const choose = (chosen: Period): void => (chosen.from === period.from && chosen.to === period.to ? void refetch() : setPeriod(chosen));
  return (
    <Section title={t`Cash report`}>
      <PeriodForm period={period} error={failureReason} onChoose={choose} />
      {report && (
        <>
          {report.live.length + report.test.length === 0 && <p className="soft">{t`The box office has sold and refunded nothing in this period.`}</p>}
          <Lines title={t`Real money`} lines={report.live} />
          <Lines title={t`Test sales (no real money)`} lines={report.test} />
          <p className={css.small}>{t`Days are in the time zone ${{ zone: report.timeZone }}.`}</p>
        </>
      )}
    </Section>
  );
}

function Lines({ title, lines }: { title: string; lines: Line[] }): ReactNode {
  const currency = useCurrency();
  const { organisation } = useSeller();
  if (lines.length === 0) return null;
  const memberOf = ({ memberId, memberEmail }: Line): string => memberEmail || (memberId === organisation ? t`API key` : memberId);
  const sumOf = (kind: CounterPayment): number => Number(lines.reduce((sum, { payment, net }) => (payment === kind ? sum + net : sum), 0).toFixed(currency.decimals)) || 0;
  const hasGiftCards = lines.some(({ giftCardSales = 0, giftCardRefunds = 0 }) => giftCardSales + giftCardRefunds > 0);
  const giftCardHeads = hasGiftCards ? [t`Gift cards in sales`, t`Gift cards in refunds`] : [];
  // The net amount comes early, because a phone shows only the first columns.
  const rows = lines.map((line) => [
    dayText(line.day),
    money(line.net, currency),
    paymentNames()[line.payment],
    memberOf(line),
    ...[line.orders, line.tickets, line.refundedTickets].map(formatCount),
    ...[line.sales, line.refunds, ...(hasGiftCards ? [line.giftCardSales, line.giftCardRefunds] : [])].map((amount = 0) => money(amount, currency)),
  ]);
  return (
    <div className={css.stack}>
      <h3>{title}</h3>
      <Figures large figures={(['cash', 'terminal', 'transfer'] as const).filter((kind) => kind !== 'transfer' || lines.some(({ payment }) => payment === kind)).map((kind) => [paymentNames()[kind], sumOf(kind)])} />
      <Table label={t`Cash report: ${{ mode: title }}`} head={[t`Day`, t`Net`, t`Payment`, t`Member`, t`Orders`, t`Tickets`, t`Refunded tickets`, t`Sales`, t`Refunds`, ...giftCardHeads]} rows={rows} />
    </div>
  );
}

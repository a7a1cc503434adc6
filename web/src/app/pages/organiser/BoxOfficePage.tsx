import { t } from '@lingui/core/macro';
import { type ReactNode, useState } from 'react';
import { Loading } from '@/components/Loading';
import { Notice } from '@/components/Notice';
import { Page, PageHead, Section } from '@/components/Page';
import { hasEnded, type ListedShow } from '@/components/ShowSelect';
import { CashReport } from '@/features/boxOffice/CashReport';
import { Sold } from '@/features/boxOffice/Sold';
import { useInvoiceDetails } from '@/features/invoices/InvoiceDetails';
import { useStaffSale } from '@/features/sales/api';
import { OwedSales } from '@/features/sales/OwedSales';
import { Reservations } from '@/features/sales/Reservations';
import { SaleCard } from '@/features/sales/SaleCard';
import type { Show } from '@/features/shows/api';
import { serverNow } from '@/lib/clock';
import type { Sale } from '@/lib/schema';
import { ChosenShow } from './ChosenShow';
import { Permitted } from './Permitted';
import { Counter } from './seats/Counter';
import { useSeatTitles } from './seats/useSeatTitles';

// Only the show itself says how many places its hidden categories have left.
const show_poll_ms = 10_000;

const late_sales_ms_max = 31 * 86_400_000;

const isOpen = (show: ListedShow): boolean => show.status !== 'draft' && show.status !== 'cancelled' && serverNow() < Date.parse(show.endsAtUtc ?? show.startsAtUtc) + late_sales_ms_max;

export function BoxOfficePage(): ReactNode {
  return (
    <Permitted to="counter">
      <Page title={t`Box office`}>
        <PageHead title={t`Box office`} lead={t`Sell for cash or at your own card terminal, reserve tickets, and issue complimentary ones. This is not a certified till.`} />
        <Section title={t`Sell tickets`}>
          <ChosenShow offers={isOpen} poll_ms={show_poll_ms}>
            {(show) => <Customer show={show} />}
          </ChosenShow>
        </Section>
        <Reservations />
        <Takings />
        <OwedSales />
      </Page>
    </Permitted>
  );
}

function Takings(): ReactNode {
  const query = useInvoiceDetails();
  if (!query.data) return <Loading query={query} />;
  const timeZone = query.data.timeZone || 'UTC';
  return <CashReport key={timeZone} timeZone={timeZone} />;
}

function Customer({ show }: { show: Show }): ReactNode {
  const [sold, setSold] = useState<Sale>();
  if (sold) return <LastSale sold={sold} onNext={() => setSold(undefined)} />;
  if (!isOpen(show)) return <Notice tone="wait">{t`The box office sells a show from its publication until 31 days after its end, unless it is cancelled.`}</Notice>;
  return (
    <>
      {hasEnded(show) && <Notice tone="wait">{t`This show is over. Enter only what the door has already taken for it. The sale counts for today.`}</Notice>}
      <Counter show={show} onSold={setSold} />
    </>
  );
}

function LastSale({ sold, onNext }: { sold: Sale; onNext: () => void }): ReactNode {
  const { data: latest = sold } = useStaffSale(sold.orderId, undefined, sold);
  const sale = useSeatTitles(latest);
  return (
    <>
      <Sold sale={sale} onNext={onNext} />
      <SaleCard sale={sale} />
    </>
  );
}

import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { Disclosure } from '@/components/Disclosure';
import { Loading } from '@/components/Loading';
import { Page, PageHead, Section } from '@/components/Page';
import { Messages } from '@/features/audience/Messages';
import { type Buyer, OrderSearch } from '@/features/audience/OrderSearch';
import { CorrectContact, EraseContact } from '@/features/boxOffice/ContactForms';
import { PrintTickets } from '@/features/boxOffice/Sold';
import { useSellerSale } from '@/features/sales/api';
import { isValid } from '@/features/sales/refundable';
import { SaleCard } from '@/features/sales/SaleCard';
import { csvSeparator } from '@/lib/download';
import { useSeller } from '@/lib/seller';
import { ChosenShow } from './ChosenShow';
import { Permitted } from './Permitted';
import { MoveSeats } from './seats/MoveSeats';

export function AudiencePage(): ReactNode {
  const { may } = useSeller();
  return (
    <Permitted to="sales">
      <Page title={t`Audience`}>
        <PageHead title={t`Audience`} lead={t`Find a buyer’s order, and reach the people who are coming to a show.`} />
        <OrderSearch>{(orderId, onNewContact) => <OpenOrder orderId={orderId} onNewContact={onNewContact} />}</OrderSearch>
        <Section title={t`A show’s audience`}>
          <ChosenShow offers={({ status }) => status !== 'draft'}>
            {({ id }) => (
              <>
                <p>
                  <a href={`/api/shows/${id}/sales.csv?separator=${csvSeparator()}`} download>{t`Export buyers and tickets (CSV)`}</a>
                </p>
                {may('edit') && <Messages showId={id} />}
              </>
            )}
          </ChosenShow>
        </Section>
      </Page>
    </Permitted>
  );
}

function OpenOrder({ orderId, onNewContact }: { orderId: string; onNewContact: (buyer: Buyer) => void }): ReactNode {
  const isAtCounter = useSeller().may('counter');
  const query = useSellerSale(orderId);
  const sale = query.data;
  if (!sale) return <Loading query={query} />;
  const hasContact = Object.values(sale.contact ?? {}).some(Boolean);
  const closing = (close: () => void) => (buyer: Buyer) => {
    onNewContact(buyer);
    close();
  };
  return (
    <SaleCard sale={sale}>
      {isAtCounter && sale.boxOffice && (
        <>
          <div>
            <PrintTickets sale={sale} />
          </div>
          <Disclosure
            items={[
              { label: t`Correct the contact…`, form: (close) => <CorrectContact sale={sale} onDone={closing(close)} /> },
              hasContact && { label: t`Erase the contact…`, form: (close) => <EraseContact sale={sale} onDone={closing(close)} /> },
            ]}
          />
        </>
      )}
      {isAtCounter && sale.showId && sale.items.some(isValid) && <MoveSeats sale={sale} showId={sale.showId} />}
    </SaleCard>
  );
}

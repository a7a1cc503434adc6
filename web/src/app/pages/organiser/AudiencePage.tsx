import { t } from '@lingui/core/macro';
import { type ReactNode, useState } from 'react';
import { Disclosure } from '@/components/Disclosure';
import { Loading } from '@/components/Loading';
import { Notice } from '@/components/Notice';
import css from '@/components/office.module.css';
import { Page, PageHead, Section } from '@/components/Page';
import { Messages } from '@/features/audience/Messages';
import { OrderMail } from '@/features/audience/OrderMail';
import { type Buyer, type Found, OrderSearch } from '@/features/audience/OrderSearch';
import type { Contact } from '@/features/boxOffice/ContactFields';
import { CorrectContact, EraseContact, voidsPrintedTickets } from '@/features/boxOffice/ContactForms';
import { PrintTickets } from '@/features/boxOffice/Sold';
import { useSellerSale } from '@/features/sales/api';
import { isValid } from '@/features/sales/refundable';
import { SaleCard } from '@/features/sales/SaleCard';
import { csvSeparator } from '@/lib/download';
import type { Sale } from '@/lib/schema';
import { useSeller } from '@/lib/seller';
import { ChosenShow } from './ChosenShow';
import { Permitted } from './Permitted';
import { MoveSeats } from './seats/MoveSeats';
import { useSeatTitles } from './seats/useSeatTitles';

export function AudiencePage(): ReactNode {
  const { may } = useSeller();
  return (
    <Permitted to="sales">
      <Page title={t`Audience`}>
        <PageHead title={t`Audience`} lead={t`Find a buyer’s order, and reach the people who are coming to a show.`} />
        <OrderSearch>{(order, onNewContact) => <OpenOrder order={order} onNewContact={onNewContact} />}</OrderSearch>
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

interface OrderProps {
  order: Found;
  onNewContact: (buyer: Buyer) => void;
}

function OpenOrder(props: OrderProps): ReactNode {
  const query = useSellerSale(props.order.orderId);
  return query.data ? <OpenSale {...props} loaded={query.data} /> : <Loading query={query} />;
}

function OpenSale({ order, loaded, onNewContact }: OrderProps & { loaded: Sale }): ReactNode {
  const isAtCounter = useSeller().may('counter');
  const sale = useSeatTitles(loaded, order.tickets);
  const [mustReprint, setMustReprint] = useState(false);
  const hasContact = Object.values(sale.contact ?? {}).some(Boolean);
  const closing = (close: () => void) => (contact: Contact) => {
    if (voidsPrintedTickets(sale, contact)) setMustReprint(true);
    onNewContact(contact);
    close();
  };
  return (
    <SaleCard sale={sale}>
      {isAtCounter && sale.boxOffice && (
        <>
          <div className={css.row}>
            <PrintTickets sale={sale} />
            {mustReprint && sale.items.some(isValid) && <Notice tone="wait" outcome>{t`The e-mail address has changed, so the printed tickets are no longer valid. Print them again.`}</Notice>}
          </div>
          <Disclosure
            items={[
              { label: t`Correct the contact…`, form: (close) => <CorrectContact sale={sale} onDone={closing(close)} /> },
              hasContact && { label: t`Erase the contact…`, form: (close) => <EraseContact sale={sale} onDone={closing(close)} /> },
            ]}
          />
        </>
      )}
      <OrderMail sale={sale} mayAct={isAtCounter} onNewAddress={(email) => onNewContact({ ...order.buyer, email })} />
      {isAtCounter && sale.showId && sale.items.some(isValid) && <MoveSeats sale={sale} showId={sale.showId} />}
    </SaleCard>
  );
}

// Chooses which tickets of an order go back, and which ones replace them.
import { t } from '@lingui/core/macro';
import { useQuery } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { Button } from '@/components/Button';
import { Check } from '@/components/Check';
import { Loading } from '@/components/Loading';
import { outcomeProps } from '@/components/Notice';
import css from '@/components/office.module.css';
import { Section } from '@/components/Page';
import { ShowSelect } from '@/components/ShowSelect';
import { ExchangeCheckout } from '@/features/boxOffice/ExchangeCheckout';
import { isValid } from '@/features/sales/refundable';
import { useTicketChoice } from '@/features/sales/useTicketChoice';
import { showQuery } from '@/features/shows/api';
import { money } from '@/lib/format';
import { navigate } from '@/lib/router';
import type { Sale } from '@/lib/schema';
import { useCurrency } from '@/lib/session';
import { isOpen } from '../counter/SellTickets';
import { ShowCounter } from '../seats/Counter';
import { rememberExchange } from './UnfinishedExchange';

interface Props {
  sale: Sale;
  oldShowId: string;
  onClose: () => void;
}

export function Exchange({ sale, oldShowId, onClose }: Props): ReactNode {
  const currency = useCurrency();
  const tickets = sale.items.filter(isValid);
  const { chosen, choice } = useTicketChoice(tickets);
  const [waiveFee, setWaiveFee] = useState(false);
  const [showId, setShowId] = useState(oldShowId);
  const fee = useQuery(showQuery(oldShowId)).data?.exchangeFee ?? 0;
  const query = useQuery({ ...showQuery(showId), enabled: showId !== '' });
  const show = query.data;
  const exchange = {
    orderId: sale.orderId,
    ticketIds: chosen.map(({ ticketId }) => ticketId),
    waiveFee,
  };
  const onReserved = ({ orderId }: Sale): void => {
    rememberExchange(sale.orderId, orderId);
    navigate(`/office/orders/${orderId}`);
  };
  return (
    <Section
      title={t`Exchange tickets`}
      beside={<Button onClick={onClose}>{t`Back to the order`}</Button>}
    >
      <div className={css.narrow}>
        <fieldset className={css.group} {...outcomeProps}>
          <legend>{t`Tickets that go back`}</legend>
          {choice || <p dir="auto">{tickets[0]?.title}</p>}
        </fieldset>
        {fee > 0 && (
          <Check
            checked={waiveFee}
            onChange={({ target }) => setWaiveFee(target.checked)}
          >{t`Waive the fee of ${{ fee: money(fee, currency) }} for each ticket`}</Check>
        )}
        <ShowSelect
          label={t`New show and date`}
          none={t`Choose a show`}
          value={showId}
          chosen={show}
          offers={isOpen}
          onChange={setShowId}
        />
      </div>
      {showId && !show && <Loading query={query} />}
      {show && (
        <ShowCounter key={show.id} show={show}>
          {(selection, code) => (
            <ExchangeCheckout
              showId={show.id}
              selection={selection}
              code={code}
              exchange={exchange}
              onReserved={onReserved}
            />
          )}
        </ShowCounter>
      )}
    </Section>
  );
}

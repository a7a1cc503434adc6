// What the box office sells to the present customer: tickets, a season or a gift card, and their basket.
import { t } from '@lingui/core/macro';
import { type ReactNode, useState } from 'react';
import { Button, ButtonLink } from '@/components/Button';
import { Notice } from '@/components/Notice';
import css from '@/components/office.module.css';
import { Section } from '@/components/Page';
import { CounterPayment } from '@/features/baskets/seller/CounterPayment';
import { useCounterBasket } from '@/features/baskets/seller/useCounterBasket';
import { Sold } from '@/features/boxOffice/Sold';
import { useGiftCardSettings } from '@/features/giftCards/seller/api';
import { useSeasons } from '@/features/seasons/seller/api';
import { keys } from '@/lib/keys';
import { useOwn } from '@/lib/office';
import { useLocation } from '@/lib/router';
import type { Sale } from '@/lib/schema';
import { useSellersDesk } from '../orders/desk';
import { BasketParts } from '../orders/Related';
import { BasketLine } from './BasketLine';
import { SellGiftCard } from './SellGiftCard';
import { SellSeason } from './SellSeason';
import { SellTickets } from './SellTickets';

export function Selling(): ReactNode {
  const { path, search } = useLocation();
  const desk = useSellersDesk();
  const basket = useCounterBasket();
  const [paid, setPaid] = useState<Sale>();
  // What was chosen when the last order joined the basket. Another choice opens the counter again.
  const [addedAt, setAddedAt] = useState<string>();
  const place = search.toString();
  if (addedAt !== undefined && addedAt !== place) setAddedAt(undefined);
  const hasSeasons = Boolean(useSeasons().data?.length);
  const hasGiftCards = useGiftCardSettings().data?.onSale;
  const [firstId] = basket.orderIds;
  const { data: inBasket } = useOwn<Sale>(keys.orders, firstId && `/api/orders/${firstId}/payment`);
  if (paid) {
    return (
      <Section title={t`Basket`}>
        <Sold sale={paid} onNext={() => setPaid(undefined)} />
        <BasketParts desk={desk} basket={paid} />
      </Section>
    );
  }
  const hasBasket = basket.orderIds.length > 0;
  const onAdded = (orderId: string): void => {
    basket.add(orderId);
    setAddedAt(place);
  };
  const onPaid = (sale: Sale): void => {
    basket.remove(basket.orderIds);
    setAddedAt(undefined);
    setPaid(sale);
  };
  const added = hasBasket && addedAt !== undefined && (
    <Notice
      tone="good"
      outcome
      title={t`The tickets are in the basket.`}
      actions={<Button onClick={() => setAddedAt(undefined)}>{t`Choose more tickets`}</Button>}
    >{t`Choose another show, or take the payment below.`}</Notice>
  );
  const goods = [
    {
      key: 'tickets',
      title: t`Sell tickets`,
      isOffered: true,
      form: <SellTickets inBasket={inBasket} added={added} onAdded={onAdded} />,
    },
    {
      key: 'season',
      title: t`Sell a season`,
      isOffered: hasSeasons,
      form: <SellSeason inBasket={inBasket} added={added} onAdded={onAdded} />,
    },
    {
      key: 'gift-card',
      title: t`Sell a gift card`,
      isOffered: hasGiftCards,
      form: <SellGiftCard />,
    },
  ] as const;
  const shown = goods.find(({ key }) => key === search.get('sell')) ?? goods[0];
  const others = goods
    .filter((each) => each !== shown && each.isOffered)
    .map(({ key, title }) => (
      <ButtonLink key={key} to={`${path}?sell=${key}`}>
        {title}
      </ButtonLink>
    ));
  return (
    <>
      <Section
        title={shown.title}
        beside={others.length > 0 && <div className={css.row}>{others}</div>}
      >
        {shown.form}
      </Section>
      {hasBasket && (
        <Section title={t`Basket`}>
          <div className={css.narrow}>
            <div className={css.card}>
              <CounterPayment
                orderIds={basket.orderIds}
                lineOf={(id, errors) => (
                  <BasketLine orderId={id} errors={errors} onRemoved={() => basket.remove([id])} />
                )}
                onPaid={onPaid}
              />
            </div>
          </div>
        </Section>
      )}
    </>
  );
}

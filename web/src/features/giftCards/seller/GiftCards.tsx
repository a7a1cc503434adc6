// Whether a seller sells gift cards, what is left on them, and finding one.
import { t } from '@lingui/core/macro';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { Button } from '@/components/Button';
import { CommandForm } from '@/components/CommandForm';
import { DataTable } from '@/components/DataTable';
import { Figures } from '@/components/Figures';
import { giftCardField } from '@/components/giftCardField';
import { Loading, NextPage } from '@/components/Loading';
import { ErrorNotice } from '@/components/Notice';
import css from '@/components/office.module.css';
import { Section } from '@/components/Page';
import { command, send } from '@/lib/api';
import { formatDateTime, money } from '@/lib/format';
import { newKey } from '@/lib/intent';
import { keys } from '@/lib/keys';
import { rowsIn, useOwnPages } from '@/lib/office';
import { atField, refusal } from '@/lib/refusals';
import { Link, navigate } from '@/lib/router';
import type { Sale, Schemas } from '@/lib/schema';
import { useSeller } from '@/lib/seller';
import { giftCardsPath } from '@/lib/sellerOffers';
import { useCurrency } from '@/lib/session';
import { settings_path, useGiftCardSettings } from './api';

const cards_per_page = 20;

export function GiftCardSettings(): ReactNode {
  const client = useQueryClient();
  const { id, organisation, may } = useSeller();
  const query = useGiftCardSettings();
  const change = useMutation({
    mutationFn: (onSale: boolean) =>
      command('PUT', settings_path, { body: { onSale }, organisation, idempotencyKey: newKey() }),
    onSuccess: () => client.invalidateQueries({ queryKey: keys.orders }),
  });
  if (!query.data) return <Loading query={query} />;
  const { onSale, outstanding } = query.data;
  return (
    <div className={css.card}>
      <Figures large figures={[[t`Left on all cards`, outstanding]]} />
      <p role="status">
        {onSale
          ? t`Gift cards are on sale, online and at the box office.`
          : t`Gift cards are not on sale. Those that are sold stay valid.`}
      </p>
      <ErrorNotice error={change.error} />
      <div className={css.row}>
        {may('manage') && (
          <Button
            look={onSale ? 'plain' : 'primary'}
            busy={change.isPending}
            onClick={() => change.mutate(!onSale)}
          >
            {onSale ? t`Stop selling gift cards` : t`Start selling gift cards`}
          </Button>
        )}
        {onSale && <Link to={giftCardsPath(id)}>{t`See it in the shop`}</Link>}
        {onSale && may('counter') && (
          <Link to="/box-office?sell=gift-card">{t`Sell a gift card`}</Link>
        )}
      </div>
    </div>
  );
}

export function FindGiftCard(): ReactNode {
  const { organisation } = useSeller();
  const find = async ({ code }: Record<string, string>): Promise<void> => {
    try {
      const { data } = await send<Schemas['GiftCardBalance']>('POST', '/api/gift-cards/balances', {
        body: { code },
        organisation,
      });
      if (!data.orderId) throw refusal('code', t`This is another seller’s gift card.`);
      navigate(`/office/orders/${data.orderId}`);
    } catch (error) {
      throw atField(error, 'code', ['unknown_gift_card']);
    }
  };
  return (
    <Section title={t`Find a gift card`}>
      <div className={css.narrow}>
        <CommandForm label={t`Look up`} look="plain" fields={[giftCardField()]} run={find} />
      </div>
    </Section>
  );
}

export function SoldGiftCards(): ReactNode {
  const currency = useCurrency();
  const list = useOwnPages<Sale>(keys.orders, `${settings_path}/sold?limit=${cards_per_page}`);
  const sales = rowsIn(list);
  return (
    <Section title={t`Sold gift cards`}>
      {!list.data && <Loading query={list} />}
      {list.data && sales.length === 0 && !list.hasNextPage && (
        <p className="soft">{t`No gift card has been sold yet.`}</p>
      )}
      {sales.length > 0 && (
        <DataTable
          label={t`Sold gift cards`}
          rows={sales}
          idOf={({ orderId }) => orderId}
          columns={[
            {
              header: t`Order`,
              cell: ({ orderId, orderNumber, createdAt }) => (
                <>
                  <Link to={`/office/orders/${orderId}`}>{orderNumber}</Link>
                  <small>{formatDateTime(new Date(createdAt))}</small>
                </>
              ),
            },
            {
              header: t`Buyer`,
              cell: ({ contact }) => <bdi>{contact?.name || contact?.email || t`No name`}</bdi>,
              isUnlabelled: true,
            },
            {
              header: t`Value`,
              cell: ({ giftCard }) => money(giftCard?.value ?? 0, currency),
              isNumber: true,
            },
            {
              header: t`Left on the card`,
              cell: ({ giftCard }) => money(giftCard?.balance ?? 0, currency),
              isNumber: true,
            },
          ]}
        />
      )}
      <NextPage list={list} />
    </Section>
  );
}

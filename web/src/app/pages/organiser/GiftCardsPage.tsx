import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { Empty, Page, PageHead } from '@/components/Page';
import {
  FindGiftCard,
  GiftCardSettings,
  SoldGiftCards,
} from '@/features/giftCards/seller/GiftCards';
import { useConfig } from '@/lib/session';
import { Permitted } from './Permitted';

export function GiftCardsPage(): ReactNode {
  const { connect } = useConfig();
  return (
    <Permitted to="counter">
      <Page title={t`Gift cards`}>
        <PageHead
          title={t`Gift cards`}
          lead={t`A gift card pays for any of your shows, also in parts, and never expires.`}
        />
        {connect ? (
          <Empty title={t`A shop with payouts has no gift cards`} />
        ) : (
          <>
            <GiftCardSettings />
            <FindGiftCard />
            <SoldGiftCards />
          </>
        )}
      </Page>
    </Permitted>
  );
}

import { t } from '@lingui/core/macro';
import type { ReactNode } from 'react';
import { Page, PageHead, Panel, Section } from '@/components/Page';
import { BalanceCheck } from '@/features/giftCards/BalanceCheck';
import { BuyGiftCard } from '@/features/giftCards/BuyGiftCard';
import { MyGiftCards } from '@/features/giftCards/MyGiftCards';
import { Link } from '@/lib/router';
import { useCurrentUser } from '@/lib/session';

export function GiftCardsPage(): ReactNode {
  const user = useCurrentUser();
  return (
    <Page title={t`Gift cards`} narrow>
      <PageHead
        title={t`Gift cards`}
        lead={t`To spend one, reserve tickets and choose “Use a gift card” when you pay.`}
      />
      <Panel>
        <BalanceCheck />
      </Panel>
      {user && (
        <Section title={t`Your gift cards`}>
          <MyGiftCards />
        </Section>
      )}
    </Page>
  );
}

export function BuyGiftCardPage({ id }: { id: string }): ReactNode {
  return (
    <Page title={t`Buy a gift card`} narrow>
      <PageHead
        title={t`Buy a gift card`}
        lead={t`You get a code and a PDF to print. It pays for any of this seller’s shows, can be spent in parts, and never expires.`}
      />
      <BuyGiftCard sellerId={id} />
      <Link to="/gift-cards">{t`Check the balance of a gift card`}</Link>
    </Page>
  );
}

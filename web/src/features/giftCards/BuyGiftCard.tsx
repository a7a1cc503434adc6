// Orders a gift card. It is paid on its order's page.
import { t } from '@lingui/core/macro';
import { useMutation, useQuery } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { binder } from '@/components/bind';
import { Button, ButtonLink } from '@/components/Button';
import { Field } from '@/components/Field';
import { Form } from '@/components/Form';
import { Loading } from '@/components/Loading';
import { ErrorNotice, Notice } from '@/components/Notice';
import { Panel } from '@/components/Page';
import { ProofOffer } from '@/components/ProveAddress';
import { keepGuestToken } from '@/lib/guest';
import { once } from '@/lib/intent';
import { signOf, tidyPrice } from '@/lib/price';
import { navigate, wayIn } from '@/lib/router';
import { offersQuery } from '@/lib/sellerOffers';
import { useCurrency, useCurrentUser } from '@/lib/session';
import { useShop } from '@/lib/shop';
import { asVisitor } from '@/lib/visitor';

export function BuyGiftCard({ sellerId }: { sellerId: string }): ReactNode {
  const user = useCurrentUser();
  const { guestCheckout } = useShop();
  const offers = useQuery(offersQuery(sellerId));
  if (!offers.data || user === undefined) return <Loading query={offers} />;
  if (!offers.data.giftCards)
    return <Notice tone="wait" title={t`This seller is not selling gift cards at the moment.`} />;
  return (
    <Panel>
      {(user !== null || guestCheckout) && (
        <OrderForm sellerId={sellerId} isGuest={user === null} />
      )}
      {user === null && (
        <ButtonLink
          look={guestCheckout ? 'quiet' : 'primary'}
          to={wayIn()}
        >{t`Sign in to buy`}</ButtonLink>
      )}
    </Panel>
  );
}

function OrderForm({ sellerId, isGuest }: { sellerId: string; isGuest: boolean }): ReactNode {
  const currency = useCurrency();
  const { sendsMail } = useShop();
  const [typed, setTyped] = useState({ amount: '', name: '', email: '' });
  const { mutate, error, isPending } = useMutation({
    mutationFn: async (): Promise<string> => {
      const body = {
        amount: tidyPrice(typed.amount, currency),
        ...(isGuest ? { name: typed.name, email: typed.email.trim() } : {}),
      };
      const order = (bearer?: string): Promise<{ orderId: string; token?: string }> =>
        once(`gift-card:${sellerId}`, `/api/sellers/${sellerId}/gift-cards`, body, { bearer });
      const { orderId, token } = await (isGuest ? asVisitor(order) : order());
      keepGuestToken(orderId, token);
      return orderId;
    },
  });
  const bind = binder(typed, setTyped, error);
  return (
    <>
      <Form
        label={t`Buy a gift card`}
        error={error}
        onSubmit={() => mutate(undefined, { onSuccess: (id) => navigate(`/orders/${id}`) })}
      >
        <ErrorNotice error={error} fields={isGuest ? Object.keys(typed) : ['amount']} />
        <Field label={t`Amount`} inputMode="decimal" affix={signOf(currency)} {...bind('amount')} />
        {isGuest && <Field label={t`Your name`} {...bind('name')} autoComplete="name" />}
        {isGuest && (
          <Field
            label={t`E-mail`}
            type="email"
            hint={sendsMail && t`We send the gift card to this address.`}
            {...bind('email')}
            autoComplete="email"
          />
        )}
        <Button type="submit" look="primary" busy={isPending}>{t`Continue to the payment`}</Button>
      </Form>
      <ProofOffer error={error} email={isGuest ? typed.email.trim() : undefined} />
    </>
  );
}

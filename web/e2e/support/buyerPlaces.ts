// A season, a basket and gift cards, as places of the tour.
import type { Client, Made } from './client';
import type { Place } from './everyPage';
import { chooseSeats, press, sees } from './season';

const season_id = '5ea50a5ea50a5ea50a5ea50a';
const items = [{ category: 'Stalls', quantity: 2 }];

async function publish(
  venue: Client,
  title: string,
  day: number,
): Promise<Made & { userId: string }> {
  const { id } = await venue.send('POST', '/api/shows', {
    title,
    venue: 'Playhouse',
    timeZone: 'Europe/Berlin',
    startsAt: `2047-11-${day}T19:30`,
    categories: [{ name: 'Stalls', price: 30 }],
    exchangeHoursBefore: 24,
    returnHoursBefore: 24,
  });
  await venue.importSeats(
    id,
    ['row,seat,category', ...Array.from({ length: 12 }, (_, seat) => `A,${seat + 1},Stalls`)].join(
      '\n',
    ),
  );
  return venue.send('POST', `/api/shows/${id}/publish`);
}

/** `buyer` is the subscriber of the tour. */
export async function buyerPlaces(venue: Client, buyer: Client): Promise<Place[]> {
  const [first, second] = [
    await publish(venue, 'Uncle Vanya', 14),
    await publish(venue, 'Three Sisters', 21),
  ];
  const seller = `/sellers/${first.userId}`;
  const season = `${seller}/seasons/${season_id}`;
  await venue.send('PUT', '/api/seller/gift-cards', { onSale: true });
  await venue.send('PUT', `/api/seasons/${season_id}`, {
    name: 'Chekhov in November',
    showIds: [first.id, second.id],
    prices: [{ category: 'Stalls', price: 50 }],
  });
  const card = await buyer.send<{ orderId: string }>('POST', `/api${seller}/gift-cards`, {
    amount: 40,
  });
  await buyer.pay(card.orderId);
  const { orderId } = await buyer.send<{ orderId: string }>('POST', `/api${season}/orders`, {
    items,
  });
  const basket = await buyer.send<{ orderId: string }>('POST', '/api/baskets', {
    orders: [{ id: orderId }],
    token: 'tok_visa',
  });
  const unpaid = await buyer.send('POST', '/api/orders', { showId: first.id, items });
  return [
    {
      name: 'season',
      who: 'stranger',
      path: season,
      shows: 'Or choose your own seats',
      then: (page) => chooseSeats(page, 12),
    },
    {
      name: 'season-order',
      who: 'subscriber',
      path: `/orders/${orderId}`,
      shows: 'Three Sisters',
      then: async (page) => {
        await press(page, 'Exchange tickets');
        await press(page, 'Return the whole season ticket');
        await sees(page, 'You return');
      },
    },
    {
      name: 'basket-paid',
      who: 'subscriber',
      path: `/orders/${basket.orderId}`,
      shows: 'Download all as PDF',
    },
    {
      name: 'basket',
      who: 'subscriber',
      path: `/orders/${unpaid.id}`,
      shows: /^(Add another show|Go to your basket)$/,
      then: async (page) => {
        await page.getByRole('link', { name: /^(Add another show|Go to your basket)$/ }).click();
        await page.getByRole('link', { name: 'Basket (1)' }).click();
        await sees(page, 'To pay');
        await press(page, 'Use a gift card');
      },
    },
    { name: 'basket-empty', who: 'stranger', path: '/basket', shows: 'Your basket is empty' },
    { name: 'gift-card-buy', who: 'stranger', path: `${seller}/gift-cards`, shows: 'Your name' },
    {
      name: 'gift-card',
      who: 'subscriber',
      path: `/orders/${card.orderId}`,
      shows: 'Gift card code',
    },
    { name: 'gift-cards', who: 'subscriber', path: '/gift-cards', shows: 'Balance: $40.00' },
  ];
}

// The back office of a small venue, as places of the tour.
import type { Client } from './client';
import type { Place } from './everyPage';
import { chooseSeats, press, sees } from './season';

const seats = ['A', 'B', 'C'].flatMap((row) => Array.from({ length: 10 }, (_, seat) => `${row},${seat + 1},Stalls`));
const categories = [{ name: 'Stalls', price: 30 }, { name: 'Standing', price: 12, capacity: 40 }, { name: 'Press', price: 0, capacity: 5, hidden: true }];

async function publish(venue: Client, title: string, startsAt: string): Promise<string> {
  const { id } = await venue.send('POST', '/api/shows', { title, venue: 'Studio', timeZone: 'Europe/Berlin', startsAt, categories, taxRate: 7, bookingFee: 1.5 });
  await venue.importSeats(id, ['row,seat,category', ...seats].join('\n'));
  await venue.send('POST', `/api/shows/${id}/publish`);
  return id;
}

export async function officePlaces(venue: Client): Promise<Place[]> {
  await venue.send('PUT', '/api/seller/invoice-details', { name: 'Studio Theatre Ltd', address: '1 Market Square\nBonn', taxId: 'DE123456789', prefix: 'ST-', timeZone: 'Europe/Berlin' });
  const [show, cancelled] = [await publish(venue, 'Twelfth Night', '2047-10-03T19:30'), await publish(venue, 'The Seagull', '2047-10-04T19:30')];
  await venue.send('POST', '/api/codes', { code: 'FRIENDS', showId: show, percentOff: 20, maxUses: 50 });
  const sale = { items: [{ category: 'Stalls', quantity: 2 }], payment: 'cash' };
  const { orderId } = await venue.send<{ orderId: string }>('POST', '/api/box-office/sales', { ...sale, showId: show, code: 'FRIENDS', name: 'Viola Messaline', email: 'viola@example.com' });
  await venue.send('POST', '/api/box-office/sales', { ...sale, showId: cancelled });
  await venue.send('POST', `/api/shows/${cancelled}/cancel`);
  const season = 'a'.repeat(24);
  const nights = { name: 'Autumn', showIds: [show, await publish(venue, 'Hamlet', '2047-11-07T19:30')], prices: [{ category: 'Stalls', price: 50 }] };
  const { sellerId } = await venue.send<{ sellerId: string }>('PUT', `/api/seasons/${season}`, nights);
  await venue.send('PUT', '/api/seller/gift-cards', { onSale: true });
  await venue.send('POST', `/api/sellers/${sellerId}/gift-cards`, { amount: 25, name: 'Toby Belch', payment: 'cash' });
  const unpaid = await venue.send<{ orderId: string }>('POST', '/api/box-office/sales', { ...sale, showId: show, payment: 'basket' });
  const basket = await venue.send<{ orderId: string }>('POST', '/api/baskets', { orders: [{ id: unpaid.orderId }], payment: 'cash' });
  return [
    { name: 'seasons', who: 'cashier', path: '/office/seasons', shows: 'Autumn' },
    { name: 'season-form', who: 'cashier', path: `/office/seasons/${season}`, shows: 'Single tickets for these dates' },
    { name: 'season-counter', who: 'cashier', path: `/box-office?sell=season&season=${season}`, shows: 'Choose from a list of seats' },
    { name: 'office-gift-cards', who: 'cashier', path: '/office/gift-cards', shows: 'Toby Belch' },
    { name: 'staff-basket', who: 'cashier', path: `/office/orders/${basket.orderId}`, shows: 'Twelfth Night' },
    {
      name: 'box-office', who: 'cashier', path: `/box-office?show=${show}`, shows: 'is still owed to the buyer',
      then: async (page) => {
        await chooseSeats(page, 10);
        await page.getByText('Buyer’s name and address').click();
        await sees(page, 'Sell 1 ticket for');
      },
    },
    { name: 'codes', who: 'cashier', path: '/codes', shows: 'Link for buyers', then: (page) => press(page, 'New promo code…') },
    { name: 'audience', who: 'cashier', path: `/audience?show=${show}`, shows: 'Messages left now' },
    { name: 'overview', who: 'cashier', path: '/office', shows: 'Buyers are owed money' },
    { name: 'order-table', who: 'cashier', path: '/office/orders?channel=box_office', shows: 'Viola Messaline' },
    {
      name: 'staff-order', who: 'cashier', path: `/office/orders/${orderId}`, shows: 'Viola Messaline',
      then: async (page) => {
        await press(page, 'Move to other seats…');
        await sees(page, 'Tickets to move');
      },
    },
    { name: 'show-sales', who: 'cashier', path: `/shows/${show}/manage`, shows: 'Peak:' },
    { name: 'guest-list', who: 'cashier', path: `/door/guests?show=${show}`, shows: 'Viola Messaline' },
    { name: 'invoices', who: 'cashier', path: '/invoices', shows: /^(TEST-)?ST-/ },
  ];
}

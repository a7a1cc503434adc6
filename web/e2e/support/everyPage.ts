// Every page of the client in the states that people meet it in, over one scene: for pictures, and
// for what must hold on all of them.
import type { Page } from 'playwright-core';
import type { Visitor } from './browser';
import { buyerPlaces } from './buyerPlaces';
import type { Client, Made } from './client';
import type { House } from './house';
import { operator_token } from './node';
import { officePlaces } from './officePlaces';

type Who = 'stranger' | 'ada' | 'newcomer' | 'cashier' | 'subscriber';

export interface Place {
  name: string;
  who: Who;
  path: string;
  shows: string | RegExp; // text that is there when the page is complete
  /** Makes anew what passes by itself, and says where it is. */
  again?: () => Promise<string>;
  first?: (page: Page) => Promise<unknown>; // before going there
  /** What the person does there before it is looked at. */
  then?: (page: Page) => Promise<unknown>;
}

export interface Tour {
  places: Place[];
  visit: (place: Place) => Promise<Visitor>;
  visitors: Visitor[];
}

const shows: [title: string, price: number][] = [
  ['Donaudampfschifffahrtsgesellschaftskapitänsmütze, the musical: gala night with every verse of it, and supper', 999_999.99],
  ['Night Bus to Saturn, upper deck', 24],
  ['The Paper Moths, 14 June', 38.5],
  ['Hamlet on Ice', 61],
  ['Cello for Beginners and their Neighbours', 12],
  ['Lunar Football Final, block C row 7', 145],
  ['Low Tide Disco', 18],
  ['An Evening with Nobody in Particular', 9.99],
  ['Kraków Jazz Cellar: late set', 27.5],
  ['Opera about a Lighthouse', 84],
  ['Slow Film Festival, day pass', 33],
  ['Brass Band versus Thunderstorm', 16],
  ['Museum after Dark', 22],
  ['The Last Analogue Synth', 49],
  ['Stand-up, seated', 14.5],
  ['Velvet Riot, farewell tour, standing', 72],
];

export const long_title =
  'The complete and unabridged history of the municipal brass band, told in four evenings by those who were there, with slides, supper and a Donaudampfschifffahrtsgesellschaftskapitän who plays spoons'.padEnd(200, '!');
export const rtl_title = 'أمسية موسيقية في حديقة الجامعة — مقاعد الصف الأول (النسخة 2)';
export const emoji_title = '🎪👩‍👩‍👧‍👦 Circus for everybody 🐘🇺🇦 ✨ matinée 🎟️';

export async function everyPage(house: House): Promise<Tour> {
  const stranger = await house.visitor();
  const [newcomer] = await house.signedIn('newcomer');
  const [ada, me] = await house.signedIn('ada');
  const [cashier, venue] = await house.signedIn('cashier');
  const [subscriber, regular] = await house.signedIn('subscriber');
  const [seller, buyer] = [await house.person('bela'), await house.person('cleo')];

  const tickets: Made[] = [];
  for (const [title, price] of shows) tickets.push(await seller.sell(title, price));
  const id = (title: string) => tickets[shows.findIndex(([name]) => name.startsWith(title))]?.id ?? '';

  await seller.edit(id('Lunar'), 'Lunar Football Final, block C row 7', 160);
  await seller.edit(id('Lunar'), 'Lunar Football Final, block C row 7', 145);
  const held = await seller.sell('Rehearsal of a Dream', 20);
  await seller.edit(held.id, 'Rehearsal of a Dream', 17.5);
  await buyer.order(held.id);
  const sold = await seller.sell('Piano, Four Hands, One Foot', 44);
  await buyer.pay((await buyer.order(sold.id)).id);

  const long = await seller.sell(long_title, 48);
  const rtl = await seller.sell(rtl_title, 30);
  const emoji = await seller.sell(emoji_title, 21);
  await buyer.order(emoji.id);
  const longOrder = await me.order(long.id);
  const longMine = await me.sell(`${long_title.slice(0, -3)} II`, 1_234.5);
  const rtlPaid = await me.order(rtl.id);
  await me.pay(rtlPaid.id);

  const mine = await me.sell('Two Ghosts and a Bicycle', 26);
  const mineHeld = await me.sell('Choir of Small Engines', 31);
  await buyer.order(mineHeld.id);
  await buyer.pay((await buyer.order((await me.sell('Tango for Three', 19)).id)).id);
  const open = await me.order(id('Hamlet'));
  const declined = await me.order(id('Stand-up'));
  await me.pay(declined.id, 'tok_chargeDeclinedInsufficientFunds').catch(() => undefined);
  const paid = await me.order(id('Opera'));
  await me.pay(paid.id);
  const gone = await me.order(id('Brass'));
  await me.send('DELETE', `/api/orders/${gone.id}`);
  const challenged = await me.order((await seller.sell('Password, the Play', 35)).id);
  await me.payWith(challenged.id, 'pm_card_threeDSecure2Required');
  const refunded = await me.order((await me.sell('Rained Off', 42)).id);
  await me.pay(refunded.id);
  await me.send('POST', `/api/orders/${refunded.id}/refunds`, {});
  const taken = buyer.email;

  const theatre = await seller.send('POST', '/api/organisations', { name: 'Town Theatre' });
  const invitation = await seller.send<{ path: string }>('POST', `/api/organisations/${theatre.id}/invitations`, { email: 'kim@example.com', role: 'editor' });
  const nights = { title: 'The Tempest', venue: 'Main Stage', timeZone: 'Europe/Berlin', dates: ['2047-09-05T19:30', '2047-09-06T19:30', '2047-09-08T15:00'], categories: [{ name: 'Floor', price: 30, capacity: 80 }] };
  const production = await me.send('POST', '/api/productions', nights);
  await me.send('POST', `/api/productions/${production.id}/publish`);
  const slots = [3, 4, 10, 11].flatMap((day) => [10, 12, 14, 16].map((hour) => `2047-09-${String(day).padStart(2, '0')}T${hour}:00`));
  const museum = await me.send<Made & { userId: string }>('POST', '/api/productions', { ...nights, title: 'Guided Tour', dates: slots });
  await me.send('POST', `/api/productions/${museum.id}/publish`);

  const charge = async () => {
    const order = await me.order((await seller.sell('The Slowest Bank in Town', 15)).id);
    void me.pay(order.id, 'tok_slow').catch(() => undefined);
    return `/orders/${order.id}`;
  };
  const enter = async (page: Page, email: string, password: string, button: string) => {
    await page.getByLabel('E-mail').fill(email);
    await page.getByLabel('Password', { exact: true }).fill(password);
    await page.getByRole('main').getByRole('button', { name: button }).click();
  };
  const openControlRoom = async (page: Page, token: string) => {
    await page.getByLabel('Operator token').fill(token);
    await page.getByRole('button', { name: 'Open' }).click();
  };
  const operatorTab = (tab: string, then: (page: Page) => Promise<unknown>): Place => ({
    name: `control-room-${tab}`, who: 'stranger', path: `/operator?tab=${tab}`, shows: 'Operator token',
    then: (page) => openControlRoom(page, operator_token).then(() => then(page)),
  });

  const imprint = JSON.stringify({ text: '# Town Theatre\n\n1 Market Square\nRegistered in Bonn' });
  await fetch(`${house.url}/api/admin/shop/pages/imprint`, { method: 'PUT', body: imprint, headers: { Authorization: `Bearer ${operator_token}`, 'Content-Type': 'application/json' } });

  const places: Place[] = [
    { name: 'list', who: 'stranger', path: '/', shows: 'Two Ghosts and a' },
    { name: 'list-signed-in', who: 'ada', path: '/', shows: 'Your ticket' },
    { name: 'list-nothing-found', who: 'stranger', path: '/?q=zzz', shows: 'Nothing matches' },
    {
      name: 'list-busy', who: 'stranger', path: '/?q=velvet', shows: 'We’ll keep trying',
      first: (page) =>
        page.route('**/api/tickets?*', (route) => route.fulfill({ status: 503, json: { errors: [{ message: 'Busy' }] } })),
    },
    { name: 'ticket', who: 'newcomer', path: `/tickets/${id('Lunar')}`, shows: 'Price $160.00 → $145.00' },
    { name: 'ticket-stranger', who: 'stranger', path: `/tickets/${id('The Paper')}`, shows: 'Listed for $38.50' },
    { name: 'ticket-long-title', who: 'newcomer', path: `/tickets/${id('Donau')}`, shows: 'Listed for $999,999.99' },
    { name: 'ticket-200-characters', who: 'newcomer', path: `/tickets/${longMine.id}`, shows: 'Listed for $1,234.50' },
    { name: 'ticket-rtl', who: 'newcomer', path: `/tickets/${rtl.id}`, shows: 'This ticket is sold' },
    { name: 'ticket-emoji', who: 'newcomer', path: `/tickets/${emoji.id}`, shows: 'Someone is buying this ticket' },
    { name: 'order-200-characters', who: 'ada', path: `/orders/${longOrder.id}`, shows: 'What happened' },
    { name: 'order-rtl-paid', who: 'ada', path: `/orders/${rtlPaid.id}`, shows: 'It is yours' },
    { name: 'edit-200-characters', who: 'ada', path: `/tickets/${longMine.id}/edit`, shows: 'How it will look' },
    { name: 'list-rtl', who: 'stranger', path: `/?q=${encodeURIComponent('עברית')}`, shows: 'Nothing matches' },
    { name: 'ticket-own', who: 'ada', path: `/tickets/${mine.id}`, shows: 'Change title or price' },
    {
      name: 'ticket-signed-out-elsewhere', who: 'newcomer', path: `/tickets/${mine.id}`, shows: /^Buy for/,
      then: async (page) => {
        await page.route('**/api/users/currentuser', (route) => route.fulfill({ json: { currentUser: null } }));
        await page.evaluate(() => void window.dispatchEvent(new Event('focus')));
        await page.getByText('You have been signed out').waitFor();
      },
    },
    { name: 'ticket-held', who: 'stranger', path: `/tickets/${held.id}`, shows: 'Someone is buying this ticket' },
    { name: 'ticket-held-by-me', who: 'ada', path: `/tickets/${id('Hamlet')}`, shows: 'You have an open order' },
    { name: 'ticket-sold', who: 'stranger', path: `/tickets/${sold.id}`, shows: 'This ticket is sold' },
    { name: 'ticket-unknown', who: 'stranger', path: '/tickets/0123456789abcdef01234567', shows: 'No such' },
    {
      name: 'sell', who: 'ada', path: '/tickets/new', shows: 'How it will look',
      then: async (page) => {
        await page.getByLabel('What is it for?').fill('Orchestra of Lost Umbrellas, 3 May');
        await page.getByLabel('Price', { exact: true }).fill('free');
        await page.getByRole('button', { name: 'List it for sale' }).click();
        await page.getByText('Enter the price').waitFor();
      },
    },
    { name: 'edit', who: 'ada', path: `/tickets/${mine.id}/edit`, shows: 'How it will look' },
    {
      name: 'edit-stale', who: 'ada', path: `/tickets/${mine.id}/edit`, shows: 'How it will look',
      then: async (page) => {
        await page.getByLabel('Price', { exact: true }).fill('28');
        const before = await page.getByLabel('What is it for?').inputValue();
        const vehicle = before.includes('Bicycle') ? 'Tandem' : 'Bicycle';
        await me.edit(mine.id, `Two Ghosts and a ${vehicle}`, 30);
        await page.getByRole('row', { name: new RegExp(`Now.*${vehicle}`) }).waitFor();
      },
    },
    { name: 'edit-locked', who: 'ada', path: `/tickets/${mineHeld.id}/edit`, shows: 'It is reserved or sold' },
    { name: 'my-tickets', who: 'ada', path: '/my-tickets', shows: 'Opera about a Lighthouse' },
    { name: 'listings', who: 'ada', path: '/selling', shows: /^Sold on/ },
    { name: 'listings-empty', who: 'newcomer', path: '/selling', shows: 'You are not selling anything yet' },
    { name: 'orders', who: 'ada', path: '/orders', shows: 'Hamlet on Ice' },
    { name: 'orders-empty', who: 'newcomer', path: '/orders', shows: 'No orders yet' },
    { name: 'order-open', who: 'ada', path: `/orders/${open.id}`, shows: 'What happened' },
    { name: 'order-declined', who: 'ada', path: `/orders/${declined.id}`, shows: 'The payment did not go through' },
    { name: 'order-charging', who: 'ada', path: '', again: charge, shows: 'Payment started' },
    { name: 'order-paid', who: 'ada', path: `/orders/${paid.id}`, shows: 'It is yours' },
    { name: 'order-challenged', who: 'ada', path: `/orders/${challenged.id}`, shows: 'Sandbox bank' },
    { name: 'order-refunded', who: 'ada', path: `/orders/${refunded.id}`, shows: 'Refunded: $42.00' },
    { name: 'sales', who: 'ada', path: '/sales', shows: 'Test totals' },
    { name: 'overview-empty', who: 'newcomer', path: '/office', shows: 'No show is coming up' },
    { name: 'order-cancelled', who: 'ada', path: `/orders/${gone.id}`, shows: 'Cancelled: by you' },
    { name: 'order-of-another', who: 'newcomer', path: `/orders/${open.id}`, shows: 'This belongs to someone else' },
    { name: 'order-unknown', who: 'ada', path: '/orders/0123456789abcdef01234567', shows: 'No such' },
    {
      name: 'signin', who: 'stranger', path: '/auth/signin', shows: 'Welcome back',
      then: async (page) => {
        await enter(page, 'nobody@example.com', 'guess', 'Sign in');
        await page.getByText('Invalid credentials').waitFor();
      },
    },
    {
      name: 'signup', who: 'stranger', path: '/auth/signup', shows: 'Come on in',
      then: async (page) => {
        await enter(page, taken, 'x', 'Sign up');
        await page.getByText('Password must be').waitFor();
      },
    },
    { name: 'production', who: 'stranger', path: `/productions/${production.id}`, shows: 'Berlin time' },
    { name: 'production-calendar', who: 'stranger', path: `/productions/${museum.id}`, shows: 'September 2047' },
    { name: 'production-calendar-manage', who: 'ada', path: `/productions/${museum.id}/manage`, shows: '0 of 80' },
    { name: 'embedded', who: 'stranger', path: `/embed/${museum.userId}`, shows: 'The Tempest' },
    { name: 'website', who: 'ada', path: '/website', shows: 'Addresses of your sites' },
    { name: 'halls', who: 'ada', path: '/halls', shows: 'No halls yet' },
    { name: 'hall', who: 'ada', path: '/halls/new', shows: 'Name of the hall', then: (page) => page.getByRole('button', { name: 'Add: Block of rows' }).click() },
    { name: 'production-new', who: 'ada', path: '/productions/new', shows: 'A series of dates', then: (page) => page.getByRole('button', { name: 'Add a single date' }).click() },
    { name: 'production-manage', who: 'ada', path: `/productions/${production.id}/manage`, shows: '0 of 80' },
    { name: 'production-prices', who: 'ada', path: `/productions/${production.id}/manage?tab=prices`, shows: 'Categories and prices' },
    { name: 'production-details', who: 'ada', path: `/productions/${production.id}/manage?tab=details`, shows: 'You can use Markdown' },
    { name: 'production-cancel', who: 'ada', path: `/productions/${production.id}/manage?tab=cancel`, shows: 'To postpone or cancel one date', then: (page) => page.getByRole('button', { name: 'Cancel the production' }).click() },
    ...(await officePlaces(venue)),
    ...(await buyerPlaces(await house.person('playhouse'), regular)),
    { name: 'organisation', who: 'newcomer', path: '/organisation', shows: 'Name your own organisation' },
    { name: 'join', who: 'stranger', path: invitation.path, shows: 'Your role: Editor' },
    { name: 'signed-out', who: 'stranger', path: '/auth/signout', shows: 'You are signed out' },
    { name: 'api', who: 'stranger', path: '/docs', shows: 'OpenAPI description' },
    { name: 'not-found', who: 'stranger', path: '/nowhere', shows: 'No such seat' },
    { name: 'control-room-door', who: 'newcomer', path: '/operator', shows: 'Operator token' },
    {
      name: 'control-room-refused', who: 'newcomer', path: '/operator', shows: 'Operator token',
      then: async (page) => {
        await openControlRoom(page, 'guess');
        await page.getByRole('button', { name: 'Try again' }).waitFor();
      },
    },
    operatorTab('engine', async (page) => {
      await page.getByRole('listitem').filter({ hasText: 'Active actors' }).waitFor();
      await traffic(seller, 3);
    }),
    operatorTab('events', async (page) => {
      await page.getByRole('button', { name: 'From the beginning' }).click();
      await page.getByRole('listitem').filter({ hasText: 'payment:created' }).first().waitFor();
    }),
    operatorTab('orders', (page) => page.getByRole('table', { name: 'Orders' }).waitFor()),
    operatorTab('money', (page) => page.getByText('No dispute is open.').waitFor()),
    operatorTab('support', (page) => page.getByText('Changed identity').waitFor()),
    { name: 'address-change', who: 'stranger', path: '/auth/address', shows: 'Your password' },
    { name: 'gift-gone', who: 'stranger', path: '/gift', shows: 'This link is incomplete' },
    { name: 'imprint', who: 'stranger', path: '/imprint', shows: 'Registered in Bonn' },
    operatorTab('identity', (page) => page.getByLabel('Privacy page').waitFor()),
    operatorTab('mail', (page) => page.getByText('Outgoing mail').waitFor()),
  ];

  const visitors = { stranger, ada, newcomer, cashier, subscriber };
  const visit = async (place: Place): Promise<Visitor> => {
    const visitor = visitors[place.who];
    const { page } = visitor;
    await page.evaluate(() => sessionStorage.clear()).catch(() => undefined); // nothing on a window's first page
    await page.unrouteAll();
    await place.first?.(page);
    await visitor.goto(place.again ? await place.again() : place.path);
    const awaited = page.locator('main').getByText(place.shows).first();
    await awaited.waitFor({ state: 'attached' });
    const history = page.locator('details:not([open])', { has: page.getByRole('listitem', { includeHidden: true }).getByText(place.shows) });
    if ((await history.count()) > 0) await history.locator('summary').click();
    await awaited.waitFor();
    await place.then?.(page);
    await page.evaluate(() => document.fonts.ready.then(() => undefined));
    return visitor;
  };
  return { places, visit, visitors: Object.values(visitors) };
}

/** Some seconds of selling and buying, so that there is something to see on charts. */
async function traffic(client: Client, seconds: number): Promise<void> {
  for (let second = 0; second < seconds; ++second) {
    const until = Date.now() + 1_000;
    const wanted = 5 + 20 * Math.abs(Math.sin(second));
    for (let i = 0; i < wanted && Date.now() < until; ++i) {
      const ticket = await client.sell(`Load ${second}.${i}`, 5 + i);
      await client.pay((await client.order(ticket.id)).id);
    }
    await new Promise((done) => setTimeout(done, Math.max(0, until - Date.now())));
  }
}

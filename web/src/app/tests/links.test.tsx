// Buyers without a password: mailed links, and what must survive the way through them.
import { screen } from '@testing-library/react';
import { beforeEach, expect, test } from 'vitest';
import { keepGuestToken } from '@/lib/guest';
import { FakeServer, newId } from '@/testing/fakeServer';
import { bodiesOf, refuseNext } from '@/testing/office';
import { openPage } from '@/testing/openPage';
import { addShow, answer } from '@/testing/shows';

const nora = { id: 'nora', email: 'nora@example.com' };
const shop = {
  name: 'Usher',
  email: '',
  phone: '',
  versions: {},
  sendsMail: true,
  guestCheckout: true,
};
const button = (name: string): Promise<HTMLElement> => screen.findByRole('button', { name });

let server: FakeServer;
beforeEach(() => {
  server = new FakeServer();
  answer(server, 'GET /api/users/me', { ...nora, passwordless: true, confirmed: true });
  answer(server, 'POST /api/users/link', {}, 202);
  server.routes.set('POST /api/users/link/complete', () => {
    server.user = nora;
    return { status: 200, body: { ...nora, orderIds: [] } };
  });
});

async function openLinkInNewTab(): Promise<ReturnType<typeof openPage>> {
  sessionStorage.clear();
  const tab = openPage('/auth/link#token=sign-in', server, { shop });
  await tab.user.click(await button('Continue'));
  return tab;
}

test('an account without a password is closed only after a question', async () => {
  server.user = nora;
  answer(server, 'DELETE /api/users/me', undefined, 204);
  const { user } = openPage('/account', server);
  await screen.findByText(/A password is optional/);
  await user.click(await button('Close account for good'));
  expect(screen.getByRole('alert')).toHaveTextContent('no longer open your tickets');
  expect(server.requests('DELETE')).toEqual([]);
  await user.click(await button('Yes, close it'));
  await expect.poll(() => server.requests('DELETE /api/users/me')).toHaveLength(1);
});

test('a change of address keeps its token over a sign-in with the old address', async () => {
  answer(server, 'POST /api/users/address/complete', nora);
  const first = openPage('/auth/address#token=change', server);
  await screen.findByText(/If your account has none/);
  await first.user.type(screen.getByLabelText('E-mail'), nora.email);
  await first.user.click(await button('Mail me a link'));
  await screen.findByText(/We have mailed you a link/);
  first.unmount();

  const { user } = await openLinkInNewTab();
  const change = await button('Change address');
  await expect.poll(() => screen.queryByLabelText('Your password')).toBeNull();
  await user.click(change);
  await expect
    .poll(() => bodiesOf(server, 'POST /api/users/address'))
    .toEqual([{ token: 'change' }]);
});

test.each([
  [nora.email, 200, [{ name: 'Nora' }]],
  [nora.email, 503, [{ name: 'Nora' }]],
  ['other@example.com', 200, []],
])(
  'a refused guest (%s) orders as an account, and setting the name answers %i',
  async (email, status, names) => {
    const show = addShow(server, {
      categories: [{ name: 'Floor', price: 0, capacity: 9, available: 9 }],
    });
    const order = server.addOrder(server.addTicket({ price: 0 }));
    answer(server, 'POST /api/guests', { token: 'visitor' }, 201);
    answer(server, 'POST /api/orders', order, 201);
    answer(server, `PUT /api/orders/${order.id}/contact`, {}, status);
    refuseNext(server, 'POST /api/guests/orders', {
      code: 'too_many_unpaid_places',
      message: 'Confirm your address',
    });
    const first = openPage(`/shows/${show.id}`, server, { shop });
    await first.user.click(await button('One more: Floor'));
    await first.user.click(await button('Continue as a guest'));
    await first.user.type(await screen.findByLabelText('Your name'), 'Nora');
    await first.user.type(screen.getByLabelText('E-mail'), email);
    await first.user.click(await button('Reserve 1 free ticket'));
    expect((await button('Confirm my e-mail address')).className).toMatch(/primary/);
    expect((await button('Reserve 1 free ticket')).className).not.toMatch(/primary/);
    await first.user.click(await button('Confirm my e-mail address'));
    await screen.findByText(/We have mailed a link/);
    first.unmount();

    const { user } = await openLinkInNewTab();
    await user.click(await button('Reserve 1 free ticket'));
    await button('Accept for free');
    expect(bodiesOf(server, 'PUT')).toEqual(names);
    expect(JSON.stringify({ ...localStorage })).not.toContain('Nora');
  },
);

test('a link that opens no order says why that may be', async () => {
  await openLinkInNewTab();
  expect(await screen.findByText(/free tickets whose reservation has ended/)).toBeInTheDocument();
});

test('a guest whose order has joined an account is offered a link that leads back to it', async () => {
  const id = newId();
  keepGuestToken(id, 'guest');
  answer(
    server,
    `GET /api/orders/${id}`,
    { errors: [{ code: 'order_has_account', message: 'Sign in' }] },
    401,
  );
  openPage(`/orders/${id}`, server);
  await screen.findByRole('heading', { name: 'This order is now in an account' });
  expect(screen.getByRole('link', { name: 'Sign in with a link' })).toHaveAttribute(
    'href',
    `/auth/link?to=/orders/${id}`,
  );
});

test.each([
  [true, ['/auth/link?to=/orders']],
  [false, []],
])('the sign-in page offers a link if the shop sends mail (%s)', async (sendsMail, targets) => {
  openPage('/orders', server, { shop: { ...shop, sendsMail } });
  await screen.findByLabelText('Password');
  const links = screen.queryAllByRole('link', { name: 'Sign in with a link' });
  expect(links.map((link) => link.getAttribute('href'))).toEqual(targets);
});

test.each([
  ['/auth/confirm#token=mailed', 'Confirm my address', '/api/users/confirmation/complete'],
  ['/my-tickets', 'Add the orders of my address', '/api/users/me/guest-orders'],
  ['/orders/ID#guest=mailed', 'Add it to my account', '/api/orders/ID/claim'],
])('opening %s changes nothing until "%s" is pressed', async (page, label, path) => {
  server.user = nora;
  answer(server, 'GET /api/users/me', { ...nora, confirmed: true, proved: true });
  const { id } = server.addOrder(server.addTicket(), { status: 'complete' });
  const route = `POST ${path.replace('ID', id)}`;
  answer(server, route, { orderIds: [] });
  const { user } = openPage(page.replace('ID', id), server, { shop });
  const control = await button(label);
  expect(server.requests('POST')).toEqual([]);
  await user.click(control);
  await expect.poll(() => server.requests(route)).toHaveLength(1);
});

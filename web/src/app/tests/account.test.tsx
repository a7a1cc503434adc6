import { act, screen, waitFor, within } from '@testing-library/react';
import { beforeEach, expect, test, vi } from 'vitest';
import { FakeFeed } from '@/testing/FakeFeed';
import { FakeServer } from '@/testing/fakeServer';
import { openPage } from '@/testing/openPage';

let server: FakeServer;
beforeEach(() => {
  server = new FakeServer();
});

test('signing up shows errors by field, then the user', async () => {
  const { user } = openPage('/auth/signup', server);
  await user.type(await screen.findByLabelText('Password'), 'abc');
  await user.click(screen.getByRole('button', { name: 'Sign up' }));
  expect(await screen.findByText('Email must be valid')).toBeInTheDocument();
  expect(screen.getByText('Password must be between 4 and 20 characters')).toBeInTheDocument();

  await user.type(screen.getByLabelText('E-mail'), 'ada@example.com');
  await user.type(screen.getByLabelText('Password'), 'def');
  await user.click(screen.getByRole('button', { name: 'Sign up' }));
  expect(await screen.findByTitle('Signed in as ada@example.com')).toBeInTheDocument();
});

test('an error about no field stands above the form', async () => {
  server.failNext('POST /api/users/signin', { status: 400, body: { errors: [{ message: 'Invalid credentials' }] } });
  const { user } = openPage('/auth/signin', server);
  await user.type(await screen.findByLabelText('E-mail'), 'ada@example.com');
  await user.type(screen.getByLabelText('Password'), 'wrong');
  await user.click(screen.getByRole('button', { name: 'Sign in' }));
  expect(await screen.findByRole('alert')).toHaveTextContent('Invalid credentials');
});

test('signing out forgets what was private and opens another feed', async () => {
  server.user = { id: 'ada', email: 'ada@example.com' };
  server.addOrder(server.addTicket({ title: 'Opera' }));
  const { user } = openPage('/orders', server);
  await screen.findByRole('heading', { name: 'Opera' });
  const before = FakeFeed.opened.length;
  await user.click(screen.getByRole('button', { name: 'Sign out' }));
  await waitFor(() => expect(screen.queryByRole('heading', { name: 'Opera' })).not.toBeInTheDocument());
  expect(FakeFeed.opened.length).toBeGreaterThan(before);
  expect(screen.getAllByRole('link', { name: 'Sign in' }).length).toBeGreaterThan(0);
});

// The button came back and nothing was said: whoever left a shared computer then was still signed in.
test('a sign-out that does not get through is said, and can be tried again', async () => {
  server.user = { id: 'ada', email: 'ada@example.com' };
  const { user } = openPage('/', server, { tickets: { rows: [], next: null } });
  for (let i = 0; i < 5; ++i) server.failNext('POST /api/users/signout', 'unreachable');
  await user.click(await screen.findByRole('button', { name: 'Sign out' }));
  expect(await screen.findByRole('alert')).toHaveTextContent('You are still signed in as ada@example.com');
  await user.click(screen.getByRole('button', { name: 'Try again' }));
  expect(await screen.findByText('You are signed out')).toBeInTheDocument();
  expect(server.user).toBeNull();
});

test('after signing in one never leaves for another site', async () => {
  const { user } = openPage('/auth/signin?to=//evil.example', server);
  await user.type(await screen.findByLabelText('E-mail'), 'ada@example.com');
  await user.type(screen.getByLabelText('Password'), 'secret');
  await user.click(screen.getByRole('button', { name: 'Sign in' }));
  await waitFor(() => expect(window.location.pathname).toBe('/'));
});

test('a line that breaks is told after a moment, and again when it is back', async () => {
  const { feed } = openPage('/', server, { tickets: { rows: [], next: null } });
  (await feed()).open();
  (await feed()).fail();
  expect(await screen.findByText(/Live updates have stopped/)).toBeInTheDocument();
  await waitFor(() => expect(FakeFeed.opened.length).toBeGreaterThan(1));
  (await feed()).open();
  expect(await screen.findByText('Reconnected, and up to date.')).toBeInTheDocument();
});

test('the house lights are a person’s own choice', async () => {
  const { user } = openPage('/', server, { tickets: { rows: [], next: null } });
  await user.click(screen.getByRole('button', { name: 'Turn the house lights off' }));
  expect(document.documentElement.dataset.theme).toBe('dark');
  expect(localStorage.getItem('usher:theme')).toBe('"dark"');
  delete document.documentElement.dataset.theme;
});

test('a sign-up whose answer was lost counts once: the same credentials are the same sign-up', async () => {
  const { user } = openPage('/auth/signup', server);
  await user.type(await screen.findByLabelText('E-mail'), 'ada@example.com');
  await user.type(screen.getByLabelText('Password'), 'secret');
  const signUp = screen.getByRole('button', { name: 'Sign up' });
  const busy = { status: 503, body: { errors: [{ message: 'busy' }] }, headers: { 'Retry-After': '30' } };
  server.failNext('POST /api/users/signup', 'lost');
  server.failNext('POST /api/users/signup', busy);
  await user.click(signUp);
  await screen.findByText(/The box office did not answer/);
  await user.type(screen.getByLabelText('Password'), '!');
  await user.click(signUp);
  await screen.findByTitle('Signed in as ada@example.com');
  const [first, second, third] = server.requests('POST /api/users/signup').map(({ headers }) => headers.get('Idempotency-Key'));
  expect(first).toBeTruthy();
  expect(second).toBe(first);
  expect(third).not.toBe(first);
});

test('a node that starts again while somebody signs in is waited for', async () => {
  const { user } = openPage('/auth/signin', server);
  await user.type(await screen.findByLabelText('E-mail'), 'ada@example.com');
  await user.type(screen.getByLabelText('Password'), 'secret');
  server.failNext('POST /api/users/signin', 'unreachable');
  server.failNext('POST /api/users/signin', { status: 503, body: { errors: [{ message: 'busy' }] }, headers: { 'Retry-After': '1' } });
  await user.click(screen.getByRole('button', { name: 'Sign in' }));
  expect(await screen.findByTitle('Signed in as ada@example.com')).toBeInTheDocument();
});

test('who signs in, or up, from anywhere comes back to where they were', async () => {
  const ticket = server.addTicket({ title: 'Opera' });
  const { user } = openPage(`/tickets/${ticket.id}`, server);
  await screen.findByRole('heading', { name: 'Opera' });
  await user.click(within(screen.getByRole('navigation')).getByRole('link', { name: 'Sign in' }));
  await user.click(within(await screen.findByRole('main')).getByRole('link', { name: 'Sign up' }));
  await user.type(await screen.findByLabelText('E-mail'), 'ada@example.com');
  await user.type(screen.getByLabelText('Password'), 'secret');
  await user.click(within(screen.getByRole('main')).getByRole('button', { name: 'Sign up' }));
  expect(await screen.findByRole('heading', { name: 'Opera' })).toBeInTheDocument();

  await user.click(screen.getByRole('button', { name: 'Sign out' }));
  await user.type(await screen.findByRole('searchbox'), 'a & b 100%');
  await waitFor(() => expect(window.location.search).toBe('?q=a+%26+b+100%25'));
  await user.click(within(screen.getAllByRole('banner')[0] as HTMLElement).getByRole('link', { name: 'Sign up' }));
  await user.type(await screen.findByLabelText('E-mail'), 'bela@example.com');
  await user.type(screen.getByLabelText('Password'), 'secret');
  await user.click(within(screen.getByRole('main')).getByRole('button', { name: 'Sign up' }));
  expect(await screen.findByRole('searchbox')).toHaveValue('a & b 100%');
});

test('a page for somebody says that it waits when nobody can tell yet who is there', async () => {
  server.user = { id: 'ada', email: 'ada@example.com' };
  server.failNext('GET /api/users/currentuser', { status: 503, body: { errors: [{ message: 'busy' }] }, headers: { 'Retry-After': '1' } });
  openPage('/orders', server, { currentUser: undefined });
  expect(await screen.findByText(/We’ll keep trying/)).toBeInTheDocument();
  expect(await screen.findByText('No orders yet')).toBeInTheDocument();
});

test('a browser that keeps no cookies is told so, not that it was signed out', async () => {
  const { user } = openPage('/auth/signin', server);
  await user.type(await screen.findByLabelText('E-mail'), 'ada@example.com');
  await user.type(screen.getByLabelText('Password'), 'secret');
  server.failNext('GET /api/users/currentuser', { status: 200, body: { currentUser: null } });
  await user.click(screen.getByRole('button', { name: 'Sign in' }));
  expect(await screen.findByRole('alert')).toHaveTextContent(/Allow cookies/);
  expect(window.location.pathname).toBe('/auth/signin');
});

test('the link that signs out does it once: not to who comes later, nor on the way back', async () => {
  server.user = { id: 'ada', email: 'ada@example.com' };
  const { user } = openPage('/auth/signout', server);
  await screen.findByText('You are signed out');
  server.user = { id: 'bela', email: 'bela@example.com' };
  act(() => void window.dispatchEvent(new Event('focus')));
  const main = within(screen.getByRole('main'));
  expect(await main.findByText('Signed in as bela@example.com')).toBeInTheDocument();
  expect(main.queryByText(/^Signing out/)).not.toBeInTheDocument();

  await user.click(screen.getByRole('link', { name: 'For sale' }));
  await screen.findByText('Nothing is for sale yet');
  window.history.back();
  expect(await main.findByText('Signed in as bela@example.com')).toBeInTheDocument();
  expect(server.requests('POST /api/users/signout')).toHaveLength(1);
  await user.click(main.getByRole('button', { name: 'Sign out' }));
  expect(await screen.findByText('You are signed out')).toBeInTheDocument();
});

test('a page that was made when nobody knew who asks finds out', async () => {
  server.user = { id: 'ada', email: 'ada@example.com' };
  openPage('/orders', server, { currentUser: undefined });
  expect(await screen.findByText('No orders yet')).toBeInTheDocument();
  expect(screen.getByTitle('Signed in as ada@example.com')).toBeInTheDocument();
});

test('signing in with another account leads back as well', async () => {
  server.user = { id: 'ada', email: 'ada@example.com' };
  const { user } = openPage('/auth/signin?to=/orders', server);
  await user.type(await screen.findByLabelText('E-mail'), 'bela@example.com');
  await user.type(screen.getByLabelText('Password'), 'secret');
  await user.click(within(screen.getByRole('main')).getByRole('button', { name: 'Sign in' }));
  expect(await screen.findByText('No orders yet')).toBeInTheDocument();
  expect(screen.getByTitle('Signed in as bela@example.com')).toBeInTheDocument();
});

test('where the system goes dark in the evening the first click on the lights is not in vain', async () => {
  const system = Object.assign(new EventTarget(), { matches: false });
  vi.stubGlobal('matchMedia', () => system);
  openPage('/', server, { tickets: { rows: [], next: null } });
  await screen.findByRole('button', { name: 'Turn the house lights off' });
  system.matches = true;
  act(() => void system.dispatchEvent(new Event('change')));
  expect(await screen.findByRole('button', { name: 'Turn the house lights on' })).toBeInTheDocument();
});

// The buyer's, the organiser's and the operator's area.
import { screen, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { FakeServer } from '@/testing/fakeServer';
import { openPage } from '@/testing/openPage';

test('each area has its own navigation, with one way in and one way back', async () => {
  const server = new FakeServer();
  server.user = { id: 'ada', email: 'ada@example.com' };
  const { user } = openPage('/', server);
  const places = () => within(screen.getByRole('navigation')).getAllByRole('link').map(({ textContent }) => textContent);
  const follow = (name: string) => user.click(screen.getByRole('link', { name }));
  expect(places()).toEqual(['For sale', 'My tickets', 'Sell']);
  await follow('Sell');
  await screen.findByRole('navigation', { name: 'Organiser' });
  expect(places()).toEqual(['Overview', 'Orders', 'Box office', 'Check-in', 'My shows', 'Seasons', 'Listings', 'Promo codes', 'Gift cards', 'Audience', 'Sales and payouts', 'Invoices', 'Organisation', 'Halls', 'Your website', 'Back to the shop']);
  expect(screen.getByRole('link', { current: 'page' })).toHaveTextContent('Overview');
  await follow('Control room');
  expect(places()).toEqual(['Orders', 'Support', 'Money', 'Mail', 'Identity', 'Operators', 'Events', 'Engine', 'Back to the shop']);
  await follow('Money');
  expect([window.location.search, screen.getByRole('link', { current: 'page' }).textContent]).toEqual(['?tab=money', 'Money']);
  await follow('Back to the shop');
  expect(places()).toEqual(['For sale', 'My tickets', 'Sell']);
});

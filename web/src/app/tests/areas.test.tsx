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
  expect(places()).toEqual(['My shows', 'Listings', 'Sales', 'Box office', 'Check-in', 'Audience', 'Promo codes', 'Invoices', 'Organisation']);
  expect(screen.getByRole('link', { current: 'page' })).toHaveTextContent('My shows');
  await follow('Control room');
  expect(places()).toEqual(['Support', 'Money', 'Mail', 'Identity', 'Events', 'Engine']);
  await follow('Money');
  expect([window.location.search, screen.getByRole('link', { current: 'page' }).textContent]).toEqual(['?tab=money', 'Money']);
  await follow('Back to the shop');
  expect(places()).toEqual(['For sale', 'My tickets', 'Sell']);
});

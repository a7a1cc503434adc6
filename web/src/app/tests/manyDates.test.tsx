// Calendars for buyers and staff, and the shop within a frame.
import { screen, within } from '@testing-library/react';
import { expect, test } from 'vitest';
import { FakeServer, newId } from '@/testing/fakeServer';
import { venueFor } from '@/testing/office';
import { openPage } from '@/testing/openPage';
import { addShow, answer, occasion } from '@/testing/shows';

const slot = (startsAt: string, soldOut = false) => ({
  id: newId(),
  status: 'on_sale',
  startsAt,
  startsAtUtc: `${startsAt}:00.000Z`,
  soldOut,
});
const slotsOn = (day: string, soldOut = false) =>
  [10, 11, 12, 13, 14].map((hour) => slot(`${day}T${hour}:00`, soldOut));

test('a buyer gets the first day that has tickets, and turns to the next month that has dates', async () => {
  const server = new FakeServer();
  const dates = [
    ...slotsOn('2047-06-01', true),
    ...slotsOn('2047-06-08'),
    ...slotsOn('2047-09-02'),
  ];
  const production = { id: newId(), title: 'Tour', venue: 'Museum', timeZone: 'UTC', dates };
  answer(server, `GET /api/productions/${production.id}`, production);
  const { user } = openPage(`/productions/${production.id}`, server);
  const listed = () =>
    within(screen.getByRole('region', { name: 'Dates' }))
      .getAllByRole('link')
      .map((link) => link.getAttribute('href'));
  const pages = (from: number) => dates.slice(from, from + 5).map(({ id }) => `/shows/${id}`);
  await screen.findByRole('button', { name: 'Saturday, June 8, 2047: 5 dates', pressed: true });
  screen.getByRole('button', { name: 'Saturday, June 1, 2047: nothing on sale' });
  expect(listed()).toEqual(pages(5));
  await user.click(screen.getByRole('button', { name: 'Later month' }));
  screen.getByRole('table', { name: 'September 2047' });
  expect(listed()).toEqual(pages(10));
});

test('the box office of a museum lists the shows from today, and another day ends the choice', async () => {
  const { server, show, open } = venueFor('box_office');
  answer(
    server,
    'GET /api/shows/mine',
    Array.from({ length: 41 }, () => ({ ...show, id: newId(), title: 'Far away' })),
  );
  answer(server, 'GET /api/seller/dates', [
    { status: 'on_sale', show: { ...occasion, id: show.id } },
  ]);
  const { user } = open('/box-office');
  await screen.findByLabelText('List the shows from');
  await user.selectOptions(
    screen.getByLabelText('Show and date'),
    await screen.findByRole('option', { name: /Gala/ }),
  );
  expect(screen.queryByRole('option', { name: /Far away/ })).toBeNull();
  expect(window.location.search).toBe(`?show=${show.id}`);
  await user.clear(screen.getByLabelText('List the shows from'));
  expect(window.location.search).toBe('');
});

test('a frame offers no checkout, and its link takes the choice to the show’s page once', async () => {
  const { server } = venueFor('owner');
  const { id } = addShow(server);
  const framed = openPage(`/embed/ada?show=${id}`, server);
  await framed.user.type(await screen.findByLabelText('Number of tickets: Floor'), '2');
  const link =
    screen.getByRole('link', { name: 'Continue in the shop' }).getAttribute('href') ?? '';
  expect(screen.queryByRole('button', { name: /^Reserve/ })).toBeNull();
  framed.unmount();
  sessionStorage.clear();
  openPage(`${link}.nonsense.7s`, server);
  await screen.findByRole('button', { name: 'Reserve 2 tickets for $10.00' });
  expect(window.location.hash).toBe('');
});

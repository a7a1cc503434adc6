// A quantity and chosen seats never add up to more tickets than the buyer has asked for.
import { screen } from '@testing-library/react';
import { describe, expect, test } from 'vitest';
import { bodiesOf, seatId, venueFor } from '@/testing/office';
import { answer } from '@/testing/shows';

const categories = [
  { name: 'Stalls', price: 20, seats: 4, available: 4 },
  { name: 'Child', price: 8, seats: 4, available: 4, sharesWith: 'Stalls' },
  { name: 'Standing', price: 5, capacity: 9, available: 9 },
];

async function openPage(place: 'shop' | 'box office', limitPerBuyer: number | null = null) {
  const { server, show, open } = venueFor('box_office');
  Object.assign(show, { categories, limitPerBuyer });
  const setFree = (bits: string): void =>
    answer(server, `GET /api/shows/${show.id}/availability`, {
      cursor: '1',
      version: 1,
      status: 'on_sale',
      available: 13,
      categories: [4, 4, 9],
      free: btoa(bits),
    });
  setFree('\x0f');
  answer(server, `GET /api/shows/${show.id}/seat-marks`, { held: [], taken: [], seatKinds: [] });
  const { user } = open(place === 'shop' ? `/shows/${show.id}` : `/box-office?show=${show.id}`);
  await user.click(await screen.findByText('Choose from a list of seats'));
  const seat = (number: number) =>
    screen.getByRole('checkbox', { name: new RegExp(`seat ${number}:`, 'i') });
  return {
    server,
    setFree,
    seat,
    choose: async (...numbers: number[]) => {
      for (const number of numbers) await user.click(seat(number));
    },
    step: async (...names: string[]) => {
      for (const name of names) await user.click(screen.getByRole('button', { name }));
    },
    total: () =>
      screen.getByRole('button', { name: /^(Reserve|Sell) \d/ }).textContent.replace(/^\w+ /, ''),
  };
}

describe.each(['shop', 'box office'] as const)('in the %s', (place) => {
  test('two seats for a quantity of two are two tickets, and a third seat is one more', async () => {
    const { step, choose, total } = await openPage(place);
    await step('One more: Stalls', 'One more: Stalls');
    await choose(1, 2);
    expect(total()).toBe('2 tickets for $40.00');
    await choose(3);
    expect(total()).toBe('3 tickets for $60.00');
  });

  test('the seats keep the prices that were asked for, and standing places stay', async () => {
    const { step, choose, total } = await openPage(place);
    await step('One more: Stalls', 'One more: Child', 'One more: Standing');
    await choose(1, 2);
    expect(total()).toBe('3 tickets for $33.00');
  });

  test('the quantity counts chosen seats, and lowering it drops the last one', async () => {
    const { step, choose, total, seat } = await openPage(place);
    await choose(1, 2);
    expect(screen.getByLabelText('Number of tickets: Stalls')).toHaveValue('2');
    await step('One more: Stalls', 'One fewer: Stalls', 'One fewer: Stalls');
    expect(total()).toBe('1 ticket for $20.00');
    expect(seat(1)).toBeChecked();
  });

  test('a seat that somebody else takes is left out, but a retry keeps the seats that it asked for', async () => {
    const { server, setFree, step, choose, total } = await openPage(place);
    const route = place === 'shop' ? 'POST /api/orders' : 'POST /api/box-office/sales';
    const submit = `${place === 'shop' ? 'Reserve' : 'Sell'} 1 ticket for $20.00`;
    await choose(1, 2);
    setFree('\x0e');
    await screen.findByText('No longer available');
    expect(total()).toBe('1 ticket for $20.00');

    const busy = { status: 503, headers: { 'Retry-After': '30' } };
    server.routes.set(route, () => busy);
    await step(submit);
    await screen.findByText(/did not answer/);
    setFree('\x0c');
    await expect
      .poll(() => screen.getAllByText('No longer available'), { timeout: 10_000 })
      .toHaveLength(2);
    await step(submit);
    const body = { items: [{ category: 'Stalls', ticketIds: [seatId(1)] }] };
    await expect.poll(() => bodiesOf(server, route)).toMatchObject([body, body]);
  });
});

test('a buyer at the limit can still choose the seats', async () => {
  const { step, choose, total, seat } = await openPage('shop', 2);
  await step('One more: Stalls', 'One more: Stalls');
  await choose(1, 2, 3);
  expect(total()).toBe('2 tickets for $40.00');
  expect([1, 2, 3].map((number) => (seat(number) as HTMLInputElement).checked)).toEqual([
    true,
    true,
    false,
  ]);
});

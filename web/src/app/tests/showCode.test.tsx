// Creating, editing and switching off codes.
import { fireEvent, screen } from '@testing-library/react';
import { expect, test } from 'vitest';
import type { Code } from '@/features/codes/api';
import { ownZone } from '@/lib/zones';
import { newId } from '@/testing/fakeServer';
import { bodiesOf, refuseNext, venueFor } from '@/testing/office';
import { answer } from '@/testing/shows';

const button = (name: string) => screen.findByRole('button', { name });
const unset = { showId: null, productionId: null, amountOff: null, validFrom: null, validUntil: null, maxUses: null, maxTickets: null };
const codeOf = (over: Partial<Code>): Code => ({ id: newId(), code: 'FRIENDS', percentOff: 10, categories: [], presale: false, active: true, createdAt: '2026-06-01T12:00:00.000Z', ...unset, ...over });

test('a new code gets each error at its field, and keeps what was typed', async () => {
  const { server, show, theatre, open } = venueFor('editor');
  answer(server, 'GET /api/codes', []);
  answer(server, 'POST /api/codes', codeOf({ code: 'PRESS' }), 201);
  const { user } = open('/codes');
  await user.click(await button('New promo code…'));
  await user.type(screen.getByLabelText('Promo code'), 'PRESS');
  await user.selectOptions(screen.getByLabelText('Valid for'), 'One show');
  await user.click(await button('Create the code'));
  await screen.findByText('Choose what the code is for.'); // otherwise it would be for all shows
  await user.selectOptions(screen.getByLabelText('Show and date'), await screen.findByRole('option', { name: /Gala/ }));
  await user.click(await screen.findByRole('checkbox', { name: 'Press (hidden)' }));
  await user.selectOptions(screen.getByLabelText('Discount'), 'Fixed amount');
  await user.type(screen.getByLabelText('Amount off each ticket'), '$2.5');
  fireEvent.change(screen.getByLabelText('Valid until'), { target: { value: '2047-06-01T12:00' } });
  fireEvent.change(screen.getByLabelText('Time zone'), { target: { value: 'Berlin' } });
  await user.click(await button('Create the code'));
  await expect.poll(() => screen.getByLabelText('Time zone')).toBeInvalid();
  fireEvent.change(screen.getByLabelText('Time zone'), { target: { value: 'Europe/Berlin' } });

  refuseNext(server, 'POST /api/codes', { code: 'code_exists', message: 'You have this code' }, 409);
  await user.click(await button('Create the code'));
  await expect.poll(() => screen.getByLabelText('Promo code')).toHaveAccessibleDescription(/You have this code/);
  await user.click(await button('Create the code'));
  await screen.findByText(/PRESS.* is ready/);
  const sent = { ...unset, code: 'PRESS', showId: show.id, percentOff: null, amountOff: '2.50', categories: ['Press'], presale: false, validUntil: '2047-06-01T12:00', timeZone: 'Europe/Berlin' };
  expect(bodiesOf(server, 'POST /api/codes')).toEqual([sent, sent]);
  expect(server.requests('POST /api/codes')[0]?.headers.get('Usher-Organisation')).toBe(theatre.id);
});

test('a code shows its uses and its link, and an edit sends only what has changed', async () => {
  const { server, show, open } = venueFor('editor');
  const code = codeOf({ code: 'A&B #1', showId: show.id, maxUses: 50, used: 3, reserved: 1, validUntil: '2047-06-01T10:00:00.000Z' });
  const edit = `PUT /api/codes/${code.id}`;
  answer(server, 'GET /api/codes', [code]);
  answer(server, edit, code);
  const { user } = open('/codes');
  await screen.findByText('Used: 3 of 50 · Reserved by orders: 1');
  expect(screen.getByLabelText('Link for buyers')).toHaveValue(`${window.location.origin}/shows/${show.id}#code=A%26B%20%231`);
  await user.click(await button('Edit…'));
  await user.type(screen.getByLabelText('Maximum uses'), '0');
  await user.click(await button('Save the code'));
  await screen.findByText(/^The code is saved/);

  answer(server, 'GET /api/codes', [{ ...code, active: false }]);
  await user.click(await button('Switch off'));
  await button('Switch on');
  expect(screen.queryByLabelText('Link for buyers')).toBeNull();
  expect(bodiesOf(server, edit)).toEqual([{ maxUses: '500', timeZone: ownZone() }, { active: false }]);
});

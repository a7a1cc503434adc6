// The general scanner asks for the show, and finds guests by their private reference.
import { fireEvent, screen, waitFor } from '@testing-library/react';
import nacl from 'tweetnacl';
import { beforeEach, expect, test, vi } from 'vitest';
import { Door } from '@/features/admission/door';
import { loadOrganiserMessages } from '@/lib/language';
import { FakeServer, newId } from '@/testing/fakeServer';
import { openPage } from '@/testing/openPage';
import { addShow, answer, occasion } from '@/testing/shows';

let server: FakeServer;
beforeEach(() => {
  server = new FakeServer();
  server.user = { id: 'ada', email: 'ada@example.com' };
});
beforeEach(loadOrganiserMessages);

const button = (name: string | RegExp) => screen.findByRole('button', { name });

beforeEach(() => {
  Element.prototype.scrollIntoView = vi.fn();
  answer(server, 'GET /api/ticket-keys', { keys: [] });
  answer(server, 'GET /api/staff-links', []);
  answer(server, 'GET /api/door/lists/standalone', []);
});

/** A well-formed code, by default without a valid signature. */
function codeFor(ticketId: string, codeIdAndSignature = ''): string {
  const bits = Array.from(`0000${ticketId}${codeIdAndSignature}`.padEnd(180, '0'), (digit) => parseInt(digit, 16).toString(2).padStart(4, '0')).join('');
  return `U1${bits.replace(/.{5}/g, (five) => 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567'.charAt(parseInt(five, 2)))}`;
}

test('the seller chooses a night, finds a guest by reference but not by order, and reads the date', async () => {
  const show = addShow(server);
  answer(server, 'GET /api/shows/mine', [addShow(server, { startsAt: '2047-06-15T19:30' }), show, addShow(server, { status: 'draft' })]);
  const ticket = { id: newId(), title: 'Gala', status: 'valid', orderId: newId(), codeId: newId(), showId: show.id, reference: 'ABCD-2345' };
  answer(server, `GET /api/door/lists/${show.id}`, [ticket]);
  answer(server, 'POST /api/check-ins', { ...ticket, status: 'admitted', show: occasion }, 201);
  const { user } = openPage('/door', server);
  const night = await button(/^Gala · Fri, Jun 14/);
  expect(screen.queryByLabelText('Ticket code')).not.toBeInTheDocument();
  await user.click(night);
  await screen.findByText(/Offline list: 1 sold/);

  const field = screen.getByLabelText(/^Name, door reference/);
  await user.type(field, `${ticket.orderId}{Enter}`);
  await screen.findByText('No ticket matches.');
  await user.clear(field);
  await user.type(field, 'abcd 2345{Enter}');
  await user.click(await button('Admit'));
  await waitFor(() => expect(screen.getByRole('alert')).toHaveTextContent(/^AdmittedGala · Fri, Jun 14, 2047/));
  expect(server.requests('POST /api/check-ins')[0]?.body).toMatchObject({ showId: show.id });

  answer(server, `GET /api/door/lists/${show.id}`, [ticket, { ...ticket, id: newId(), reference: 'LATE-2345' }]);
  await user.clear(field);
  await user.type(field, 'late2345{Enter}');
  await screen.findByText(/LATE-2345/);
});

test('without shows nothing is asked, and a show’s ticket is refused with its date before it is sent', async () => {
  answer(server, 'GET /api/shows/mine', []);
  const ticket = server.addTicket({ showId: addShow(server).id });
  const { user } = openPage('/door', server);
  await user.click(await screen.findByLabelText('Ticket code'));
  await user.paste(codeFor(ticket.id));
  await user.keyboard('{Enter}');
  await waitFor(() => expect(screen.getByRole('alert')).toHaveTextContent(/another show.*Jun 14, 2047/));
  expect(server.requests('POST')).toEqual([]);
});

test('staff cannot choose another seller’s show, keep their link, and can choose the last show offline', async () => {
  const [own, foreign] = [addShow(server), addShow(server, { title: 'Other' })];
  answer(server, 'GET /api/shows', [own, foreign]);
  answer(server, `GET /api/door/lists/${own.id}`, []);
  answer(server, `GET /api/door/lists/${foreign.id}`, {}, 401);
  const { user, unmount } = openPage('/door#door_secret', server);
  await user.click(await button(/^Other/));
  await screen.findByText(/does not admit to that event/);
  await user.click(await button(/^Gala/));
  await screen.findByLabelText('Ticket code');
  expect(window.location.search + window.location.hash).toBe(`?show=${own.id}#door_secret`);
  unmount();

  answer(server, 'GET /api/shows', {}, 503);
  openPage('/door#door_secret', server);
  await button(/^Gala/);
});

test('a show’s door gives the server’s words for a ticket of another night', async () => {
  const show = addShow(server);
  const message = `The ticket is for another show: Gala, ${occasion.when}, Town Hall`;
  answer(server, `GET /api/door/lists/${show.id}`, []);
  answer(server, 'POST /api/check-ins', { errors: [{ code: 'wrong_door', message }] }, 403);
  const { user } = openPage(`/door?show=${show.id}`, server);
  await user.click(await screen.findByLabelText('Ticket code'));
  await user.paste(codeFor(server.addTicket({ showId: addShow(server).id }).id));
  await user.keyboard('{Enter}');
  await waitFor(() => expect(screen.getByRole('alert')).toHaveTextContent(`Refused${message}`));
});

test('the look-up does not offer to admit while a buyer holds the resale, even if the list is older than the hold', async () => {
  const show = addShow(server);
  const ticket = { id: newId(), title: 'Gala', status: 'on_resale', orderId: newId(), codeId: newId(), showId: show.id, reference: 'ABCD-2345' };
  answer(server, `GET /api/door/lists/${show.id}`, [ticket]);
  const { user } = openPage(`/door?show=${show.id}`, server);
  await screen.findByText(/Offline list: 1 sold/);
  answer(server, `GET /api/door/lists/${show.id}`, [{ ...ticket, beingResold: true }]);
  await user.type(screen.getByLabelText(/^Name, door reference/), 'ABCD-2345{Enter}');
  await screen.findByText(/A buyer has reserved its resale/);
  expect(screen.queryByRole('button', { name: 'Admit' })).not.toBeInTheDocument();
});

test('a ticket whose refund is under way is not offered for admission, and is refused offline', async () => {
  const show = addShow(server);
  const ticket = { id: newId(), title: 'Gala', status: 'valid', orderId: newId(), codeId: newId(), showId: show.id, reference: 'ABCD-2345' };
  answer(server, `GET /api/door/lists/${show.id}`, [{ ...ticket, beingRefunded: true }]);
  const { user } = openPage(`/door?show=${show.id}`, server);
  await screen.findByText(/Offline list: 1 sold/);
  await user.type(screen.getByLabelText(/^Name, door reference/), 'ABCD-2345{Enter}');
  await screen.findByText(/A refund of the ticket is under way/);
  expect(screen.queryByRole('button', { name: 'Admit' })).not.toBeInTheDocument();

  const door = new Door(show.id, undefined);
  await door.sync();
  server.failNext('POST /api/check-ins', 'unreachable');
  expect(await door.check({ ticketId: ticket.id, codeId: ticket.codeId }, 'North')).toMatchObject({ state: 'refused', reason: 'A refund of the ticket is under way, so it does not admit', isUncertain: true });
});

test.each<[string, (key: string) => [typed: string, pressed: string]]>([
  ['a US scanner on a German computer', (key) => [{ Y: 'Z', Z: 'Y' }[key] ?? key, key]],
  ['a US scanner on a French computer', (key) => [{ A: 'Q', Q: 'A', 1: '&', 2: 'é' }[key] ?? key, key]],
  ['a German scanner on a US computer', (key) => [{ Y: 'Z', Z: 'Y' }[key] ?? key, { Y: 'Z', Z: 'Y' }[key] ?? key]],
])('%s admits, which is counted and felt', async (_name, strike) => {
  const ticket = { id: newId(), title: 'Gala', status: 'valid', orderId: newId(), codeId: 'c6'.repeat(12) };
  const { publicKey, secretKey } = nacl.sign.keyPair.fromSeed(new Uint8Array(32));
  const signed = Uint8Array.from([...Buffer.from('usher ticket 1'), ...Buffer.from(`0000${ticket.id}${ticket.codeId}`, 'hex')]);
  const code = codeFor(ticket.id, ticket.codeId + Buffer.from(nacl.sign.detached(signed, secretKey)).toString('hex'));
  expect(code).toMatch(/[YZ]/);
  answer(server, 'GET /api/ticket-keys', { keys: [{ kid: '0000', x: Buffer.from(publicKey).toString('base64url') }] });
  answer(server, 'GET /api/door/lists/standalone', [ticket, { ...ticket, id: newId(), status: 'admitted' }, { ...ticket, id: newId(), status: 'void' }]);
  answer(server, 'POST /api/check-ins', { ...ticket, status: 'admitted' }, 201);
  const vibrate = vi.fn();
  Object.assign(navigator, { vibrate });
  openPage('/door?show=standalone', server);
  await screen.findByText('1 of 2 is in');

  const field = screen.getByLabelText('Ticket code');
  const strokes = Array.from(code, strike);
  for (const [key, pressed] of strokes) fireEvent.keyDown(field, { key, code: /\d/.test(pressed) ? `Digit${pressed}` : `Key${pressed}` });
  fireEvent.change(field, { target: { value: strokes.map(([key]) => key).join('') } });
  fireEvent.submit(field);
  await screen.findByText('2 of 2 are in');
  expect(server.requests('POST /api/check-ins')[0]?.body).toMatchObject({ code });
  expect(vibrate).toHaveBeenCalledWith([120]);
});
